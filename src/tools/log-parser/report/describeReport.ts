import { formatMs } from '#common/format/duration.ts';
import { formatCount, formatCounted } from '#common/format/format.ts';
import { sumBy } from '#common/utils/math.ts';
import { capitalize, formatList } from '#common/utils/text.ts';
import { describeFinding } from '#engine/simulation/log-evidence/describeFinding.ts';
import type { LogFinding } from '#engine/simulation/log-evidence/finding.ts';
import { describeOmissions, isOmission, type Omission } from '../formats/omission.ts';
import { shortenError } from '../values/errorMessages.ts';
import { PAGE_IDS } from './knownErrors.ts';
import {
  type Caveat,
  type ClassRow,
  countDone,
  FATES,
  type Fate,
  type JobCounts,
  type LogReport,
  type Period,
  type Remark,
  type ReportedError,
  sumCounts,
} from './logReport.ts';

/* The report's words, alike on the page and in the terminal. They quote the file, so show them as plain text. */

export type ErrorText = {
  readonly count: number;
  readonly message: string;
  /** One of its messages as logged, if they differ: "30× KeyError: 'plan'" */
  readonly example: string | undefined;
  /** "3× Ledger * was left half written" */
  readonly companions: readonly string[];
  readonly classes: string;
  /** "09:20:00 to 09:20:48, line 59" */
  readonly place: string;
  /** What became of its jobs, the remark, and any advice. */
  readonly sentences: string;
  readonly pageId: string | null;
};

export type ReportText = {
  /** "Sidekiq, 2026-11-03 09:00:01 to 12:03:14" */
  readonly heading: string;
  /** What the counts leave out. Show it before them. */
  readonly omissions: readonly string[];
  readonly opening: readonly string[];
  /** The first cell of each row is its heading. Undefined if the log names no job. */
  readonly table: { readonly headings: readonly string[]; readonly rows: readonly (readonly string[])[] } | undefined;
  readonly waits: string | undefined;
  readonly errors: readonly ErrorText[];
  /** Stands in for `errors` if there are none, unless the log may hide some. */
  readonly noErrors: string | undefined;
  readonly findings: readonly { readonly text: string; readonly pageId: string }[];
  readonly caveats: readonly string[];
  /** What only the full report has, such as "2 more errors". */
  readonly omitted: readonly string[];
};

const MAX_CLASSES = 6;
const MAX_ERRORS = 5;
const MAX_CAVEATS = 3;
const MAX_NAMES = 2;
/** A shorter wait is the time to fetch a job. */
const MIN_WAIT_MS = 5_000;
const NO_CLASS = '(no class)';

const FATE_WORDS: { readonly [fate in Fate]: readonly [heading: string, phrase: string] } = {
  done: ['Done', 'done'],
  doneAfterRetry: ['Done on retry', 'done after a retry'],
  waitingForRetry: ['Waiting', 'waiting for a retry'],
  failed: ['Failed', 'failed'],
  kept: ['Kept', 'kept in a dead set'],
  discarded: ['Discarded', 'discarded'],
  noEnd: ['No end', 'with no end seen'],
};

const ADVICE: { readonly [pageId: string]: string } = {
  [PAGE_IDS.timeLimit]: 'Raise the time limit or split the job, unless it hangs.',
  [PAGE_IDS.unknownJobType]: 'The worker doesn’t know this job type, so check which version it runs.',
  [PAGE_IDS.uncommittedRow]:
    'The row appeared later, so check whether the job is enqueued before its transaction commits.',
};

const listFates = ({ fates }: JobCounts, shown: readonly Fate[] = FATES): readonly string[] =>
  shown.filter((fate) => fates[fate] > 0).map((fate) => `${formatCount(fates[fate])} ${FATE_WORDS[fate][1]}`);

/** "188 jobs: 164 done, 24 failed." */
export const describeJobs = (counts: JobCounts): string =>
  counts.jobCount === 0
    ? 'Lockstep found no job in this log.'
    : `${formatCounted(counts.jobCount, 'job')}: ${listFates(counts).join(', ')}.`;

function formatClasses(names: readonly (string | null)[]): string {
  const rest = names.length - MAX_NAMES;
  const shown = names.slice(0, rest > 1 ? MAX_NAMES : undefined).map((name) => name ?? NO_CLASS);
  return formatList(rest > 1 ? [...shown, `${formatCount(rest)} more`] : shown);
}

/** A date or zone that both ends share is given once. */
function formatPeriod({ from, to }: Period): string {
  if (from === to) return from;
  const [first, last] = [from.split(' '), to.split(' ')];
  if (/^UTC$|^[+-]/.test(first.at(-1)!)) first.pop();
  if (first.length > 1 && first[0] === last[0]) last.shift();
  return `${first.join(' ')} to ${last.join(' ')}`;
}

function describeRemark(remark: Remark): string {
  if (remark.kind === 'returned') return 'Such a result doesn’t fail a job, so the queue won’t retry it.';
  if (remark.kind === 'lateAttempts')
    return `Each failure was attempt ${formatCount(remark.minAttemptNumber)} or later, and the log lacks the earlier ones.`;
  if (remark.kind === 'window') return `All came within ${formatMs(Math.max(1_000, remark.durationMs))}.`;
  if (remark.kind === 'doneLater') return `${formatCounted(remark.jobCount, 'job')} of the same class succeeded later.`;
  if (remark.kind === 'neverSucceeded')
    return remark.classes[0] === null ? 'No job succeeded.' : `${formatClasses(remark.classes)} never succeeded.`;
  const longest =
    remark.longestSuccessMs === null ? '' : `, and the longest success took ${formatMs(remark.longestSuccessMs)}`;
  if (remark.kind === 'sameDuration') return `All failed after ${formatMs(remark.durationMs)}${longest}.`;
  return `The log goes on for at least ${formatMs(remark.shortestMs)}${longest}.`;
}

const isReturned = ({ remark }: ReportedError): boolean => remark?.kind === 'returned';

function describeOutcome(error: ReportedError): string | undefined {
  const { kind, jobCount, retriedCount, recoveredCount, unstartedCount, fates } = error;
  if (jobCount === 0) return undefined;
  if (kind === 'line') return `${isReturned(error) ? 'Returned by' : 'Logged during'} ${describeJobs(error)}`;
  const jobs = `${formatCounted(jobCount, 'job')}${unstartedCount === jobCount ? ' with no logged start' : ''}`;
  // Without the earlier attempts, the log's few retries would understate how many there were.
  const showsRetries = recoveredCount > 0 || (retriedCount > 0 && error.remark?.kind !== 'lateAttempts');
  const retries = showsRetries
    ? [`${formatCount(recoveredCount)} of ${formatCount(retriedCount)} succeeded on a retry`]
    : [];
  const otherwiseDoneCount = countDone(error) - recoveredCount;
  const done = otherwiseDoneCount > 0 ? [`${formatCount(otherwiseDoneCount)} done earlier`] : [];
  const unfinished = listFates({ jobCount, fates }, FATES.slice(FATES.indexOf('waitingForRetry')));
  const outcome = [...retries, ...done, ...unfinished].join(', ');
  const hasOneFate = retries.length + done.length === 0 && unfinished.length === 1;
  return `${jobs}: ${hasOneFate ? outcome.replace(/^\S+ /, jobCount > 1 ? 'all ' : '') : outcome}.`;
}

function findAdvice({ kind, pageId, fates, retriedCount }: ReportedError, format: string | null): string | undefined {
  // lib/sidekiq/job/iterable.rb and job_logger.rb, in Sidekiq 8.1.9.
  if (kind === 'noEnd' && format === 'Sidekiq' && retriedCount > 0)
    return 'Either a worker was killed, or an iterable job reached max_iteration_runtime, which queues it again and logs no end.';
  if (kind === 'noEnd') return 'Look for a worker that was killed, or for work that hangs.';
  return (
    ADVICE[pageId ?? ''] ?? (fates.kept > 0 ? 'Fix the cause, and then retry the jobs that were kept.' : undefined)
  );
}

function getMessage({ kind, message, classes }: ReportedError): string {
  const owner = classes[0] === null ? '' : ` of ${formatClasses(classes)}`;
  return (
    message ?? (kind === 'noEnd' ? `An attempt${owner} has no end` : `An attempt${owner} failed, with no error text`)
  );
}

function describeError(error: ReportedError, format: string | null, showsAll: boolean): ErrorText {
  const { count, example, companions, classes, period, firstLine, remark, pageId } = error;
  const line = firstLine !== null && `line ${formatCount(firstLine)}`;
  return {
    count,
    message: getMessage(error),
    example: example
      ? `${example.count > 1 ? `${formatCount(example.count)}× ` : ''}${shortenError(example.message)}`
      : undefined,
    companions: companions
      .slice(0, showsAll ? undefined : 1)
      .map((other) => `${formatCount(other.count)}× ${other.message}`),
    classes: classes.length === 0 ? 'No job' : classes.some((name) => name !== null) ? formatClasses(classes) : '',
    place: [period && formatPeriod(period), line].filter(Boolean).join(', '),
    sentences: [describeOutcome(error), remark && describeRemark(remark), findAdvice(error, format)]
      .filter(Boolean)
      .join(' '),
    pageId,
  };
}

function describeCaveat(caveat: Exclude<Caveat, Omission>): string {
  switch (caveat.kind) {
    case 'noJobLines':
      return 'No line starts or ends a job in a format that Lockstep knows, so jobs may be missing.';
    case 'noIds':
      return 'These lines have no job ids, so we pair each start with the next end of its class.';
    case 'onlyFailures':
      return 'The log has only failures. Its level may hide the jobs that succeeded.';
    case 'noOutcomes':
      return 'No column says whether an attempt failed, so each job’s last attempt counts as done.';
    case 'unlinkedRetries':
      return `This format can show a retry as a new job, so ${formatCounted(caveat.count, 'failed job')} may have been retried.`;
    case 'unknownRetries':
      return `The log doesn’t say whether ${formatCounted(caveat.count, 'failed job')} will be retried.`;
    case 'warnings':
      return `Not shown: ${formatCounted(caveat.count, 'warning')} without an error or a traceback.`;
  }
}

const countUnfinished = (counts: JobCounts): number => counts.jobCount - countDone(counts);

/** Fates that no job has get no column. */
function toTable(report: LogReport, showsAll: boolean): ReportText['table'] {
  if (report.jobCount === 0) return undefined;
  const hasTrouble = (row: ClassRow) => Number(countUnfinished(row) > 0);
  const ranked = report.classes.toSorted((a, b) => hasTrouble(b) - hasTrouble(a));
  const rest = showsAll || ranked.length <= MAX_CLASSES + 1 ? [] : ranked.splice(MAX_CLASSES);
  const toSum = (name: string, rows: readonly JobCounts[]) => ({
    name,
    ...sumCounts(rows),
    typicalMs: null,
    longestMs: null,
  });
  const rows = [
    ...ranked,
    ...(rest.length > 0 ? [toSum(`${formatCount(rest.length)} other classes`, rest)] : []),
    ...(ranked.length > 1 ? [toSum('All', [report])] : []),
  ];
  const fates = FATES.filter((fate) => fate === 'done' || report.fates[fate] > 0);
  return {
    headings: ['Class', 'Jobs', ...fates.map((fate) => FATE_WORDS[fate][0]), 'Typical', 'Longest'],
    rows: rows.map((row) => [
      row.name ?? (rows.length > 1 ? NO_CLASS : 'All'),
      ...[row.jobCount, ...fates.map((fate) => row.fates[fate])].map((count) => (count > 0 ? formatCount(count) : '-')),
      ...[row.typicalMs, row.longestMs].map((ms) => (ms === null ? '' : formatMs(ms))),
    ]),
  };
}

function describeWaits({ waits }: LogReport): string | undefined {
  if (waits === null || (waits.longestMs < MIN_WAIT_MS && waits.waitingCount === 0)) return undefined;
  const waiting =
    waits.waitingCount > 0 ? ` ${formatCounted(waits.waitingCount, 'job')} hadn’t started when the log ended.` : '';
  return `Jobs typically waited ${formatMs(waits.typicalMs)} before they started, and at most ${formatMs(waits.longestMs)}.${waiting}`;
}

const countStuck = ({ lastFates: { failed, kept, discarded, noEnd } }: ReportedError): number =>
  failed + kept + discarded + noEnd;
const countLeftUndone = (error: ReportedError): number => countStuck(error) + error.lastFates.waitingForRetry;

/** The most frequent error is often harmless, so the one that most jobs ended with is named first. */
function findWorst({ errors }: LogReport): ReportedError | undefined {
  const harmful = errors.filter((error) => error.kind !== 'line' && countUnfinished(error) > 0);
  return harmful.toSorted((a, b) => countStuck(b) - countStuck(a) || countLeftUndone(b) - countLeftUndone(a))[0];
}

/** A real message says more than one with masks. The list of errors has it in full. */
function quoteError(error: ReportedError): string {
  const { example, count } = error;
  return `${shortenError(example?.message ?? getMessage(error))}${example && example.count < count ? ' (and similar)' : ''}`;
}

/** A group of errors says the same as these findings. */
const isRepeatedByErrors = ({ kind }: LogFinding): boolean => kind === 'classNeverSucceeds';

function summarizeFinding({ kind, jobCount }: LogFinding): string {
  const jobs = formatCounted(jobCount, 'job');
  if (kind === 'queueUnreachable') return 'A worker logged connection errors, and ran no job meanwhile.';
  return kind === 'interruptedByShutdown' ? `A shutdown interrupted ${jobs}.` : `${jobs} ran more than once.`;
}

/** Without `showsAll`, it fits one or two screens. */
export function describeLogReport(report: LogReport, showsAll = false): ReportText {
  const { format, period, errors, isIncomplete } = report;
  const omissions = describeOmissions(report.caveats);
  const caveats = report.caveats.flatMap((caveat) => (isOmission(caveat) ? [] : describeCaveat(caveat)));
  const noErrors = `${omissions.length > 0 ? 'The part that we read' : 'The log'} has no errors.`;
  const findings = report.findings.filter((finding) => !isRepeatedByErrors(finding));
  const worst = findWorst(report);
  // If the worst has no text, another error's is the best clue.
  const frequent = errors.find((error) => error.message !== null || worst === undefined);
  const returned = errors.find(isReturned);
  const returnedCount = sumBy(errors.filter(isReturned), ({ jobCount }) => jobCount);
  const leads = [
    worst && `Worst error (${formatCounted(countUnfinished(worst), 'job')} not done): ${quoteError(worst)}`,
    returned &&
      `${formatCounted(returnedCount, 'done job')} returned an error${returnedCount > returned.jobCount ? ', such as' : ':'} ${quoteError(returned)}`,
    findings[0] && summarizeFinding(findings[0]),
    frequent &&
      frequent !== worst &&
      frequent !== returned &&
      `Most frequent ${frequent === errors[0] ? 'error' : 'error text'} (${formatCount(frequent.count)}): ${quoteError(frequent)}`,
  ];
  const shown = new Set(
    [...new Set([worst, returned, frequent, ...errors].filter(Boolean))].slice(0, showsAll ? undefined : MAX_ERRORS),
  );
  const shownErrors = errors.filter((error) => shown.has(error));
  const table = toTable(report, showsAll);
  const hiddenCompanions = sumBy(shownErrors, ({ companions }) => Math.max(0, companions.length - 1));
  const omitted = [
    [errors.length - shownErrors.length + hiddenCompanions, 'more error', 'more errors'],
    [report.classes.length > MAX_CLASSES + 1 ? report.classes.length - MAX_CLASSES : 0, 'more class', 'more classes'],
    [caveats.length - MAX_CAVEATS, 'more caveat', 'more caveats'],
  ] as const;
  return {
    heading: [capitalize(format ?? 'a text log'), period && formatPeriod(period)].filter(Boolean).join(', '),
    omissions,
    opening: [describeJobs(report), ...leads.filter((lead) => typeof lead === 'string').slice(0, 2)],
    table,
    waits: describeWaits(report),
    errors: shownErrors.map((error) => describeError(error, format, showsAll)),
    noErrors: errors.length > 0 || isIncomplete ? undefined : noErrors,
    findings: findings.map(describeFinding).map(({ fact, cause, advice, failureId }) => ({
      text: `${fact} ${cause} ${advice}`,
      pageId: `work-queue/${failureId}`,
    })),
    caveats: caveats.slice(0, showsAll ? undefined : MAX_CAVEATS),
    omitted: showsAll
      ? []
      : omitted.filter(([count]) => count > 0).map(([count, one, many]) => formatCounted(count, one, many)),
  };
}
