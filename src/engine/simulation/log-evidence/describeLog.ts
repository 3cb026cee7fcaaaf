import { formatCount, formatCounted } from '#common/format/format.ts';
import { describeFinding, type FindingText, quote } from './describeFinding.ts';
import type { ErrorGroup, RetryEvidence } from './errorGroup.ts';
import type { LogFinding } from './finding.ts';

/** The counts of a group of errors, which has `evidence`, or a finding, which has a cause and advice. */
export type LogText = Partial<FindingText> & { readonly fact: string; readonly evidence?: RetryEvidence };

function formatError({ error, errorCount }: ErrorGroup, index: number): string {
  if (error !== undefined) return `with ${quote(error)}`;
  if (errorCount === 0) return 'without an error message';
  if (errorCount > 1) return `with ${formatCount(errorCount)} other errors`;
  return index > 0 ? 'with another error' : 'with an error';
}

function describeErrorGroup(group: ErrorGroup, index: number): LogText {
  const { evidence, jobCount, retriedCount, recoveredCount, pendingCount } = group;
  const sentences = [
    `In your log, ${formatCounted(jobCount, 'job')} failed ${formatError(group, index)}.`,
    retriedCount > 0 && `${formatCount(recoveredCount)} of ${formatCounted(retriedCount, 'retried job')} succeeded.`,
    pendingCount > 0 && `The log ends before the next outcome of ${formatCounted(pendingCount, 'job')}.`,
  ];
  return { evidence, fact: sentences.filter(Boolean).join(' ') };
}

/** A class whose jobs were hardly retried may just have met an outage, so it isn't called poison. */
function describeBesideErrors(finding: LogFinding, errorGroups: readonly ErrorGroup[]): LogText {
  const text = describeFinding(finding);
  const ofClass = errorGroups.filter(({ failingClassCount }) => failingClassCount > 0);
  const isUndecided = ofClass.length > 0 && ofClass.every(({ evidence }) => evidence !== 'retriesFail');
  return text.failureId === 'poison-message' && isUndecided ? { fact: text.fact } : text;
}

/** What a scenario stores of its log: the errors, and then the findings. Only an imported file has the full report. */
export const describeLog = (
  errorGroups: readonly ErrorGroup[],
  findings: readonly LogFinding[],
): readonly LogText[] => [
  ...errorGroups.map(describeErrorGroup),
  ...findings.map((finding) => describeBesideErrors(finding, errorGroups)),
];
