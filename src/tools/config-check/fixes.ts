import { formatList } from '#common/utils/text.ts';
import { writeVendorValue } from '#engine/vendors/writeValue.ts';
import { isInVendorRange, toSettings } from './fields.ts';
import { getKnownValues, hasFailed, type Judgement, judgeRules } from './judgeRules.ts';
import type { FieldValue, Subject } from './reader/types.ts';
import type { Candidate, ConfigRule, JobTimes, Settings, Setup, StackCheck } from './rule.ts';
import { getSetup, type SubjectProblem, withReplay } from './setup.ts';
import { createSharing, type Sharer } from './sharedFixes.ts';
import { describeConflict, describeSharers } from './sharedFixTexts.ts';
import type { ConfigFix } from './types.ts';

const exceedsTimeLimit = (judgement: Judgement): boolean => hasFailed(judgement) && !!judgement.outcome?.budget;

/** A finding, with the judgements of all rules before any fix. */
type Finding = SubjectProblem & { readonly rule: ConfigRule<Settings>; readonly before: readonly Judgement[] };

const isAboutTime = ({ rule, before }: Finding): boolean =>
  before.some((judgement) => judgement.rule === rule && exceedsTimeLimit(judgement));

/** Undefined unless the candidate ends the finding, brings no new one, and the vendor accepts it. */
function attempt({ stack, subject, jobs, rule, before }: Finding, candidate: Candidate<Settings>) {
  const { changes } = candidate;
  const changed: FieldValue[] = [];
  const values = subject.values.map((field): FieldValue => {
    const value = changes[field.id];
    if (value === undefined || value === field.value) return field;
    changed.push({ ...field, value, origin: { kind: 'user', key: field.origin.key } });
    return changed.at(-1)!;
  });
  const order = Object.keys(changes);
  const assignments = changed
    .sort((a, b) => order.indexOf(a.id) - order.indexOf(b.id))
    .flatMap(({ row, value, origin: { key } }) =>
      isInVendorRange(row, value!) ? { key, value: writeVendorValue(row, value!)! } : [],
    );
  const failedBefore = before.filter(hasFailed).map((judgement) => judgement.rule);
  const after = judgeRules(stack, { ...subject, values }, jobs);
  const isCure = after.filter(hasFailed).every((left) => left.rule !== rule && failedBefore.includes(left.rule));
  if (!isCure || assignments.length === 0 || assignments.length < changed.length) return undefined;
  const isTight = after.some(({ outcome }) => outcome?.budget?.isTight);
  return { candidate, values, assignments, isTight, isTooSlow: after.some(exceedsTimeLimit) };
}

type Attempt = NonNullable<ReturnType<typeof attempt>>;

const getNote = ({ note }: Candidate<Settings>, fixed: Setup<Settings>): string =>
  typeof note === 'string' ? note : note(fixed);

/** The fixes that work for the subject alone, each with what it takes to pass the time limits. */
function findOwnFixes(finding: Finding): readonly Attempt[] {
  const { stack, subject, problem } = finding;
  const facts = subject.facts ?? {};

  function complete(candidate: Candidate<Settings>): Attempt | undefined {
    const alone = attempt(finding, candidate);
    if (!alone?.isTooSlow) return alone;
    if (isAboutTime(finding)) return undefined;
    const own = getSetup(finding, alone.values);
    const more = stack.fitTimeLimits?.(own, getKnownValues(stack, alone.values), facts) ?? {};
    const changesOthers = Object.entries(more).some(([id, value]) => !(id in candidate.changes) && value !== own[id]);
    const reason = changesOthers ? 'The rest is for the time limit.' : 'This value also fits the time limit.';
    const whole = attempt(finding, {
      ...candidate,
      changes: { ...candidate.changes, ...more, ...candidate.follow?.(Object.assign({}, own, more)) },
      note: (fixed) => `${getNote(candidate, fixed)} ${reason}`.trim(),
    });
    // If no setting makes the jobs fit, their own finding says so.
    return whole && !whole.isTooSlow ? whole : alone;
  }

  const setup = getSetup(finding, subject.values);
  const candidates = problem.getCandidates?.(setup, getKnownValues(stack, subject.values), facts) ?? [];
  return candidates.flatMap((candidate) => complete(candidate) ?? []);
}

function listOwnChanges(stack: StackCheck, subject: Subject, jobs: JobTimes | undefined): Partial<Settings>[] {
  const before = judgeRules(stack, subject, jobs);
  return before.flatMap(({ rule, outcome }) => {
    if (outcome === undefined || !('problem' in outcome)) return [];
    const fixes = findOwnFixes({ stack, subject, jobs, problem: outcome.problem, rule, before });
    return fixes.map(({ candidate }) => candidate.changes);
  });
}

function toFix(finding: Finding, fix: Attempt, sharers: readonly Sharer[], aboutOthers: string): ConfigFix {
  const { candidate, values, assignments, isTight } = fix;
  const [first, ...also] = assignments;
  const sentences = [
    `Set ${formatList(assignments.map(({ key, value }) => `${key} to ${value}`))}.`,
    getNote(candidate, getSetup(finding, values)),
    isTight && isAboutTime(finding) ? 'That is still tight.' : '',
    aboutOthers,
  ];
  const elsewhere = sharers.flatMap(({ subject, changes }) =>
    changes.map(({ row, value, origin }) => ({
      subject: subject.name,
      key: origin.key,
      value: writeVendorValue(row, value!)!,
    })),
  );
  return {
    ...first!,
    ...(also.length > 0 && { also }),
    ...(elsewhere.length > 0 && { elsewhere }),
    settings: toSettings(finding.stack, values),
    code: candidate.code,
    ...withReplay(finding, values, sentences.filter(Boolean).join(' ')),
  };
}

/**
 * The candidates that end the finding, pass every time limit, bring no new finding, and that the vendor accepts. They
 * also work for those of the `others` that share a changed setting.
 */
export function createFixes(finding: Finding, others: readonly Subject[]): ConfigFix[] {
  const { stack, subject, jobs } = finding;
  const share = createSharing(subject, others, {
    stack,
    jobs,
    getOwnFixes: (other) => listOwnChanges(stack, other, jobs),
  });
  function shareAndFollow({ changes, follow }: Candidate<Settings>) {
    const shared = share(changes);
    if (shared.kind !== 'fits' || follow === undefined) return shared;
    return share({
      ...shared.changes,
      ...follow(Object.assign({}, getSetup(finding, subject.values), shared.changes)),
    });
  }
  const results = findOwnFixes(finding).map((own) => ({ own, shared: shareAndFollow(own.candidate) }));
  const fitting = results.flatMap(({ own, shared }) => {
    if (shared.kind !== 'fits') return [];
    const fix = attempt(finding, { ...own.candidate, changes: shared.changes });
    return fix === undefined ? [] : { fix, sharers: shared.sharers };
  });
  if (fitting.length > 0)
    return fitting
      .sort((a, b) => Number(a.fix.isTight) - Number(b.fix.isTight))
      .map(({ fix, sharers }) => toFix(finding, fix, sharers, describeSharers(subject, sharers)));
  return results.flatMap(({ own, shared }) =>
    shared.kind === 'conflict' ? toFix(finding, own, [], describeConflict(subject, shared.subjects)) : [],
  );
}
