import { toSettings } from './fields.ts';
import { createFixes } from './fixes.ts';
import { getKnownValues, type Judgement, judgeRules } from './judgeRules.ts';
import {
  describeServer,
  type FieldValue,
  formatPlace,
  type IgnoredKey,
  type Refusal,
  type Subject,
} from './reader/types.ts';
import { AT_ANY_JOB_TIME, type JobTimes } from './rule.ts';
import { type SubjectProblem, withReplay } from './setup.ts';
import { getStackCheck } from './stacks.ts';
import type { ConfigFinding, SubjectReport } from './types.ts';

/** Judges a subject by inequalities alone, without running a simulation. Its fixes also work for the `others` in the files. */
export function checkSubject(
  subject: Subject,
  jobs: JobTimes | undefined,
  others: readonly Subject[] = [],
): SubjectReport {
  const stack = getStackCheck(subject.stack);
  const settings = toSettings(stack, subject.values);
  const isEntered = (id: string) => subject.values.some((field) => field.id === id && field.origin.kind === 'user');
  const { notes = [], facts = {} } = subject;
  const unjudged = {
    settings,
    notes,
    findings: [],
    margins: [],
    warnings: [],
    budgets: [],
    refusals: [],
    missing: [],
    used: [],
  };
  if (subject.server !== undefined) return { ...unjudged, notes: [describeServer(subject)] };
  if (subject.refusal !== undefined && !subject.values.every(({ id }) => isEntered(id)))
    return { ...unjudged, refusals: [subject.refusal] };

  const judgements = judgeRules(stack, subject, jobs);
  const qualify = (text: string, { assumed }: Judgement) =>
    assumed.length === 0 ? text : `${text} ${stack.describeAssumptions(assumed)}`;
  const ignored = (subject.ignoredKeys ?? []).filter(({ fieldId }) => !isEntered(fieldId)).map(reportIgnoredKey);
  const findings = [...ignored];
  const warnings = ignored.map(({ explanation }) => explanation);
  const margins: string[] = [];
  for (const judgement of judgements) {
    const { rule, outcome } = judgement;
    if (outcome === undefined) continue;
    if ('margin' in outcome) {
      margins.push(qualify(outcome.margin, judgement));
      continue;
    }
    const { problem, threshold } = outcome;
    const diagnosis: SubjectProblem = { stack, subject, jobs, problem };
    const fixes = createFixes({ ...diagnosis, rule, before: judgements }, others);
    const advice =
      fixes.length === 0 && outcome.budget ? ' No value in the vendor’s range is enough: split the job.' : '';
    const { text, ...replay } = withReplay(diagnosis, subject.values, qualify(outcome.explanation, judgement) + advice);
    const { id, title, failure } = problem;
    findings.push({ id, title, threshold, explanation: text, failure, fixes, ...replay });
    if (rule.title === undefined) warnings.push(outcome.explanation);
  }

  const malformed = subject.values.filter(({ origin }) => origin.kind === 'unknown' && origin.isMalformed);
  const skipped = judgements.flatMap(({ rule: { title }, missing }) =>
    title === undefined || missing === undefined || malformed.includes(missing) ? [] : { title, missing },
  );
  return {
    settings,
    findings,
    margins,
    warnings,
    notes: [...notes, ...(stack.getNotes?.(getKnownValues(stack, subject.values), facts) ?? [])],
    budgets: judgements.flatMap(({ outcome }) => outcome?.budget ?? []),
    refusals: [
      ...malformed.map((field) => refuse('value', field, 'Lockstep can’t use')),
      ...skipped.map(({ title, missing }) => refuse('unresolved', missing, `“${title}” needs`)),
    ],
    missing: [...new Set([...malformed, ...skipped.map(({ missing }) => missing)].map(({ id }) => id))],
    used: [...new Set(judgements.flatMap(({ used }) => used))],
  };
}

function refuse(reason: Refusal['reason'], { row, origin }: FieldValue, opening: string): Refusal {
  if (origin.kind !== 'unknown') throw new Error(`${origin.key} is known`);
  const { key, why, file, line } = origin;
  const place = file === undefined || line === undefined ? '' : ` (${formatPlace({ file, line })})`;
  const lines = line === undefined ? [] : [line];
  return { reason, lines, settings: [row.setting], sentence: `${opening} ${key}${place}: ${why}.` };
}

const MISPLACED =
  'has no effect on the trigger, because it stands beside sqs. Put it and the queue’s arn below sqs, indented further.';

const reportIgnoredKey = (ignored: IgnoredKey): ConfigFinding => ({
  id: 'ignored-key',
  title: ignored.rightKey ? 'The client ignores a key' : 'The trigger ignores a key',
  threshold: AT_ANY_JOB_TIME,
  explanation: `${ignored.key} (${formatPlace(ignored)}) ${ignored.rightKey ? `has no effect, because Kafka doesn’t know it by that name. Write ${ignored.rightKey}.` : MISPLACED}`,
  failure: undefined,
  fixes: [],
  scenario: undefined,
  assumptions: undefined,
});
