// Source: lib/sidekiq/job_retry.rb in github.com/sidekiq/sidekiq. Checked against 8.1.9.

import type { JobEvent, LogLine } from '../types.ts';

/** What `"retry": true` stands for, unless the application sets `max_retries`. */
const DEFAULT_MAX_RETRIES = 25;
/** The job is logged as JSON, as JSON within a string, or as a Ruby hash. */
const RETRY = /"retry\\?" ?(?::|=>) ?(true|false|\d{1,9})/g;
const RETRY_COUNT = /"retry_count\\?" ?(?::|=>) ?(\d{1,9})/;
const RETRY_FOR = /"retry_for\\?" ?(?::|=>) ?"?\d/;
const SKIPS_DEAD_SET = /"dead\\?" ?(?::|=>) ?false/;
const DEAD_JOB = /^Adding dead .{1,300} job ([\w-]{1,100})/;
/** The job's arguments may come before its options. */
const MAX_LENGTH = 100_000;

/** The id of the job that this message moves to the dead set. */
export const findDeadJobId = (text: string): string | undefined => DEAD_JOB.exec(text)?.[1];

/** What the job that Sidekiq logs after a failure says about that attempt and its retry. Undefined for any other line. */
export function parseRetryState({
  message,
  fields,
}: LogLine): Pick<JobEvent, 'nextRetry' | 'attemptNumber'> | undefined {
  const text = (fields === undefined ? message : JSON.stringify(fields)).slice(0, MAX_LENGTH);
  const options = new Set(Array.from(text.matchAll(RETRY), ([, value]) => value));
  // An argument may be named “retry” too.
  if (options.size !== 1) return undefined;
  const [option] = options;
  if (option === 'false') return { nextRetry: 'ruledOut' };
  const maxRetries = option === 'true' ? DEFAULT_MAX_RETRIES : Number(option);
  // The job is logged as it was before this failure, and its first retry has the count 0.
  const retriesMade = Number(RETRY_COUNT.exec(text)?.[1] ?? -1) + 1;
  // Some versions before 6 log the count after this failure, so they may have made one retry less.
  const isOld = message.includes('TID-');
  const attemptNumber = retriesMade === 0 ? undefined : retriesMade + Number(!isOld);
  // Since 8.1, `retry_for` replaces the count. When the retries end, “Adding dead” says so, unless the job opts out.
  if (RETRY_FOR.test(text))
    return SKIPS_DEAD_SET.test(text) ? { attemptNumber } : { attemptNumber, nextRetry: 'announced' };
  if (retriesMade === maxRetries && isOld) return { attemptNumber };
  return { attemptNumber, nextRetry: retriesMade < maxRetries ? 'announced' : 'ruledOut' };
}
