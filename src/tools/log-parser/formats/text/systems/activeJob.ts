// Sources: ActiveJob's LogSubscriber in Rails 4.2 (no job id but in the tags), 6.1, and since rails/rails#42990 (job
// ids in retry notices); rails/rails#28582 added "Error performing". bensheldon/good_job#1174 confirms that
// an error handled by retry_on is logged as "Performed".
import type { JobEvent, LineParser, LogSystem } from '../types.ts';
import { parseUtcMs } from './utcTime.ts';

const PHRASE =
  /\b(Enqueued|Performing|Performed|Error performing|Retrying|Stopped retrying|Discarded) ([A-Z][\w:]{0,200})(?: \(Job ID: ([^\s)]{1,100})\))? ((?:to|from) \w{1,100}\(|in \d{1,12} seconds|after \d{1,9} attempts|due to a )/;
const TAG = /\[[A-Z][\w:]{0,200}\] \[([\da-f-]{36})\]/g;
const DURATION = /\) in ([\d.]{1,20})ms(?:: (.*))?/;
const ENQUEUED_AT = /^[^)]{0,200}\) (?:enqueued )?at (.{1,40})/;
/** Ruby's default log format. */
const PID = /^[DIWEF], \[\S{1,40} #(\d{1,10})\]/;
const CAUSE = /due to an? (.*)/;
/** Older versions write “Performed” and then enqueue the retry, within this time. */
const MAX_RETRY_NOTICE_MS = 5_000;

/**
 * `rescued`: a retry or discard notice has ended the attempt, and its closing line is still to come. `closed`: that line
 * has come, so a further notice is about the next attempt.
 */
type State = 'running' | 'rescued' | 'closed' | 'done' | 'failed';

export function parseCause(text: string): string | undefined {
  const cause = CAUSE.exec(text)?.[1]?.split(', which reoccurred', 1)[0]?.split('. The original exception', 1)[0];
  return cause?.trimEnd().replace(/\.$/, '');
}

export function parseRetryWaitMs(text: string): number | undefined {
  const seconds = /\bRetrying .{1,400}? in (\d{1,12}) seconds/.exec(text)?.[1];
  return seconds === undefined ? undefined : Number(seconds) * 1_000;
}

/** `rest` follows the adapter's opening parenthesis. */
export const parseEnqueuedMs = (rest: string): number | undefined => parseUtcMs(ENQUEUED_AT.exec(rest)?.[1]);

function createParser(): LineParser {
  const states = new Map<string, State>();
  const doneAtMs = new Map<string, number>();
  const started = new Set<string>();
  const scheduledMs = new Map<string, number>();
  /** Before Rails 7, a notice names only the class. It follows a line about its job. */
  const latestByClass = new Map<string, string>();

  return ({ message, atMs = 0 }): JobEvent | 'ignored' | undefined => {
    const match = PHRASE.exec(message);
    if (!match) return undefined;
    const [phrase, verb, jobType = '', namedId] = match;
    const rest = message.slice(match.index + phrase.length);
    // A job that is performed inside another has both jobs' tags, its own last.
    const loggedId = namedId ?? [...message.slice(0, match.index).matchAll(TAG)].at(-1)?.[1];
    const worker = PID.exec(message)?.[1];
    const isNotice = verb === 'Retrying' || verb === 'Stopped retrying' || verb === 'Discarded';
    const jobId = loggedId ?? (isNotice ? latestByClass.get(jobType) : undefined);
    const isAfterDone = states.get(jobId ?? '') === 'done' && atMs - doneAtMs.get(jobId ?? '')! > MAX_RETRY_NOTICE_MS;
    // The id may be reused, so the line's own arrival time counts again.
    if (isAfterDone && (verb === 'Enqueued' || verb === 'Performing')) {
      states.delete(jobId!);
      scheduledMs.delete(jobId!);
    }
    const state = jobId === undefined ? undefined : states.get(jobId);
    const setState = (next: State) => jobId !== undefined && states.set(jobId, next);
    if (jobId !== undefined && (state || verb !== 'Enqueued')) latestByClass.set(jobType, jobId);

    if (verb === 'Enqueued') {
      if (state || jobId === undefined) return 'ignored';
      const dueMs = parseEnqueuedMs(rest);
      if (dueMs === undefined) return { type: 'arrived', jobId, jobType };
      scheduledMs.set(jobId, dueMs);
      return 'ignored';
    }
    if (verb === 'Performing') {
      setState('running');
      if (jobId !== undefined) started.add(jobId);
      // On a retry, "enqueued at" is when the retry was enqueued.
      const arrivedMs = state ? undefined : (scheduledMs.get(jobId ?? '') ?? parseEnqueuedMs(rest));
      return { type: 'started', jobId, jobType, worker, arrivedMs };
    }
    if (isNotice) {
      const nextRetry = verb === 'Retrying' ? 'announced' : 'ruledOut';
      const disposal = verb === 'Discarded' ? 'discarded' : undefined;
      const notice = { jobId, jobType, nextRetry, disposal, retryWaitMs: parseRetryWaitMs(message) } as const;
      if (state === 'failed' || state === 'rescued') return { type: 'details', ...notice };
      const error = parseCause(message.slice(match.index)) ?? 'Retried by the job';
      setState(state === 'done' ? 'failed' : 'rescued');
      // Older versions write "Performed" whether or not the job raised an error.
      return { type: state === 'done' ? 'details' : 'failed', ...notice, error, isFailure: true };
    }

    const [, duration, raised] = DURATION.exec(rest) ?? [];
    const durationMs = duration ? Number(duration) : undefined;
    const hasFailed = state === 'failed' || state === 'closed';
    if (state === 'rescued' || (hasFailed && verb === 'Performed' && started.has(jobId ?? ''))) {
      setState(state === 'rescued' && !started.has(jobId ?? '') ? 'closed' : 'failed');
      return { type: 'details', jobId, jobType, durationMs };
    }
    const type = verb === 'Performed' ? 'done' : 'failed';
    setState(type);
    if (type === 'done' && jobId !== undefined) doneAtMs.set(jobId, atMs);
    const error = type === 'failed' ? raised?.trimEnd().replace(/:$/, '') : undefined;
    return { type, jobId, jobType, worker, durationMs, error };
  };
}

export const activeJob: LogSystem = {
  name: 'ActiveJob',
  jobLayout:
    /\b(?:Error performing|Performed|Retrying|Stopped retrying|Discarded) .{1,300}(?:\(Job ID|\) in [\d.]+ms|due to a [A-Z]\w*(?:::|Error))|\[ActiveJob\].{0,300} (?:Error performing|Stopped retrying|Discarded) [A-Z]/,
  missingSettings: ['visibilityTimeout', 'timeLimit'],
  createParser,
};
