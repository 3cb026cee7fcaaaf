import { getText } from '../jsonFields.ts';
import { INTERRUPTED, type JobEvent, type LineParser, type LogLine, type LogSystem } from '../types.ts';
import { parseCause, parseEnqueuedMs, parseRetryWaitMs } from './activeJob.ts';
import { findDeadJobId, parseRetryState } from './sidekiqRetries.ts';

/*
 * Checked against Sidekiq 8.1.9 (db3a06ee).
 * Sources, in github.com/sidekiq/sidekiq: lib/sidekiq/job_logger.rb (start, done, fail) and lib/sidekiq/logger.rb (the
 * formatters since 6; lib/sidekiq/logging.rb before), and ERROR_HANDLER in lib/sidekiq/config.rb of 7 and 8.
 * Old versions of its ExceptionHandler write three warnings: the job, the message without its class, and the backtrace.
 */

type Entry = {
  readonly text: string;
  readonly pid: string | undefined;
  readonly tid: string | undefined;
  readonly jid: string | undefined;
  readonly jobType: string | undefined;
  readonly elapsed: string | undefined;
  readonly isWarning: boolean;
};

/** `pid=41 tid=g1` since 6, `41 TID-g1` before. On 32-bit Ruby, the id may be negative. */
const THREAD = /(?:\bpid=(?<pid>\d{1,10}) tid=|(?:\b(?<oldPid>\d{1,10}) )?\bTID-)(?<tid>-?\w{1,20})/;
const JID = /\b(?:jid=|JID-)([\w-]{1,100})/;
const JOB_CLASS = /\bclass=([\w:]{1,200})| ([A-Z][\w:]{0,200}) JID-/;
const OUTCOME = /^(?<verb>start|done|fail)(?:: (?<seconds>[\d.]+) sec)?$/;
/** `ArgumentError: message` up to 7, and Ruby's own `message (ArgumentError)` since. */
const CLASS_FIRST = /^[A-Z]\w*(?:::\w+)*: /;
const CLASS_LAST = / \((?<name>[A-Z]\w{0,100}(?:::\w{1,100}){0,9})\)$/;
/** The logged job, or the place in the code, before such a message. */
const BEFORE_MESSAGE = /^.*\}: |^\S+:\d+:in [`'][^']*': /;
/** The warnings before and after an error's message. */
const JOB_CONTEXT = /^\{.*\b(?:jid|context|class|retry|queue)\b|^Job raised exception/;
const BACKTRACE = /^\s*\S+:\d+:in /;
/** `hard_shutdown` in lib/sidekiq/manager.rb puts the running jobs back in the queue, and then makes them fail. */
const PUSHED_BACK = /^(?:Terminating \d+ busy|Pushed \d+ (?:jobs|messages) back to Redis)/;
/**
 * From then on, an iterable job requeues itself (lib/sidekiq/job/interrupt_handler.rb). It fails without an error or,
 * since 8.1.8, has no end before its process exits.
 */
const QUIET = /^Terminating quiet threads for /;
/** In a container, each new process has the same id. */
const BOOTED = /^Running in (?:j|truffle)?ruby /;
/** ActiveJob's `retry_on` and `discard_on` handle the error, so Sidekiq logs “done”. A retry gets a new `jid`. */
const ACTIVE_JOB =
  /\b(?<verb>Performing|Retrying|Stopped retrying|Discarded) (?<jobType>[A-Z][\w:]{0,200}) (?:\(Job ID: (?<id>[^\s)]{1,100})\) )?(?:from \w+\(|in \d|after \d|due to a )/;
/** Only a job's last line has the time elapsed. */
const JOB_LAYOUT =
  /\belapsed=[\d.]{1,20}(?: [A-Z]{4,5})?(?::(?: \w{1,20}(?:\W.{0,30})?)?)?$(?<=\b[jt]id=.*)|\belapsed=[\d.]{1,20}(?: \S{1,200}){0,9}: fail$|(?:\bfail|\bJID-.{1,100}: \w{1,20}): [\d.]{1,20} sec$|"msg": ?"fail"/;
const MAX_LENGTH = 4_000;
const MAX_OWN_START_DELAY_MS = 1_000;

function parseText(message: string): Entry | undefined {
  const head = message.slice(0, MAX_LENGTH);
  const thread = THREAD.exec(head);
  const colon = thread === null ? -1 : head.indexOf(': ', thread.index);
  if (thread === null || colon < 0) return undefined;
  const context = head.slice(0, colon);
  const { pid, oldPid, tid } = thread.groups ?? {};
  const [jid, elapsed] = [JID.exec(context)?.[1], /\belapsed=([\d.]+)/.exec(context)?.[1]];
  const [, jobClass, oldJobClass] = JOB_CLASS.exec(context) ?? [];
  return {
    text: head.slice(colon + 2),
    pid: pid ?? oldPid,
    tid,
    jid,
    jobType: jobClass ?? oldJobClass,
    elapsed,
    isWarning: /\bWARN\b/.test(context),
  };
}

function parseJson({ message, fields }: LogLine): Entry | undefined {
  const tid = getText(fields, 'tid');
  if (tid === undefined) return undefined;
  return {
    text: message.slice(0, MAX_LENGTH),
    pid: getText(fields, 'pid'),
    tid,
    jid: getText(fields?.ctx ?? fields, 'jid'),
    jobType: getText(fields?.ctx ?? fields, 'class'),
    elapsed: getText(fields?.ctx ?? fields, 'elapsed'),
    isWarning: getText(fields, 'lvl') === 'WARN',
  };
}

function parseError(text: string): string | undefined {
  const [first = ''] = text.split('\n', 1);
  const found = CLASS_LAST.exec(first);
  if (CLASS_FIRST.test(first)) return first;
  return found ? `${found.groups?.name}: ${first.slice(0, found.index).replace(BEFORE_MESSAGE, '')}` : undefined;
}

const isBareMessage = ({ text, isWarning }: Entry): boolean =>
  isWarning && text.trim() !== '' && !JOB_CONTEXT.test(text) && !BACKTRACE.test(text);

type Run = { readonly jobId: string; readonly atMs: number; readonly process: string; readonly thread?: string };

function createAttemptParser(): LineParser {
  /** Each thread's job. Version 3 may leave the id out of a job's last line (sidekiq/sidekiq#2109). */
  const running = new Map<string, Run>();
  /** The threads whose failure has no error yet, with the job. */
  const failed = new Map<string, string>();
  /** Those of them that have a bare message. It may be another warning, so an error with a class still replaces it. */
  const withBareMessage = new Set<string>();
  /** For each process, the thread that failed last: its further warnings are the backtrace. */
  const lastFailed = new Map<string, string>();
  const stopping = new Set<string>();
  const quietSinceMs = new Map<string, number>();
  const signalledMs = new Map<string, number>();

  /** Forgets a process's running jobs, and returns their threads. */
  function takeBusyThreads(process: string) {
    const runs = [...running].filter(([, run]) => run.process === process);
    for (const [key] of runs) running.delete(key);
    return runs.map(([, { thread }]) => thread);
  }

  return (line) => {
    const entry = parseText(line.message) ?? parseJson(line);
    if (entry === undefined) return undefined;
    const { text, pid: worker, tid: thread, jid, jobType, elapsed, isWarning } = entry;
    const process = `${line.source} ${worker}`;
    const key = `${process} ${thread}`;
    const { verb, seconds = elapsed } = OUTCOME.exec(text)?.groups ?? {};
    const { atMs = 0 } = line;
    if (text === 'Shutting down') signalledMs.set(process, atMs);
    if (QUIET.test(text) && !quietSinceMs.has(process)) quietSinceMs.set(process, atMs);
    if (BOOTED.test(text)) takeBusyThreads(process);
    if (text === 'Bye!' && quietSinceMs.has(process) && !stopping.has(process)) {
      const suspension = { threads: takeBusyThreads(process), quietMs: atMs - quietSinceMs.get(process)! };
      if (suspension.threads.length > 0) return { type: 'details', worker, suspension };
    }
    if (PUSHED_BACK.test(text)) {
      if (stopping.has(process)) return 'ignored';
      stopping.add(process);
      const graceMs = atMs - (signalledMs.get(process) ?? atMs);
      signalledMs.delete(process);
      return { type: 'details', worker, shutdown: graceMs > 0 ? { graceMs } : {} };
    }
    if (verb === 'start') for (const processes of [stopping, quietSinceMs]) processes.delete(process);
    const current = running.get(key);
    // A job may log “start” and “done” itself. Sidekiq's own end has the time elapsed.
    if (
      verb === 'start' &&
      current !== undefined &&
      current.jobId === jid &&
      Math.abs(atMs - current.atMs) < MAX_OWN_START_DELAY_MS
    )
      return undefined;
    const jobId = jid ?? (verb !== 'start' && seconds !== undefined ? current?.jobId : undefined);
    if (verb !== undefined && jobId !== undefined) {
      if (verb === 'start') running.set(key, { jobId, atMs, process, thread });
      else running.delete(key);
      if (verb === 'fail') failed.set(key, jobId);
      else failed.delete(key);
      withBareMessage.delete(key);
      const type: JobEvent['type'] = verb === 'start' ? 'started' : verb === 'done' ? 'done' : 'failed';
      if (seconds === undefined) return { type, jobId, jobType, worker, thread, isTentative: verb !== 'start' };
      const event = { type, jobId, jobType, worker, thread, durationMs: Number(seconds) * 1_000 };
      if (verb === 'fail' && stopping.has(process)) return { ...event, isRequeued: true, error: INTERRUPTED };
      return verb === 'fail' && quietSinceMs.has(process) ? { ...event, maySuspend: true } : event;
    }
    if (elapsed !== undefined && jid !== undefined && jid === current?.jobId && /^\w+$/.test(text)) return 'unread';
    const failedJob = failed.get(key);
    const error = failedJob === undefined ? undefined : parseError(text);
    if (error !== undefined) {
      failed.delete(key);
      lastFailed.set(process, key);
      return { type: 'details', jobId: failedJob, worker, thread, error };
    }
    // The message follows the job, so any warning before the job was about something else.
    if (JOB_CONTEXT.test(text)) withBareMessage.delete(key);
    if (failedJob !== undefined && !withBareMessage.has(key) && isBareMessage(entry)) {
      withBareMessage.add(key);
      return { type: 'details', jobId: failedJob, worker, thread, error: text };
    }
    const isAboutFailure = failedJob !== undefined || (isWarning && lastFailed.get(process) === key);
    return isAboutFailure ? 'ignored' : undefined;
  };
}

function createActiveJobParser(): (entry: Pick<Entry, 'text' | 'pid' | 'tid' | 'jid'>) => JobEvent | undefined {
  /** Both ids of the job that each thread runs. */
  const running = new Map<string, { readonly jid: string; readonly id: string | undefined }>();
  /** By ActiveJob's id, the first `jid` of each job that was retried. */
  const originalIds = new Map<string | undefined, string>();

  return ({ text, pid: worker, tid: thread, jid }) => {
    const found = ACTIVE_JOB.exec(text);
    if (found === null || jid === undefined) return undefined;
    const { verb, id } = found.groups ?? {};
    const details = { type: 'details', jobId: jid, worker, thread } as const;
    const key = `${worker} ${thread}`;
    const outer = running.get(key)?.jid === jid ? running.get(key) : undefined;
    if (verb === 'Performing') {
      // A job that is performed inside another has the same `jid`.
      running.set(key, outer ?? { jid, id });
      if (originalIds.has(id)) return { ...details, originalId: originalIds.get(id) };
      const arrivedMs = outer ? undefined : parseEnqueuedMs(text.slice(found.index + found[0].length));
      return arrivedMs === undefined ? undefined : { ...details, arrivedMs };
    }
    const ownId = outer?.id ?? id;
    if (id !== undefined && id !== ownId) return undefined;
    if (verb === 'Retrying' && ownId !== undefined && !originalIds.has(ownId)) originalIds.set(ownId, jid);
    const nextRetry = verb === 'Retrying' ? 'announced' : 'ruledOut';
    const disposal = verb === 'Discarded' ? 'discarded' : undefined;
    return {
      ...details,
      isFailure: true,
      error: parseCause(text),
      nextRetry,
      disposal,
      retryWaitMs: parseRetryWaitMs(text),
    };
  };
}

/** Adds what the lines around a failure say about its retry. */
function createParser(): LineParser {
  const parseAttempt = createAttemptParser();
  const parseActiveJob = createActiveJobParser();
  /** Each thread's failed job, until the thread starts another. */
  const failed = new Map<string, string | undefined>();
  /** A job may be moved to the dead set before its failure is logged. */
  const deadIds = new Set<string | undefined>();
  /** Each thread's running job, with what Rails' own logger has said about it. */
  const running = new Map<string, { readonly start: JobEvent; details?: JobEvent }>();

  /** Rails' logger names no `jid`, and may use another time zone. Only one running job of the class can be meant. */
  function addRailsLine({ message }: LogLine): 'echo' | 'unread' | undefined {
    const { verb, jobType } = ACTIVE_JOB.exec(message.slice(0, MAX_LENGTH))?.groups ?? {};
    const [job, ...others] = jobType ? [...running.values()].filter(({ start }) => start.jobType === jobType) : [];
    if (job === undefined || others.length > 0)
      return verb === 'Discarded' || verb === 'Stopped retrying' ? 'unread' : undefined;
    const { jobId: jid, worker: pid, thread: tid } = job.start;
    const details = parseActiveJob({ text: message, pid, tid, jid });
    job.details = details ? { ...job.details, ...details } : job.details;
    return details?.isFailure ? 'echo' : undefined;
  }

  return (line) => {
    const parsed = parseAttempt(line);
    const event = typeof parsed === 'object' ? parsed : undefined;
    if (event !== undefined && event.type !== 'details') {
      const key = `${line.source} ${event.worker} ${event.thread}`;
      if (event.type === 'failed') failed.set(key, event.jobId);
      else failed.delete(key);
      if (event.type === 'started') {
        deadIds.delete(event.jobId);
        running.set(key, { start: event });
      }
      if (event.type === 'started' || event.isTentative) return event;
      const { details } = running.get(key) ?? {};
      running.delete(key);
      return details ? { ...details, ...event, ...(details.isFailure && { type: 'failed' }) } : event;
    }
    const entry = parseText(line.message) ?? parseJson(line);
    if (entry === undefined) return addRailsLine(line);
    if (event?.suspension) return event;
    const activeJobEvent = parseActiveJob(entry);
    if (activeJobEvent !== undefined) return activeJobEvent;
    const { text, pid: worker, tid: thread } = entry;
    const deadId = findDeadJobId(text);
    if (deadId !== undefined) deadIds.add(deadId);
    const jobId = deadId ?? failed.get(`${line.source} ${worker} ${thread}`);
    if (jobId === undefined) return parsed;
    const state = deadId === undefined ? parseRetryState(line) : {};
    if (state === undefined) return parsed;
    const dead = deadIds.has(jobId) && ({ nextRetry: 'ruledOut', disposal: 'kept' } as const);
    return { ...event, type: 'details', jobId, worker, thread, ...state, ...dead };
  };
}

export const sidekiq: LogSystem = {
  name: 'Sidekiq',
  jobLayout: JOB_LAYOUT,
  missingSettings: ['visibilityTimeout', 'timeLimit'],
  createParser,
};
