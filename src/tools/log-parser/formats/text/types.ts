import type { Json } from '#engine/simulation/kernel/types.ts';
import type { NextRetry } from '#engine/simulation/log-evidence/nextRetry.ts';
import type { Disposal } from '../../values/disposal.ts';
import type { LogEntry } from '../logEntry.ts';
import type { ParsedAttempt, QueueSetting } from '../parsedAttempt.ts';

/** A line of a text log, after its prefixes have been stripped and any JSON has been unwrapped. */
export type LogLine = {
  /** One-based. */
  readonly number: number;
  /**
   * The text after the prefixes, or a JSON line's message. A logging format that wasn't recognised is still in front,
   * so patterns must not be anchored at the start.
   */
  readonly message: string;
  /** The fields of a JSON line. */
  readonly fields?: Readonly<Record<string, Json>>;
  /** Undefined if the line has no time. Without a date, it counts from midnight. */
  readonly atMs?: number;
  /** The times in its prefixes, as written. */
  readonly times?: readonly string[];
  /** The container, pod, dyno, host or process that a prefix names. */
  readonly source?: string;
};

export const INTERRUPTED = 'Interrupted by a shutdown';
export const RELEASED = 'Released back to the queue';

/** What a line says about a job. */
export type JobEvent = {
  /** `details` adds fields to the attempt that is open, or has just ended. Its `error` makes a done attempt a failure. */
  readonly type: 'arrived' | 'started' | 'done' | 'failed' | 'details';
  /** The same for all attempts of a job. Without any id, starts and ends are paired by their order. */
  readonly jobId?: string;
  /** With `details`: the id that the job had at first, if each retry gets a new one. */
  readonly originalId?: string;
  /** Pairs a start with its end, if each attempt has an id of its own. */
  readonly attemptId?: string;
  /** The job's class or function, which narrows the pairing by order. */
  readonly jobType?: string;
  /** The process or thread. The reader combines it with the line's `source`. */
  readonly worker?: string;
  /** A thread of the process that `worker` names. */
  readonly thread?: string;
  /** With an end: the thread that logged it, if that may run several jobs at the same time. */
  readonly sharedThread?: string;
  /** The line may be the application's own. Such a start counts only if it ends; such an end yields to a later one. */
  readonly isTentative?: boolean;
  /** The line may report an end that another line has reported, even in a log without starts. */
  readonly mayRepeat?: boolean;
  /** The failure of a job that died with its process, in a system that can't say which job it was. */
  readonly isLostJob?: boolean;
  /** With `details`: the attempt failed, whatever its end says. */
  readonly isFailure?: boolean;
  /** With `started`: the system writes no end for a failure that it will retry. */
  readonly mayFailSilently?: boolean;
  /** With `arrived`: a worker has fetched the job, so a second such line may be a redelivery. */
  readonly isDelivery?: boolean;
  /** With `details`: the process puts all its running jobs back in the queue, after waiting `graceMs` for them. */
  readonly shutdown?: { readonly graceMs?: number };
  /** With `details`: the process exits cleanly, `quietMs` after it told its jobs to stop. These threads' jobs logged no end. */
  readonly suspension?: { readonly threads: readonly (string | undefined)[]; readonly quietMs: number };
  /** How long the job waited before this attempt. */
  readonly waitMs?: number;
  /** With `failed`: the delay before the retry. */
  readonly retryInMs?: number;
  /** Roughly that delay, if only a notice gives it. */
  readonly retryWaitMs?: number;
  /** With `failed`: a shutdown interrupted the job, and put it back in the queue. */
  readonly isRequeued?: boolean;
  /** With `failed`: unless an error follows, the job stopped for a shutdown, and will continue from there. */
  readonly maySuspend?: boolean;
  /** With `started`: the job released itself, so its previous end was no success. */
  readonly followsRelease?: boolean;
  /** The system is done with the job, so its id may come back for a new one. */
  readonly isLastAttempt?: boolean;
  /** With `failed` or `details`: what the line says about a retry. */
  readonly nextRetry?: NextRetry;
  /** With `failed` or `details`: what the queue does with the job now. */
  readonly disposal?: Disposal;
  readonly durationMs?: number;
  readonly arrivedMs?: number;
  readonly attemptNumber?: number;
  readonly error?: string;
  /** With `done`: the value that the job returned. */
  readonly result?: string;
};

export const reportsFailure = ({ type, isFailure, error, disposal }: JobEvent): boolean =>
  type === 'failed' || isFailure === true || (error ?? disposal) !== undefined;

/**
 * `ignored`: one of the system's own lines that says nothing new, such as a retry notice after a failure. `echo`: such a
 * line repeats an error that the system also logs with the job's id. `unread`: it is about a job's end,
 * but we don't know its status or its job.
 */
export type LineParser = (line: LogLine) => JobEvent | 'ignored' | 'echo' | 'unread' | undefined;

/** A queue or job runner whose log we can read. */
export type LogSystem = {
  readonly name: string;
  /** Matches its lines about a job more loosely than its parser does: with any name or status, or in part. */
  readonly jobLayout: RegExp;
  /** The settings that other queues have, and that advice about this one must not name. */
  readonly missingSettings?: readonly QueueSetting[];
  /** Called once for each file, so that a parser can remember earlier lines. */
  createParser(): LineParser;
  /** A worker runs one job at a time, so a line without a thread can still be that job's. */
  readonly isSingleThreaded?: boolean;
  /** The job ids that a retry may not keep. `reason` is a clause that can begin a sentence. */
  readonly changingIds?: { readonly pattern: RegExp; readonly reason: string };
  /** Corrects the attempts by what only the whole log shows, and adds the caveats that depend on it. */
  adjust?(attempts: readonly ParsedAttempt[], warnings: string[]): readonly ParsedAttempt[];
};

export type TimedEvent = {
  readonly event: JobEvent;
  readonly atMs: number;
  /** The line's time is in whole seconds. */
  readonly isRounded: boolean;
  readonly line: number;
  readonly source: string | undefined;
  /** Events of a source share this number while its time stands still. */
  readonly tick: number;
  /** With an end: the errors that its thread logged during the attempt. */
  readonly entries?: readonly LogEntry[] | undefined;
};
