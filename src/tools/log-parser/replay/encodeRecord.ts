import { EVIDENCE_SYMBOLS } from '#engine/simulation/log-evidence/errorGroup.ts';
import type { NextRetry } from '#engine/simulation/log-evidence/nextRetry.ts';
import { hasKeptJobs } from './history/failedJobs.ts';
import type { AttemptOutcome, QueueLog } from './history/log.ts';

/**
 * A log as a scenario stores it: one string per column, with space-separated numbers and times in milliseconds.
 * `arrivals` are deltas from the previous arrival; `waits` are measured from the arrival or the end of the previous
 * attempt.
 */
export type EncodedRecord = {
  readonly arrivals: string;
  /** The number of attempts of each job. */
  readonly attempts: string;
  readonly waits: string;
  /** The duration of each attempt. */
  readonly works: string;
  /** The outcome of each attempt: one of `OUTCOME_SYMBOLS` or `*` for an assumed failure, without separators. */
  readonly ends: string;
  /** The worker number of each attempt. */
  readonly workers: string;
  /** For each job, whether a retry follows its last attempt: one of `RETRY_SYMBOLS`, or a dot. Left out if all are dots. */
  readonly retries?: string;
  /** For each job, the class of its last error: one of `EVIDENCE_SYMBOLS`, or a dot. Left out if all are dots. */
  readonly evidence?: string;
  /** For each job, `!` if its class never succeeds, or else a dot. Left out if all are dots. */
  readonly failingClass?: string;
  /** For each job, `x` if it was discarded, `!` if it failed and wasn't kept like others, or else a dot. Left out if all are dots. */
  readonly unkept?: string;
  /** The file's job ids, one per line. */
  readonly names?: string;
};

const OUTCOME_SYMBOLS: { readonly [end in AttemptOutcome]: string } = {
  done: '.',
  failed: '!',
  failedInOutage: '~',
  failedAtShutdown: '^',
  repeated: '=',
  unknown: '?',
};

const RETRY_SYMBOLS: { readonly [nextRetry in NextRetry]: string } = { announced: '+', assumed: '?', ruledOut: '!' };

/** The largest nine-digit value, longer than any run. */
const MAX_ENCODED_MS = 999_999_999;

export function encodeRecord(log: QueueLog, keepsFailedJobs = false): EncodedRecord {
  const { jobs } = log;
  const keepsOnlySome = hasKeptJobs(log) && !keepsFailedJobs;
  const unkept = jobs.map(({ fate }) => (fate === 'discarded' ? 'x' : fate === 'failed' && keepsOnlySome ? '!' : '.'));
  const attempts = jobs.flatMap((job) =>
    job.attempts.map((attempt, index) => {
      const previous = job.attempts[index - 1];
      const readyMs = previous === undefined ? job.arrivedMs : previous.startMs + previous.workMs;
      return { ...attempt, waitMs: attempt.startMs - readyMs };
    }),
  );
  return {
    arrivals: jobs.map(({ arrivedMs }, index) => arrivedMs - (jobs[index - 1]?.arrivedMs ?? 0)).join(' '),
    attempts: jobs.map((job) => job.attempts.length).join(' '),
    waits: attempts.map(({ waitMs }) => Math.min(waitMs, MAX_ENCODED_MS)).join(' '),
    works: attempts.map(({ workMs }) => Math.min(workMs, MAX_ENCODED_MS)).join(' '),
    ends: attempts.map(({ end, isAssumed }) => (isAssumed ? '*' : OUTCOME_SYMBOLS[end])).join(''),
    workers: attempts.map(({ worker }) => worker).join(' '),
    ...(jobs.some(({ nextRetry }) => nextRetry) && {
      retries: jobs.map(({ nextRetry }) => (nextRetry ? RETRY_SYMBOLS[nextRetry] : '.')).join(''),
    }),
    ...(jobs.some(({ evidence }) => evidence) && {
      evidence: jobs.map(({ evidence }) => (evidence ? EVIDENCE_SYMBOLS[evidence] : '.')).join(''),
    }),
    ...(jobs.some(({ hasFailingClass }) => hasFailingClass) && {
      failingClass: jobs.map(({ hasFailingClass }) => (hasFailingClass ? '!' : '.')).join(''),
    }),
    ...(unkept.some((symbol) => symbol !== '.') && { unkept: unkept.join('') }),
    names: jobs.map(({ name }) => name.replace(/\s+/g, ' ')).join('\n'),
  };
}
