import type { LogFinding } from '#engine/simulation/log-evidence/finding.ts';
import type { NextRetry } from '#engine/simulation/log-evidence/nextRetry.ts';
import type { LogParseError } from '../file/logParseError.ts';
import type { ClockFormat } from '../values/dates.ts';
import type { Disposal } from '../values/disposal.ts';
import type { ImportReport } from './importReport.ts';
import type { ErrorLines } from './logEntry.ts';
import type { Omission } from './omission.ts';

/**
 * Where a file with rounded times places an attempt's start and end: their ranks among a text log's events, or their
 * times in a table. Rounding keeps the order, so attempts whose spans overlap ran at once.
 */
export type LoggedSpan = { readonly from: number; readonly to: number };

/** The span between two logged times, if both are whole seconds. */
export const getRoundedSpan = (from: number, to: number): LoggedSpan | undefined =>
  from % 1_000 === 0 && to % 1_000 === 0 ? { from, to } : undefined;

/**
 * An attempt as parsed from the file, or a job not yet attempted. Times are in milliseconds, by the file's own clocks.
 */
export type ParsedAttempt = {
  readonly job: string;
  /** The id in its own lines, if its retry has another than `job`. */
  readonly loggedId?: string | undefined;
  /** The job's class or function. */
  readonly jobType?: string | undefined;
  readonly arrivedMs?: number | undefined;
  /** The latest time at which its id was enqueued again, if `arrivedMs` is that of an earlier attempt. */
  readonly requeuedMs?: number | undefined;
  readonly startedMs?: number | undefined;
  readonly endedMs?: number | undefined;
  /** A lower bound for the start, if the file doesn't give it. */
  readonly notBeforeMs?: number | undefined;
  /** The duration that a line after its end states. It may include more than its times do, such as a cold start. */
  readonly totalMs?: number | undefined;
  /** Its duration is exact, but the file's times are in whole seconds. */
  readonly isRounded?: boolean | undefined;
  readonly span?: LoggedSpan | undefined;
  /** How much later than `startedMs` it may have begun, if its duration is to fit before its rounded end. */
  readonly startSlackMs?: number | undefined;
  /** A shutdown interrupted it, and put its job back in the queue. */
  readonly isRequeued?: boolean | undefined;
  /** Its retry continues where it stopped. */
  readonly isResumable?: boolean | undefined;
  /** How long that shutdown waited for it. */
  readonly graceMs?: number | undefined;
  /** The file has no end for it, so its failure is inferred. */
  readonly isEndAssumed?: boolean | undefined;
  /** The system is done with its job, so the id may come back for a new one. */
  readonly isLastAttempt?: boolean | undefined;
  /** It failed, and the format would show its retry as a new job. */
  readonly isUnlinked?: boolean | undefined;
  /** What the file says about a retry, if the attempt failed. */
  readonly nextRetry?: NextRetry | undefined;
  /** The delay that it announces for that retry. */
  readonly retryInMs?: number | undefined;
  /** Roughly that delay, from a notice or a due time. It only tells when the retry is overdue. */
  readonly retryWaitMs?: number | undefined;
  readonly worker?: string | undefined;
  /** The process, if `worker` is one of its threads. */
  readonly process?: string | undefined;
  /** The attempt number according to the file. */
  readonly attemptNumber?: number | undefined;
  /** Undefined if the file doesn't say. */
  readonly end?: 'done' | 'failed' | undefined;
  /** Why it failed. Only its error group can get into a link, and only with the names. */
  readonly error?: string | undefined;
  /** What the queue did with the job afterwards, if a row says so. */
  readonly disposal?: Disposal | undefined;
  /** Its start or its end is inferred, so its duration isn't a measurement. */
  readonly isTimeAssumed?: boolean | undefined;
  /** A worker has fetched the job, but the log has nothing more of it. */
  readonly isDelivered?: boolean | undefined;
  /** The first line of the file that is about it. */
  readonly line?: number | undefined;
  /** The lines with its failure and with its error's text. */
  readonly endLine?: number | undefined;
  readonly errorLine?: number | undefined;
};

export const hasStarted = ({ startedMs }: ParsedAttempt): boolean => startedMs !== undefined;

export const hasTime = ({ arrivedMs, startedMs, endedMs }: ParsedAttempt): boolean =>
  (arrivedMs ?? startedMs ?? endedMs) !== undefined;

/** An attempt from one row of a table. `dueMs` is the earliest time at which a deferred job may start. */
export type RowAttempt = ParsedAttempt & { readonly line: number; readonly dueMs?: number | undefined };

export type QueueSetting = 'visibilityTimeout' | 'timeLimit';

/** What was read from a file. */
export type ParsedAttempts = {
  readonly attempts: readonly ParsedAttempt[];
  readonly clockFormat: ClockFormat | undefined;
  readonly report: ImportReport;
  readonly omissions?: readonly Omission[];
  /** What the lines show besides the attempts. */
  readonly findings?: readonly LogFinding[];
  /** Some starts and ends have no id, so their order pairs them. */
  readonly isPairedByOrder?: boolean;
  readonly missingSettings?: readonly QueueSetting[] | undefined;
  /** What the user must answer before the log can be replayed. The other rows still get their report. */
  readonly refusal?: LogParseError | undefined;
  /** Only a text log has them. */
  readonly errorLines?: ErrorLines;
};
