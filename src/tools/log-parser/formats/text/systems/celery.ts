import { formatCounted } from '#common/format/format.ts';
import type { ParsedAttempt } from '../../parsedAttempt.ts';
import { deferIdleWaits } from '../deferredJobs.ts';
import { getText } from '../jsonFields.ts';
import type { JobEvent, LineParser, LogLine, LogSystem } from '../types.ts';

/*
 * Checked against Celery 5.7.0 (75ee7de45).
 * Sources, in github.com/celery/celery: celery/app/trace.py (LOG_SUCCESS, LOG_FAILURE, LOG_RETRY and the others),
 * celery/worker/request.py (time limits, revoked and accepted tasks), and celery/worker/job.py of 3.1, which has the same
 * phrases. The lines about a lost worker are in celery/celery#3085 (4.0) and #7462 (5.3).
 */

/** A task may have any name. Before another id than a UUID, several words are more likely an application's sentence. */
const NAME = String.raw`[^\s[\]]{1,200}|.{1,200}?(?=\[[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\])`;
const TASK = String.raw`(?<name>${NAME})\[(?<id>[^\s[\]]{1,200})\]`;
const OUTCOME = new RegExp(
  String.raw`\bTask ${TASK} (?<verb>received(?! [a-z]{1,20}(?: |$))|succeeded (?:in|before the worker was lost:)|retry:|raised(?: unexpected| expected| exception)?:|INTERNAL ERROR:|reject(?:ed)?\b:?|ignored)`,
);
const NOTICE = new RegExp(
  `(?<verb>Received task:|Got task from broker:|Task accepted:|Discarding revoked task:|(?:Hard|Soft) time limit \\([\\d.]+s\\) exceeded for) ${TASK}`,
);
const JOB_LAYOUT = new RegExp(
  [
    // Any outcome after a plain name or a long id. An application may log its task's start like this too.
    String.raw`\bTask (?:${TASK}|.{1,500}\[(?=[a-z-]{0,40}\d)[\w-]{8,200}\]?)(?:$| (?!received [a-z]|[Ss]tart))`,
    String.raw`\bTask .{1,500}\] (?:rais|INTERNAL|retry:|reject|ignored)`,
    String.raw`\braised (?:un)?expected: |Hard time limit \([\d.]+s\) exceeded for |Discarding revoked task: `,
  ].join('|'),
);
const TERMINATING = /\bTerminating (?<id>[\w-]{8,200}) \((?<signal>[\w.]{1,30})\)/;
/** The pool reports these without the task's id, beside or instead of a line that has it. */
const POOL_ERROR = /Task handler raised error: (?<error>.*)/;
const POOL_EXIT = /Process '(?<name>[\w:-]{1,40})' pid:\d+ exited with/;
const POOL_PROCESS = /\b(?:(?:Fork|Spawn)?PoolWorker|Worker)-\d+(?::\d+)?\b/;

const MAIN_PROCESS = 'MainProcess';

/** Celery acknowledges such a task, and stores no result (`Ignore` in celery/exceptions.py). */
const IGNORED = 'The task raised Ignore';

/** Celery cuts results at 1,024 characters, and nothing after them matters. */
const MAX_LENGTH = 1_000;

function parseOutcome({ fields }: LogLine, text: string): JobEvent | undefined {
  const found = OUTCOME.exec(text);
  if (found === null) return undefined;
  const { id: jobId, name: jobType, verb } = found.groups ?? {};
  if (verb === 'received') return { type: 'arrived', jobId, jobType, isDelivery: true };
  // The main process runs many tasks at once with the threads, gevent and eventlet pools, so it names no worker.
  const process = getText(fields, 'processName', 'process_name', 'process') ?? '';
  const worker = (POOL_PROCESS.exec(process) ?? POOL_PROCESS.exec(text.slice(0, found.index)))?.[0];
  const sharedThread = `${process} ${text.slice(0, found.index)}`.includes(MAIN_PROCESS) ? MAIN_PROCESS : undefined;
  const rest = text.slice(found.index + found[0].length).trim();
  if (verb === 'ignored')
    return { type: 'failed', jobId, jobType, worker, error: IGNORED, nextRetry: 'ruledOut', disposal: 'discarded' };
  // The pool process may have logged the success before it died.
  if (verb?.startsWith('succeeded before')) return { type: 'done', jobId, jobType, mayRepeat: true };
  if (verb === 'succeeded in') {
    const seconds = Number.parseFloat(rest);
    const durationMs = Number.isNaN(seconds) ? undefined : seconds * 1_000;
    return { type: 'done', jobId, jobType, worker, sharedThread, durationMs, result: /^\S+: (.+)/.exec(rest)?.[1] };
  }
  const error = verb?.startsWith('reject')
    ? `Rejected ${rest}`.trim()
    : rest.replace(/^Retry (?:in [\d.]+s|at \S+ \S+): /, '');
  const retryInMs = Number(/^Retry in ([\d.]+)s/.exec(rest)?.[1]) * 1_000 || undefined;
  return {
    type: 'failed',
    jobId,
    jobType,
    worker,
    sharedThread,
    error,
    retryInMs,
    // The time may be in another zone than the line's.
    ...(rest.startsWith('Retry at ') && { retryWaitMs: Number.POSITIVE_INFINITY }),
    // `requeue=True` announces nothing, because it needs `acks_late`, which is off by default.
    nextRetry: verb === 'retry:' ? 'announced' : rest.startsWith('requeue=False') ? 'ruledOut' : undefined,
    // Celery logs a failure that it will retry as “retry”. A killed task may be delivered again.
    isLastAttempt: verb?.startsWith('raised') && !/^(?:TimeLimitExceeded|Terminated|WorkerLostError)\b/.test(rest),
    mayRepeat: /^(?:TimeLimitExceeded|Terminated)\b/.test(rest),
  };
}

function parseNotice(text: string): ReturnType<LineParser> {
  const { id: jobId, name: jobType, verb } = NOTICE.exec(text)?.groups ?? {};
  if (verb === undefined) return undefined;
  if (verb === 'Task accepted:') return { type: 'started', jobId };
  if (verb.startsWith('Hard')) {
    const durationMs = Number.parseFloat(verb.slice(verb.indexOf('(') + 1)) * 1_000;
    return { type: 'failed', jobId, jobType, durationMs, error: verb.replace(/ for$/, ''), mayRepeat: true };
  }
  if (verb.startsWith('Discarding')) return { type: 'details', jobId, disposal: 'discarded' };
  // A task may catch its soft limit and succeed.
  return verb.startsWith('Soft') ? 'ignored' : { type: 'arrived', jobId, jobType, isDelivery: true };
}

function createParser(): LineParser {
  /** For each source, the pool process whose exit was reported last. */
  const exited = new Map<string | undefined, string>();

  return (line) => {
    const text = line.message.slice(0, MAX_LENGTH);
    const event = parseOutcome(line, text) ?? parseNotice(text);
    if (event !== undefined) return event;
    const { id, signal } = TERMINATING.exec(text)?.groups ?? {};
    if (id !== undefined) return { type: 'failed', jobId: id, error: `Terminated (${signal})`, mayRepeat: true };
    const name = POOL_EXIT.exec(text)?.groups?.name;
    if (name !== undefined) {
      exited.set(line.source, name);
      return 'ignored';
    }
    const error = POOL_ERROR.exec(text)?.groups?.error;
    if (error === undefined) return undefined;
    if (/^(?:TimeLimitExceeded|Terminated)\b/.test(error)) return 'echo';
    const worker = exited.get(line.source);
    exited.delete(line.source);
    // The pool's own job number would make each error different.
    return { type: 'failed', isLostJob: true, worker, error: error.replace(/ Job: \d+/, '') };
  };
}

/** `Task.replace` hands the task's id to another task, and then raises `Ignore` (celery/app/task.py). */
function removeReplaced(attempts: readonly ParsedAttempt[]): readonly ParsedAttempt[] {
  const ignoredIds = new Set(attempts.filter(({ error }) => error === IGNORED).map(({ job }) => job));
  const lastTypes = new Map(
    attempts.filter(({ job }) => ignoredIds.has(job)).map(({ job, jobType }) => [job, jobType]),
  );
  return attempts.filter(({ job, jobType, error }) => error !== IGNORED || jobType === lastTypes.get(job));
}

export const celery: LogSystem = {
  name: 'Celery',
  jobLayout: JOB_LAYOUT,
  createParser,
  adjust(parsed, warnings) {
    const { attempts, deferredCount } = deferIdleWaits(removeReplaced(parsed));
    warnings.push(
      deferredCount === 0
        ? 'Celery’s “received” means that a worker has fetched the job. It arrived earlier, and may have waited longer.'
        : `${formatCounted(deferredCount, 'job')} waited while the workers were idle, and may be deferred by a countdown, an ETA or a rate limit. We assume that this is no backlog, and take the start as the arrival.`,
    );
    return attempts;
  },
};
