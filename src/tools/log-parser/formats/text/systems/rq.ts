import type { ParsedAttempt } from '../../parsedAttempt.ts';
import type { JobEvent, LineParser, LogSystem } from '../types.ts';

/*
 * Checked against RQ 3.1.0 (750f2e7b).
 * Sources: the worker in github.com/rq/rq, in 1.x to 3.x (dequeue_job_and_maintain_ttl, perform_job,
 * monitor_work_horse, handle_work_horse_killed and handle_exception), Job.retry, handle_job_retry and StartedJobRegistry.cleanup. Late 2.x puts “Worker name: ” before most lines.
 */

const ID = String.raw`(?<id>[\w.:-]{1,200})`;
const DONE = new RegExp(String.raw`(?:^|\s)(?<queue>\S{1,100}): Job OK \(${ID}\)$`);
/** Until 2015, the line named no job (rq/rq#588). */
const OLD_DONE = /(?:^|\s)Job OK(?:$|, result = )/;
const RAISED = new RegExp(String.raw`\b[Jj]ob ${ID}\]?: exception raised while executing`);
const KILLED = new RegExp(
  String.raw`\bjob ${ID} (?:failed \((?<reason>Work-horse [^;)]*(?:; waitpid returned \d+(?: \(signal \d+\))?)?)|stopped by user)|Work horse killed for job (?<killedId>[\w.:-]{1,200}): |\bJob (?<stoppedId>[\w.:-]{1,200}) stopped by user`,
);
/** Before 2, these name no job. */
const MOVED =
  /(?<!cleanup: )Moving job to (?:FailedJobRegistry|u?['"]?failed['"]? queue)(?: \((?<reason>.*?)[; ]*\)$)?|Job stopped by user/;
const RETRY = /\b[Jj]ob (?<id>[\w.:-]{1,200}?):? (?:scheduled|enqueued) for retry\b/;
/** Of a job that returns `Retry`, and so raises no exception. */
const OUT_OF_RETRIES = /\bjob (?<id>[\w.:-]{1,200}) has (?<error>exceeded maximum retry attempts.*)/;
/** A later cleanup finds the job of a worker that died. */
const ABANDONED =
  /\bcleanup: (?:Moving job )?(?<id>[\w.:-]{1,200}) (?:Moved )?to FailedJobRegistry,? \(?due to (?<error>AbandonedJobError)/;
/** The job has succeeded, and `Repeat` runs it again under its id. */
const REPEATS = new RegExp(String.raw`\bjob ${ID} scheduled to repeat\b`);
const TRACEBACK = /Traceback \(most recent call last\):$/m;
const EXCEPTION = /^(?:[A-Z]\w*|\w+(?:\.\w+)+)(?:: |$)/;
const ROUTINE =
  /Result is kept for|Result will never expire|Result discarded|Successfully completed |Killed horse pid/i;

/** `queue: description (id)`. The description is the call, unless the job was given one. */
const START_ID = new RegExp(String.raw` \(${ID}\)$`);
const START_CALL = /(?:^|\s)(?<queue>[\w.:-]{1,100}): (?<call>[\w.<>]{1,200})\(/;
/** Frappe runs every job through this function (frappe/utils/background_jobs.py). */
const WRAPPER = 'frappe.utils.background_jobs.execute_job';
const WRAPPED_METHOD = /(?:\(|, )method=(?:u?'|<function )(?<name>[\w.]{1,200})/;
const QUEUE = /(?:^|\s)(?:Worker \S{1,100}: )?(?<queue>[\w.:-]{1,100}): /;
const WORKER_NAME = /(?:^|\s)Worker (?<name>\S{1,100}): /;
const UUID = String.raw`[\da-f]{8}(?:-?[\da-f]{4}){3}-?[\da-f]{12}`;
const IS_UUID = new RegExp(`^${UUID}$`);
/** With `--disable-job-desc-logging`. */
const BARE_START = new RegExp(String.raw`(?:^|\s)[\w.-]{1,100}: (?<id>${UUID})$`);

const MAX_LENGTH = 500;

type Worker = {
  /** The job that it runs, and the queue that its start names. */
  running?: { readonly id: string; readonly queue: string | undefined; readonly isTentative: boolean };
  /** That job started before the previous one ended, so several workers may write here. */
  isShared?: boolean;
  /** The job whose traceback may follow. */
  failedId?: string;
  /** The exception's own line is still to come. */
  isInTraceback?: boolean;
};

/** A whole traceback is one message in a JSON log. */
const findException = (message: string): string | undefined =>
  message.includes('\n')
    ? message.split('\n').findLast((line) => EXCEPTION.test(line.slice(0, MAX_LENGTH)))
    : undefined;

function parseFailure(head: string, message: string, { running, failedId, isShared }: Worker): JobEvent | undefined {
  const raisedId = RAISED.exec(head)?.groups?.id;
  if (raisedId !== undefined) return { type: 'failed', jobId: raisedId, error: findException(message) };
  const final = (OUT_OF_RETRIES.exec(head) ?? ABANDONED.exec(head))?.groups;
  if (final !== undefined) return { type: 'failed', jobId: final.id, error: final.error, nextRetry: 'ruledOut' };
  const retriedId = RETRY.exec(head)?.groups?.id;
  if (retriedId !== undefined)
    return { type: retriedId === running?.id ? 'failed' : 'details', jobId: retriedId, nextRetry: 'announced' };
  const killed = KILLED.exec(head) ?? MOVED.exec(head);
  if (killed !== null) {
    const { id, killedId, stoppedId, reason } = killed.groups ?? {};
    const jobId = id ?? killedId ?? stoppedId ?? running?.id ?? failedId;
    const error = reason ?? (killedId ? 'Work horse killed' : /stopped by user/.exec(head)?.[0]);
    return jobId === undefined ? undefined : { type: 'failed', jobId, error, mayRepeat: true };
  }
  // Early 1.x logs only the traceback. So may a job that handles an exception, and then ends well.
  if (running === undefined || isShared || failedId !== undefined || !TRACEBACK.test(head)) return undefined;
  return { type: 'failed', jobId: running.id, error: findException(message), isTentative: true };
}

function createParser(): LineParser {
  const workers = new Map<string | undefined, Worker>();
  const queues = new Set<string>();

  function parseStart(message: string, head: string, tail: string, worker: Worker): JobEvent | undefined {
    const id = (START_ID.exec(tail) ?? BARE_START.exec(tail))?.groups?.id;
    if (id === undefined || !head.includes(': ')) return undefined;
    const { queue, call } = START_CALL.exec(head)?.groups ?? {};
    const jobType = (call === WRAPPER && WRAPPED_METHOD.exec(message)?.groups?.name) || call;
    const { running } = worker;
    // The application may log its job's id too.
    if (running?.id === id && (queue === undefined || queue !== running.queue)) return undefined;
    const isIdle = running === undefined || running.isTentative;
    const isCertain =
      queue === undefined
        ? isIdle && IS_UUID.test(id) && queues.has(QUEUE.exec(head)?.groups?.queue ?? '')
        : IS_UUID.test(id)
          ? isIdle || queues.has(queue)
          : queues.has(queue) && /\d/.test(id);
    if (isCertain && queue !== undefined) queues.add(queue);
    if (isCertain || isIdle) {
      worker.running = { id, queue, isTentative: !isCertain };
      worker.isShared = !isIdle && running.id !== id;
      worker.failedId = undefined;
    }
    return {
      type: 'started',
      jobId: id,
      jobType,
      worker: WORKER_NAME.exec(head)?.groups?.name,
      isTentative: !isCertain,
    };
  }

  return ({ message, source }) => {
    const worker = workers.get(source) ?? {};
    workers.set(source, worker);
    const head = message.slice(0, MAX_LENGTH);
    const tail = message.slice(-MAX_LENGTH);
    const { id, queue } = (tail.includes(': Job OK (') && DONE.exec(tail)?.groups) || {};
    const doneId = id ?? (OLD_DONE.test(head) ? worker.running?.id : undefined);
    if (queue !== undefined) queues.add(queue);
    worker.isInTraceback ||= TRACEBACK.test(head);
    const end: JobEvent | undefined =
      doneId === undefined ? parseFailure(head, message, worker) : { type: 'done', jobId: doneId };
    if (end !== undefined) {
      if (worker.running?.id === end.jobId) worker.running = undefined;
      worker.failedId = end.type === 'done' ? undefined : end.jobId;
      return end;
    }
    const repeatedId = REPEATS.exec(head)?.groups?.id;
    if (repeatedId !== undefined) return { type: 'details', jobId: repeatedId, isLastAttempt: true };
    if (ROUTINE.test(head)) return 'ignored';
    if (worker.failedId !== undefined && worker.isInTraceback && EXCEPTION.test(head)) {
      worker.isInTraceback = false;
      return { type: 'details', jobId: worker.failedId, error: head };
    }
    return message.startsWith(' ') ? undefined : parseStart(message, head, tail, worker);
  };
}

/** An abandoned attempt died at some time before its line, and no later than the next start on its worker. */
function endAbandonedAttempts(attempts: readonly ParsedAttempt[]): readonly ParsedAttempt[] {
  return attempts.map((attempt, index) => {
    if (attempt.error !== 'AbandonedJobError' || attempt.startedMs === undefined) return attempt;
    const next = attempts[index + 1];
    const nextMs = next?.worker === attempt.worker ? next?.startedMs : undefined;
    return { ...attempt, endedMs: Math.min(attempt.endedMs!, nextMs ?? attempt.endedMs!), isTimeAssumed: true };
  });
}

export const rq: LogSystem = {
  name: 'RQ',
  jobLayout:
    /exception raised while executing|: Job OK \(|\bto FailedJobRegistry|\bWork.horse (?:was )?(?:killed|terminated)|has exceeded maximum retry attempts/,
  missingSettings: ['visibilityTimeout'],
  createParser,
  isSingleThreaded: true,
  adjust: endAbandonedAttempts,
};
