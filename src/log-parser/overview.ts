import { formatDuration } from '../format/duration.ts';
import { formatCount, formatCounted, formatShare } from '../format/format.ts';
import { formatClockTime } from './clock.ts';
import { describeErrors } from './errorGroups.ts';
import { getFirstWaits, getZeroWaitShare } from './firstWaits.ts';
import { describeReport } from './importReport.ts';
import type { QueueLog } from './log.ts';
import type { LoggedOutage } from './outages.ts';
import type { ParsedLog } from './readLog.ts';
import { summarizeLog } from './summary.ts';
import { countFailedAttempts, type Excerpt, MAX_JOBS } from './worstHour.ts';

/** What the user is told about a log, alike on the page and in the terminal. It may quote the file. */
export type LogOverview = {
  /** Of the whole log, even if only a part plays. */
  readonly summary: string;
  /** When the log begins and ends, if it has clock times. */
  readonly period: string | undefined;
  /** Which part plays and what is outside it, if the log was cut. */
  readonly cut: string | undefined;
  /** Why a what-if about workers would mislead, if it would. */
  readonly workersCaveat: string | undefined;
  /** "6 × unsupported image format" */
  readonly errors: readonly string[];
  /** Outages, and what had to be assumed. */
  readonly notes: readonly string[];
  /** How many lines were used, and why the others weren't. */
  readonly lines: readonly string[];
  readonly hasUnusedFailures: boolean;
};

/** "from … to …", in clock time if the log has it. A date or zone that both ends share is given once. */
function formatPeriod({ clock }: QueueLog, fromMs: number, toMs: number): string {
  if (clock === undefined) return `from ${formatDuration(fromMs * 1_000)} to ${formatDuration(toMs * 1_000)}`;
  const [from, to] = [formatClockTime(clock, fromMs).split(' '), formatClockTime(clock, toMs).split(' ')];
  if (clock.utcOffsetMinutes !== undefined) from.pop();
  if (clock.hasDate && from[0] === to[0]) to.shift();
  return `from ${from.join(' ')} to ${to.join(' ')}`;
}

function describeOutage(log: QueueLog, { fromMs, toMs, failureRate }: LoggedOutage): string {
  return `An outage: ${formatShare(failureRate)} of the attempts failed ${formatPeriod(log, fromMs, toMs)}.`;
}

function describeCut(whole: QueueLog, { log, fromMs }: Excerpt): string {
  const reason = whole.jobs.length > MAX_JOBS ? `has more than ${formatCount(MAX_JOBS)} jobs` : 'is longer than a day';
  const limit = log.jobs.length === MAX_JOBS ? `${formatCount(MAX_JOBS)} jobs` : 'one hour at most';
  const jobs = formatCounted(whole.jobs.length - log.jobs.length, 'job');
  const failures = formatCounted(countFailedAttempts(whole) - countFailedAttempts(log), 'failed attempt');
  return `The log ${reason}, so it is cut to ${limit}. Only the part ${formatPeriod(whole, fromMs, fromMs + log.lengthMs)} plays, with ${formatCounted(log.jobs.length, 'job')}. ${jobs} and ${failures} are outside it.`;
}

/** A job without an arrival time arrives at its start. A few starts are moved to resolve overlaps. */
const lacksArrivalTimes = (log: QueueLog): boolean =>
  getFirstWaits(log).length > 0 &&
  getZeroWaitShare(log) >= 0.95 &&
  log.jobs.every(({ attempts, hasOmittedAttempt }) => attempts.length > 0 || hasOmittedAttempt);

const NO_ARRIVAL_TIMES =
  'The log has no arrival times apart from the starts, so no job seems to wait, and changing the number of workers can’t show anything about your queue.';

export function createOverview({ log, report, warnings }: ParsedLog, excerpt: Excerpt | undefined): LogOverview {
  const played = excerpt?.log ?? log;
  const outages = played.outages.map((outage) => describeOutage(played, outage));
  return {
    summary: summarizeLog(log, report),
    period: log.clock && `The log runs ${formatPeriod(log, 0, log.lengthMs)}.`,
    cut: excerpt && describeCut(log, excerpt),
    workersCaveat: lacksArrivalTimes(played) ? NO_ARRIVAL_TIMES : undefined,
    errors: describeErrors(log),
    notes: [...outages, ...warnings],
    lines: describeReport(report),
    hasUnusedFailures: report.unusedFailures !== undefined,
  };
}
