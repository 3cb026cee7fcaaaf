import type { SettingValue } from '#engine/vendors/row.ts';
import { isInVendorRange } from './fields.ts';
import { getKnownValues, hasFailed, type Judgement, judgeRules } from './judgeRules.ts';
import { groupBy } from './reader/groupBy.ts';
import type { FieldValue, Subject } from './reader/types.ts';
import type { ConfigRule, JobTimes, Settings, StackCheck } from './rule.ts';
import { getSetup } from './setup.ts';

/*
 * Several subjects can share a setting, such as the timeout of a function with two triggers. A fix then gives it the
 * value that the most demanding of them needs, and adds the changes that this value requires of each.
 */

/** New values. Subjects that share a setting have the same `FieldValue` for it here, so one entry changes all of them. */
type Plan = ReadonlyMap<FieldValue, SettingValue>;

/** Whether a shared setting gets the value of the fix at hand, or the furthest value that any owner's fix has. */
type Alignment = 'ownValue' | 'furthestValue';

type Rule = ConfigRule<Settings>;

/** Another subject that a fix reaches. */
export type Sharer = {
  readonly subject: Subject;
  /** The changed settings that it has in common with the fix's subject. */
  readonly shared: readonly FieldValue[];
  /** Its other settings that must change, with their new values. A setting is listed for one sharer only. */
  readonly changes: readonly FieldValue[];
  /** The unknown settings against which a new value couldn't be checked. */
  readonly unchecked: readonly FieldValue[];
  /** No change of its settings makes the fix work for it. */
  readonly stillFails: boolean;
};

export type SharedFix =
  | { readonly kind: 'fits'; readonly changes: Partial<Settings>; readonly sharers: readonly Sharer[] }
  /** The fix would give these subjects a new finding. */
  | { readonly kind: 'conflict'; readonly subjects: readonly Subject[] };

export type SharingContext = {
  readonly stack: StackCheck;
  readonly jobs: JobTimes | undefined;
  /** The changes of all fixes that a subject would get if it were alone. */
  getOwnFixes(subject: Subject): readonly Partial<Settings>[];
};

/** A change can call for another, which can reach further subjects. Real chains have two or three links. */
const MAX_ROUNDS = 6;

const isSameSetting = (a: FieldValue, b: FieldValue): boolean =>
  a.definition !== undefined && a.definition === b.definition && a.id === b.id;

/** The subject first, and then the others. Each setting is represented by the first field that has it. */
function linkSettings(subject: Subject, others: readonly Subject[]): readonly Subject[] {
  const byDefinition = groupBy(
    [subject, ...others].flatMap(({ values }) => values),
    ({ definition }) => definition,
  );
  const link = (field: FieldValue) =>
    field.definition === undefined
      ? field
      : byDefinition.get(field.definition)!.find((other) => isSameSetting(field, other))!;
  return [subject, ...others.map((other) => ({ ...other, values: other.values.map(link) }))];
}

const applyPlan = ({ values }: Subject, plan: Plan): readonly FieldValue[] =>
  values.map((field) =>
    plan.has(field) ? { ...field, value: plan.get(field), origin: { kind: 'user', key: field.origin.key } } : field,
  );

/** Whether `value` changes the field in the same direction as `other` does, but further. */
function goesFurther(field: FieldValue, value: SettingValue | undefined, other: SettingValue): value is number {
  if (typeof field.value !== 'number' || typeof value !== 'number' || typeof other !== 'number') return false;
  return other > field.value ? value > other : value < other;
}

/** By signature. Every subject of a template asks about all the others, and most of them have equal values. */
type Cache = {
  readonly judgements: Map<string, readonly Judgement[]>;
  readonly ownFixes: Map<string, readonly Partial<Settings>[]>;
};

const caches = new WeakMap<JobTimes | StackCheck, Cache>();

/** The results depend on the job times, so they are kept for as long as those are. */
function getCache({ jobs, stack }: SharingContext): Cache {
  const owner = jobs ?? stack;
  if (!caches.has(owner)) caches.set(owner, { judgements: new Map(), ownFixes: new Map() });
  return caches.get(owner)!;
}

/** Returns a function that fits a subject's own fix to the other subjects. */
export function createSharing(subject: Subject, allOthers: readonly Subject[], context: SharingContext) {
  const { stack, jobs, getOwnFixes } = context;
  const isJudged = (other: Subject) => other.stack === subject.stack && !other.server && !other.refusal;
  const members = linkSettings(subject, allOthers.filter(isJudged));
  const uses = groupBy(
    members.flatMap(({ values }) => values),
    (field) => field,
  );
  const isShared = (field: FieldValue) => uses.get(field)!.length > 1;

  const { judgements, ownFixes } = getCache(context);
  function judge(member: Subject, plan: Plan): readonly Judgement[] {
    const key = getSignature(member, plan);
    if (!judgements.has(key))
      judgements.set(key, judgeRules(stack, { ...member, values: applyPlan(member, plan) }, jobs));
    return judgements.get(key)!;
  }
  const getFailedRules = (member: Subject, plan: Plan): readonly Rule[] =>
    judge(member, plan).flatMap((judgement) => (hasFailed(judgement) ? judgement.rule : []));
  const readsChange = (member: Subject, { used }: Judgement, plan: Plan) =>
    member.values.some((field) => plan.has(field) && used.includes(field.id));

  /** For each shared setting, the values that its owners' fixes give it. */
  const wantedValues = new Map<FieldValue, Set<SettingValue>>();
  function collectWantedValues(): void {
    for (const member of members) {
      const key = getSignature(member);
      if (!ownFixes.has(key)) ownFixes.set(key, getOwnFixes(member));
      for (const field of member.values.filter(isShared)) {
        const values = ownFixes.get(key)!.flatMap((changes) => changes[field.id] ?? []);
        wantedValues.set(field, new Set([...(wantedValues.get(field) ?? []), ...values]));
      }
    }
    // Raising one shared setting can call for a higher value of another, as a timeout does for a visibility timeout.
    const raised = [...wantedValues].flatMap(([field, values]) => {
      const highest = Math.max(...[...values].map(Number));
      return typeof field.value === 'number' && highest > field.value ? [[field, highest] as const] : [];
    });
    for (const change of raised)
      for (const [field, value] of propagate(new Map([change]), 'furthestValue')) wantedValues.get(field)?.add(value);
  }

  /** Adds a member's changes. Returns undefined if they undo part of the plan, or are out of range. */
  function extend(plan: Plan, member: Subject, changes: Partial<Settings>, alignment: Alignment): Plan | undefined {
    const extended = new Map(plan);
    for (const field of member.values) {
      let value = changes[field.id];
      if (value === undefined || value === (plan.get(field) ?? field.value)) continue;
      // Going back would undo what another subject needs.
      if (plan.has(field) && !goesFurther(field, value, plan.get(field)!)) return undefined;
      const alternatives = alignment === 'furthestValue' ? wantedValues.get(field) : undefined;
      for (const wanted of alternatives ?? []) if (goesFurther(field, wanted, value)) value = wanted;
      if (!isInVendorRange(field.row, value)) return undefined;
      extended.set(field, value);
    }
    return extended;
  }

  /** Adds the first candidate that ends a member's finding. */
  function repair(plan: Plan, member: Subject, { rule, outcome }: Judgement, alignment: Alignment): Plan | undefined {
    if (outcome === undefined || !('problem' in outcome)) return undefined;
    const values = applyPlan(member, plan);
    const setup = getSetup({ stack, jobs }, values);
    const candidates = outcome.problem.getCandidates?.(setup, getKnownValues(stack, values), member.facts ?? {}) ?? [];
    return candidates
      .map(({ changes }) => extend(plan, member, changes, alignment))
      .find((extended) => extended !== undefined && !getFailedRules(member, extended).includes(rule));
  }

  const getAffectedMembers = (plan: Plan) => members.filter(({ values }) => values.some((field) => plan.has(field)));

  /** Repairs every finding that depends on a changed value. Given `tolerated`, the subject keeps only those findings. */
  function propagate(start: Plan, alignment: Alignment, tolerated?: readonly Rule[]): Plan {
    let plan = start;
    for (let round = 0; round < MAX_ROUNDS; round++) {
      const planBefore = plan;
      for (const member of getAffectedMembers(plan))
        for (const { rule } of judge(member, plan).filter(hasFailed)) {
          // An earlier repair may have ended this finding too.
          const judgement = judge(member, plan).find((other) => other.rule === rule)!;
          const needsRepair =
            member === subject && tolerated
              ? !tolerated.includes(judgement.rule)
              : readsChange(member, judgement, plan);
          if (needsRepair && hasFailed(judgement)) plan = repair(plan, member, judgement, alignment) ?? plan;
        }
      if (plan === planBefore) break;
    }
    return plan;
  }

  /** Leaves out the changes that only accompany another one, so that they are computed again from its final value. */
  function withoutCompanions(own: Plan, aligned: Plan): Plan {
    const failedBefore = getFailedRules(subject, new Map());
    const failedAfter = getFailedRules(subject, own);
    const isCompanion = (field: FieldValue) => {
      const without = new Map([...own].filter(([other]) => other !== field));
      const added = getFailedRules(subject, without).filter((rule) => !failedAfter.includes(rule));
      return added.length > 0 && added.every((rule) => !failedBefore.includes(rule));
    };
    return new Map([...aligned].filter(([field]) => !isCompanion(field)));
  }

  function listSharers(plan: Plan): readonly Sharer[] {
    const listed = new Set(subject.values);
    return getAffectedMembers(plan)
      .filter((member) => member !== subject)
      .map((member) => {
        const changed = member.values.filter((field) => plan.has(field));
        const unlisted = changed.filter((field) => !listed.has(field));
        for (const field of unlisted) listed.add(field);
        const affected = judge(member, plan).filter((judgement) => readsChange(member, judgement, plan));
        return {
          subject: member,
          shared: changed.filter((field) => subject.values.includes(field)),
          changes: unlisted.map((field) => ({ ...field, value: plan.get(field) })),
          unchecked: member.values.filter(({ id }) => affected.some(({ missing }) => missing?.id === id)),
          stillFails: affected.some(hasFailed),
        };
      });
  }

  return (changes: Partial<Settings>): SharedFix => {
    const own = extend(new Map(), subject, changes, 'ownValue')!;
    if (getAffectedMembers(own).length === 1) return { kind: 'fits', changes, sharers: [] };

    if (wantedValues.size === 0) collectWantedValues();
    const tolerated = getFailedRules(subject, own);
    const hasNewFinding = (member: Subject, plan: Plan) => {
      const allowed = member === subject ? tolerated : getFailedRules(member, new Map());
      return getFailedRules(member, plan).some((rule) => !allowed.includes(rule));
    };
    const isSound = (plan: Plan) => !getAffectedMembers(plan).some((member) => hasNewFinding(member, plan));

    const furthest = extend(new Map(), subject, changes, 'furthestValue') ?? own;
    const aligned = propagate(withoutCompanions(own, furthest), 'furthestValue', tolerated);
    const plan = isSound(aligned) ? aligned : propagate(own, 'ownValue', tolerated);
    if (!isSound(plan))
      return { kind: 'conflict', subjects: getAffectedMembers(own).filter((other) => hasNewFinding(other, own)) };

    const planned = subject.values.flatMap((field) => (plan.has(field) ? [[field.id, plan.get(field)]] : []));
    const original = subject.values.flatMap(({ id, value }) => (id in changes ? [[id, value]] : []));
    // `changes` sets the order in the text. A change that the plan has dropped gets its original value back.
    return {
      kind: 'fits',
      changes: { ...changes, ...Object.fromEntries([...original, ...planned]) },
      sharers: listSharers(plan),
    };
  };
}

/** Equal for subjects that the rules can't tell apart. */
const getSignature = ({ stack, values, facts }: Subject, plan?: Plan): string =>
  stack + values.map((field) => `${field.id}=${plan?.get(field) ?? field.value}`).join() + JSON.stringify(facts);
