import { countLeading } from '../collections/lists.ts';
import type { ErrorLines, LogEntry } from '../formats/logEntry.ts';
import type { ParsedAttempt } from '../formats/parsedAttempt.ts';
import { describeEntry } from '../formats/text/errorLines.ts';
import { parseRetryState } from '../formats/text/systems/sidekiqRetries.ts';
import { parseDisposalLine } from '../values/disposal.ts';
import { toMessage } from '../values/errorMessages.ts';
import { hasFailed, type TrackedJob } from './jobFates.ts';
import { type JobIndex, SAME_FAILURE_MS } from './jobIndex.ts';

/* Gives each error line its place: it explains a failed attempt, it is a job that never started, or it stands alone. */

/** A failed attempt, an attempt without an end, or an error that ended no attempt. */
export type Occurrence = {
  readonly message: string | undefined;
  readonly line: number | undefined;
  readonly atMs: number | undefined;
  /** For an error that ended no attempt, the job that it names or that its thread was running. */
  readonly job: TrackedJob | undefined;
  readonly attempt?: ParsedAttempt;
  /** The job returned it. */
  readonly isResult?: boolean | undefined;
};

const LONG_ID = String.raw`[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|[\da-f]{16,40}`;
/** A short id counts only after a label, because it could be any number in a message. */
const ANY_ID = new RegExp(
  String.raw`${LONG_ID}|(?<=\b(?:jid|(?:job|task)(?:[_ ]?id)?)["=:#\- ]{1,3})[\w-]{1,100}`,
  'gi',
);

const toFieldPattern = (keys: string, value = String.raw`[\w.:\\-]*\w`) =>
  new RegExp(String.raw`['"](?:${keys})\\?['"] ?(?::|=>) ?u?\\?['"](${value})`);

/** A worker that can't run a job logs its payload, or `name[id]` as Celery does. The likelier pattern comes first. */
const PAYLOAD_ID = [
  toFieldPattern('jid|task_id'),
  toFieldPattern('id|uuid|job_id', LONG_ID),
  /task:? [\w.]+\[([\w-]{8,})\]/,
];
const PAYLOAD_CLASS = [
  toFieldPattern('wrapped|displayName'),
  toFieldPattern('task|class|job_class'),
  /task:? ([\w.]+)\[/,
];
/** A worker has no code for a job. Some versions of Celery don't log its id, and MassTransit doesn't log its class. */
const UNKNOWN_JOB = /Received unregistered task of type u?'?(?<name>[\w.]*\w)|\bSKIP \w+:\/\/\S+ (?<id>[\w-]+)/;

const findFirst = (patterns: readonly RegExp[], text: string) =>
  patterns.map((pattern) => pattern.exec(text)?.[1]).find(Boolean);

function findNamedJob({ jobId, text, atMs }: Pick<LogEntry, 'jobId' | 'text' | 'atMs'>, index: JobIndex) {
  for (const id of [jobId, findFirst(PAYLOAD_ID, text), ...(text.match(ANY_ID) ?? [])]) {
    const job = index.findById(id, atMs);
    if (job !== undefined) return job;
  }
  return undefined;
}

const countBegunBy = ({ attempts }: TrackedJob, atMs = Number.POSITIVE_INFINITY): number =>
  countLeading(attempts, ({ startedMs, endedMs, arrivedMs }) => (startedMs ?? endedMs ?? arrivedMs)! <= atMs);

/** The attempt at that time, and those on either side, since a line's time may be rounded. A job may have thousands. */
function listAttemptsAround(job: TrackedJob | undefined, { atMs }: LogEntry): readonly ParsedAttempt[] {
  const count = job ? countBegunBy(job, atMs) : 0;
  return job?.attempts.slice(Math.max(0, count - 2), count + 1) ?? [];
}

const isNear = ({ endedMs }: ParsedAttempt, { atMs }: LogEntry): boolean =>
  endedMs !== undefined && atMs !== undefined && Math.abs(endedMs - atMs) <= SAME_FAILURE_MS;

/** The failure that the entry only repeats or explains. Another message at that moment is an error of its own. */
function findExplained(entry: LogEntry, job: TrackedJob | undefined): ParsedAttempt | undefined {
  const failure = listAttemptsAround(job, entry).findLast((attempt) => hasFailed(attempt) && isNear(attempt, entry));
  if (failure === undefined || failure.error === undefined || entry.isKnown || entry.headline === '') return failure;
  return entry.text.includes(failure.error.replace(/^[\w.:]+: /, '')) ? failure : undefined;
}

/** Adds a failed attempt without a start, if the entry says that the worker couldn't run a job. */
function addRejection(entry: LogEntry, named: TrackedJob | undefined, index: JobIndex): boolean {
  const { text, line, atMs } = entry;
  const unknown = UNKNOWN_JOB.exec(text)?.groups;
  const id = unknown?.id ?? findFirst(PAYLOAD_ID, text);
  const jobClass = unknown?.name ?? findFirst(PAYLOAD_CLASS, text);
  // If the log knows its jobs by another kind of id, this may be any of them.
  const hasPayload = id !== undefined && jobClass !== undefined && index.usesIdsLike(id);
  const job = named?.id === id ? named : undefined;
  // The job was running or just done, so the error is its own.
  const isBusy = listAttemptsAround(job, entry).some(
    ({ startedMs, endedMs = Infinity }) => startedMs! <= atMs! && atMs! <= endedMs + SAME_FAILURE_MS,
  );
  const disposal = parseDisposalLine(text);
  const isWaiting = job?.attempts.every(({ startedMs, endedMs }) => (startedMs ?? endedMs) === undefined);
  // Celery's “received” is the only sign that a job runs, so such a job may be running too.
  if (unknown === undefined && (!hasPayload || isBusy || (isWaiting && disposal === undefined))) return false;

  const rejected = job ?? index.add(id ?? `line ${line}`, jobClass ?? null);
  const attempt: ParsedAttempt = {
    job: rejected.id,
    end: 'failed',
    endedMs: atMs,
    endLine: line,
    error: describeEntry(entry),
    ...parseRetryState({ number: line, message: text }),
  };
  rejected.attempts.splice(countBegunBy(rejected, atMs), 0, attempt);
  if (rejected.attempts.at(-1) === attempt) rejected.disposal = disposal;
  return true;
}

function addDisposals({ notices }: ErrorLines, index: JobIndex): void {
  for (const notice of notices) {
    const job = findNamedJob(notice, index);
    // A person may have retried the job since.
    const hasRunSince = job?.attempts.some(({ startedMs }) => startedMs! > notice.atMs! + SAME_FAILURE_MS);
    const isStopped = notice.jobId !== undefined || job?.attempts.some(hasFailed);
    if (job !== undefined && isStopped && !hasRunSince) job.disposal = notice.disposal;
  }
}

/** A traceback may have the only text, or a better one than an error's bare name. */
function getFailureMessage({ error, endLine }: ParsedAttempt, entry: LogEntry | undefined): string | undefined {
  const isBare = error === undefined || !error.includes(' ');
  if (isBare && entry?.exception !== undefined) return toMessage(entry.exception);
  const isOwnLine = entry === undefined || entry.line === endLine;
  return toMessage(error) ?? (isOwnLine ? undefined : describeEntry(entry));
}

/** `index` must track every job that has a failed attempt. It gains the jobs that only an error line names. */
export function attachErrors(errorLines: ErrorLines | undefined, index: JobIndex) {
  const failuresByLine = new Map<number | undefined, ParsedAttempt>();
  for (const { attempts } of index.tracked.values())
    for (const failure of attempts.filter(hasFailed))
      failuresByLine.set(failure.endLine, failure).set(failure.errorLine, failure);
  function findByLine({ line, lastLine }: LogEntry): ParsedAttempt | undefined {
    for (let at = Math.min(line, lastLine); at <= Math.max(line, lastLine); at++)
      if (failuresByLine.has(at)) return failuresByLine.get(at);
    return undefined;
  }

  const explanations = new Map<ParsedAttempt, LogEntry>();
  const others: Occurrence[] = [];
  for (const entry of errorLines?.entries.toSorted((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0)) ?? []) {
    const { line, isResult } = entry;
    // A line without a time has that of the line before it, which may be much earlier.
    const atMs = entry.timeCount > 0 ? entry.atMs : undefined;
    if (isResult) {
      others.push({ message: describeEntry(entry), line, atMs, job: index.findById(entry.jobId, atMs), isResult });
      continue;
    }
    let failure = findByLine(entry);
    const named = failure ? undefined : findNamedJob(entry, index);
    failure ??= findExplained(entry, named);
    if (failure === undefined && addRejection(entry, named, index)) continue;
    const job = failure ? undefined : (named ?? index.findById(entry.enclosingJobId, entry.atMs));
    failure ??= findExplained(entry, job);
    // The worker's own notice at this level is an error only as the end of a failed attempt.
    if (failure === undefined && entry.isKnown && entry.level === 'info') continue;
    if (failure === undefined) others.push({ message: describeEntry(entry), line, atMs, job });
    else if (getFailureMessage(failure, explanations.get(failure)) === failure.error) explanations.set(failure, entry);
  }
  if (errorLines !== undefined) addDisposals(errorLines, index);

  const failures = [...index.tracked.values()].flatMap((job) =>
    job.attempts.filter(hasFailed).map((attempt): Occurrence => {
      const message = getFailureMessage(attempt, explanations.get(attempt));
      return {
        message,
        line: attempt.endLine ?? attempt.errorLine ?? attempt.line,
        atMs: attempt.endedMs,
        job,
        attempt,
      };
    }),
  );
  return { failures, others };
}
