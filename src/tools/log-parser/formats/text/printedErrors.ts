import { SAME_END_MS } from '../overlappingStarts.ts';
import type { LogLine, TimedEvent } from './types.ts';

/** PHP's fatal errors, Monolog's error lines, Elixir's exceptions, and an exception's class with its message. */
const ERROR =
  /\b(?:PHP )?(?:Fatal|Parse) error: .*|(?<=\w\.(?:ERROR|CRITICAL): ).+|(?<=\*\* )\([\w.]{1,100}\) .*|(?<![\w.:\\])[\w.:\\]{0,150}(?:Error|Exception)(?: \(\w{1,20}\))?: .+/;
const MAX_SEARCHED_LENGTH = 500;

/**
 * A runtime may print the error after the worker's line about the failure. If this line is such an error, returns the
 * event that adds it to `failure`.
 */
export function readPrintedError({ number, message, atMs }: LogLine, failure: TimedEvent): TimedEvent | undefined {
  const isStackFrame = /^(?:\s|#\d|at )/.test(message);
  if (isStackFrame || (atMs !== undefined && Math.abs(atMs - failure.atMs) > SAME_END_MS)) return undefined;
  const error = ERROR.exec(message.slice(0, MAX_SEARCHED_LENGTH))?.[0].replace(/ {2,}/g, ' ');
  if (error === undefined) return undefined;
  const { jobId, attemptId, jobType, worker, thread } = failure.event;
  return {
    ...failure,
    line: number,
    entries: undefined,
    event: { type: 'details', jobId, attemptId, jobType, worker, thread, error },
  };
}
