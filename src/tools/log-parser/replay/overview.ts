import { formatDuration, formatMs } from '#common/format/duration.ts';
import { formatCount, formatCounted, formatShare } from '#common/format/format.ts';
import { describeOutageEvidence } from '#engine/simulation/log-evidence/burstEvidence.ts';
import type { ErrorGroup } from '#engine/simulation/log-evidence/errorGroup.ts';
import type { LogFinding } from '#engine/simulation/log-evidence/finding.ts';
import { describeReport } from '../formats/importReport.ts';
import type { ParsedLog } from '../readLog.ts';
import { formatClockTime } from '../values/clock.ts';
import { describeAssumptions } from './assumptions.ts';
import type { BurstCause } from './history/burstCause.ts';
import type { QueueLog } from './history/log.ts';
import type { FailureBurst } from './history/outages.ts';
import { getFirstWaits, getZeroWaitShare } from './settings/firstWaits.ts';
import { countLoggedFailures, type Excerpt, MAX_JOBS } from './worstHour.ts';

/** What the user is told about a log, alike on the page and in the terminal. It may quote the file. */
export type LogOverview = {
  /** Of the whole log, even if only a part plays. */
  readonly errorGroups: readonly ErrorGroup[];
  readonly findings: readonly LogFinding[];
  /** When the log begins and ends, if it has clock times. */
  readonly period: string | undefined;
  /** Which part plays and what is outside it, if the log was cut. */
  readonly cut: string | undefined;
  /** Why a what-if about workers would mislead, if it would. */
  readonly workersCaveat: string | undefined;
  /** Bursts of failures, and what had to be assumed. */
  readonly notes: readonly string[];
  /** How many lines were used, and why the others weren't. */
  readonly lines: readonly string[];
};

/** "from … to …", in clock time if the log has it. A date or zone that both ends share is given once. */
function formatPeriod({ clock }: QueueLog, fromMs: number, toMs: number): string {
  if (clock === undefined) return `from ${formatDuration(fromMs * 1_000)} to ${formatDuration(toMs * 1_000)}`;
  const [from, to] = [formatClockTime(clock, fromMs).split(' '), formatClockTime(clock, toMs).split(' ')];
  if (clock.utcOffsetMinutes !== undefined) from.pop();
  if (clock.hasDate && from[0] === to[0]) to.shift();
  return `from ${from.join(' ')} to ${to.join(' ')}`;
}

const NO_OUTAGE_REASONS: { readonly [cause in Exclude<BurstCause, 'outage'>]: string } = {
  repeatedFailures: 'most of these jobs also failed at other times, while other jobs succeeded',
  tooShort: 'it is so short that a batch of bad jobs is as likely',
};

/** A shorter period may begin and end at the same clock time. */
const MIN_PERIOD_MS = 1_000;

function describeBurst(log: QueueLog, { fromMs, failureRate, cause, evidence }: FailureBurst): string {
  const { durationMs, failedCount } = evidence;
  const start = log.clock ? formatClockTime(log.clock, fromMs) : formatMs(fromMs);
  const period =
    durationMs < MIN_PERIOD_MS ? `within a second, at ${start}` : formatPeriod(log, fromMs, fromMs + durationMs);
  const seen = `${formatShare(failureRate)} of the attempts failed ${period} (${formatCounted(failedCount, 'failure')}).`;
  if (cause === 'outage') return `${seen} ${describeOutageEvidence(evidence)}`;
  return `${seen} We don’t treat this as an outage, because ${NO_OUTAGE_REASONS[cause]}.`;
}

function describeCut(whole: QueueLog, { log, fromMs }: Excerpt): string {
  const reason = whole.jobs.length > MAX_JOBS ? `has more than ${formatCount(MAX_JOBS)} jobs` : 'is longer than a day';
  const limit = log.jobs.length === MAX_JOBS ? `${formatCount(MAX_JOBS)} jobs` : 'one hour at most';
  const jobs = formatCounted(whole.jobs.length - log.jobs.length, 'job');
  const failures = formatCounted(countLoggedFailures(whole) - countLoggedFailures(log), 'failed attempt');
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
  const zeroMs = excerpt?.fromMs ?? 0;
  const bursts = (log.bursts ?? []).filter(({ fromMs, toMs }) => toMs > zeroMs && fromMs <= zeroMs + played.lengthMs);
  return {
    errorGroups: log.errorGroups ?? [],
    findings: played.findings ?? [],
    period: log.clock && `The log runs ${formatPeriod(log, 0, log.lengthMs)}.`,
    cut: excerpt && describeCut(log, excerpt),
    workersCaveat: lacksArrivalTimes(played) ? NO_ARRIVAL_TIMES : undefined,
    notes: [...bursts.map((burst) => describeBurst(log, burst)), ...describeAssumptions(log, played), ...warnings],
    lines: describeReport(report),
  };
}
