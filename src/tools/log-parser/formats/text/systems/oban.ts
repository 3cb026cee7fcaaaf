// Sources: the default logger in lib/oban/telemetry.ex, in Oban 1 (no job ids) and 2, and Oban's changelog.

import type { NextRetry } from '#engine/simulation/log-evidence/nextRetry.ts';
import { getNumber, getText, isFields } from '../jsonFields.ts';
import type { JobEvent, LogLine, LogSystem } from '../types.ts';

const STARTS = new Set(['job:start', 'started']);
const ENDS = new Set(['job:stop', 'success']);
const FAILURES = new Set(['job:exception', 'failure']);

const toMs = (microseconds: number | undefined) => (microseconds === undefined ? undefined : microseconds / 1000);

/** Without a state, an attempt is retried until the job reaches its `max_attempts`. */
function getNextRetry(
  state: string | undefined,
  attempt: number | undefined,
  maxAttempts: number | undefined,
): NextRetry | undefined {
  if (/^(?:discard|cancelled|exhausted)/.test(state ?? '')) return 'ruledOut';
  if (state === 'snoozed') return 'announced';
  if (attempt !== undefined && maxAttempts !== undefined) return attempt < maxAttempts ? 'announced' : 'ruledOut';
  return state === 'failure' ? 'announced' : undefined;
}

function parse(line: LogLine): JobEvent | 'ignored' | undefined {
  // With `encode: false`, a JSON formatter nests the event.
  const fields = isFields(line.fields?.message) ? line.fields.message : line.fields;
  if (fields?.source !== 'oban') return undefined;
  const event = getText(fields, 'event') ?? '';
  // Oban's "worker" is the job's module.
  const job = {
    jobId: getText(fields, 'id'),
    jobType: getText(fields, 'worker'),
    attemptNumber: getNumber(fields, 'attempt'),
  };
  if (STARTS.has(event)) return { type: 'started', ...job };
  // Plugins, the notifier and the stager log here too.
  if (!ENDS.has(event) && !FAILURES.has(event)) return 'ignored';

  const durationMs = toMs(getNumber(fields, 'duration'));
  // Counted from when the attempt was scheduled, which is the job's arrival only the first time.
  const waitMs = job.attemptNumber === 1 ? toMs(getNumber(fields, 'queue_time')) : undefined;
  // A job that cancels, discards or snoozes itself also ends with job:stop.
  const state = getText(fields, 'state');
  if (ENDS.has(event) && (state === undefined || state === 'success'))
    return { type: 'done', ...job, durationMs, waitMs };
  const error = getText(fields, 'error')?.replace(/^\*\* /, '') ?? (ENDS.has(event) ? state : undefined);
  const nextRetry = getNextRetry(state, job.attemptNumber, getNumber(fields, 'max_attempts'));
  // A job may snooze for any time, which isn't logged.
  const retryWaitMs = state === 'snoozed' ? Number.POSITIVE_INFINITY : undefined;
  const disposal = /^(?:discard|cancelled)/.test(state ?? '') ? 'discarded' : undefined;
  return { type: 'failed', ...job, durationMs, waitMs, error, nextRetry, disposal, retryWaitMs };
}

export const oban: LogSystem = {
  name: 'Oban',
  jobLayout:
    /"event": ?"job:(?:start|stop|exception)|"event":"job:.{0,2000}"source":"oban"|"source":"oban".{0,2000}"event":"job:/,
  missingSettings: ['visibilityTimeout'],
  createParser: () => parse,
};
