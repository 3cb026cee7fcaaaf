import { suggestsRedelivery } from '../../jobs/reusedIds.ts';
import { toMessage } from '../../values/errorMessages.ts';
import { findOverlappingStarts, type RunBoundary, SAME_END_MS } from '../overlappingStarts.ts';
import type { ParsedAttempt } from '../parsedAttempt.ts';
import { NOT_ABOUT_A_JOB } from './events.ts';
import type { LineCounter } from './lineCounter.ts';
import { identifyLostJobs } from './lostJobs.ts';
import { findSilentFailures } from './silentFailures.ts';
import { INTERRUPTED, type JobEvent, RELEASED, reportsFailure, type TimedEvent } from './types.ts';

type Attempt = { -readonly [Key in keyof ParsedAttempt]: ParsedAttempt[Key] } & {
  /** Dropped once it is no longer needed, to free its memory. */
  start: TimedEvent | undefined;
  readonly hasStart: boolean;
  isTentativeEnd?: boolean;
  /** Its start was the application's line. */
  isForeign?: boolean;
  isFailure?: boolean;
  /** The duration that the log states, if its times are too coarse to show it. */
  statedMs?: number;
  /** The rank of its start among the events, if its time is rounded. */
  startRank?: number;
  /** It began in the middle of another run of its job. */
  isOverlapping?: boolean;
  /** When its process put its job back in the queue. */
  shutdownMs?: number;
  /** When its job started again, although it had no end. */
  supersededMs?: number;
  maySuspend?: boolean;
  originalId?: string;
};

/** The attempts that share an id, or a worker and a job type if they have none. */
type Track = {
  /** Oldest first. */
  open: Attempt[];
  lastEnded?: Attempt;
  arrivedMs?: number;
  requeuedMs?: number;
  /** The time of the latest event: a lower bound for a start that isn't logged. */
  seenMs?: number;
  hasAttempts?: boolean;
  /** Its first arrival, until it has an attempt. */
  arrival?: TimedEvent | undefined;
  /** The number of arrivals that no end has answered yet. */
  unanswered?: number;
};

/** Beyond this many open attempts on one track, the oldest has lost its end. */
const MAX_OPEN = 200;
/** Times and durations may both be cut to whole seconds. */
const DURATION_SLACK_MS = 2_000;

const getProcess = ({ source, event: { worker } }: TimedEvent): string | undefined =>
  source === undefined || worker === undefined ? (source ?? worker) : `${source} ${worker}`;

const getThreadKey = (timed: TimedEvent): string => `${getProcess(timed)}\0${timed.event.thread}`;

const getOrderKey = (timed: TimedEvent): string => `${getThreadKey(timed)}\0${timed.event.jobType}`;

/** Whether it is a start or an end that only its order can pair. */
export const lacksId = ({ event: { type, attemptId, jobId, isLostJob } }: TimedEvent): boolean =>
  (attemptId ?? jobId) === undefined && type !== 'details' && type !== 'arrived' && !isLostJob;

/** Yields the items in order and removes them, so that each can be freed once it is used. */
function* drain<Item>(items: Item[]): Generator<Item> {
  items.reverse();
  for (let item = items.pop(); item !== undefined; item = items.pop()) yield item;
}

/** Pairs starts with ends: by the attempt's id, else by the job's, else by order on each worker. */
class Pairing {
  private readonly attempts: Attempt[] = [];
  private readonly byJob = new Map<string, Track>();
  private readonly byAttempt = new Map<string, Track>();
  private readonly byOrder = new Map<string, Track>();
  private readonly latestByThread = new Map<string, Attempt>();

  /** The lines that report a failure or a disposal, but found no attempt. */
  private readonly strayFailures: TimedEvent[] = [];

  private eventCount = 0;

  constructor(
    private readonly counter: LineCounter,
    private readonly overlappingStarts: ReadonlySet<TimedEvent>,
    private readonly runningCounts: ReadonlyMap<TimedEvent, number>,
  ) {}

  add(timed: TimedEvent): void {
    const { type } = timed.event;
    this.eventCount++;
    if (timed.event.shutdown) this.shutDown(timed);
    else if (timed.event.suspension) this.suspend(timed, timed.event.suspension);
    else if (type === 'details') this.addDetails(timed);
    else if (type === 'arrived') this.arrive(timed);
    else if (type === 'started') this.start(timed);
    else this.end(timed, type);
  }

  finish(): readonly ParsedAttempt[] {
    const parsed: ParsedAttempt[] = [];
    for (const { attempt, endedMs } of findSilentFailures(this.attempts))
      Object.assign(attempt, {
        endedMs,
        end: 'failed',
        isEndAssumed: true,
        error: 'No end logged (taken as a failure)',
      });
    const waiting: ParsedAttempt[] = [];
    for (const [job, { hasAttempts, arrivedMs, arrival }] of this.byJob) {
      if (hasAttempts || arrival === undefined) continue;
      const { jobType, isDelivery: isDelivered } = arrival.event;
      waiting.push({ job, jobType, arrivedMs, isDelivered, line: arrival.line });
    }
    for (const { event, line } of this.strayFailures) {
      const track = this.byJob.get(event.jobId ?? '');
      if (!track?.hasAttempts && !track?.arrival) this.counter.doubt(line);
    }
    // A start that may be the application's is the worker's if the same job ended at another time.
    const endedTypes = new Map<string, string | undefined>();
    for (const { start, job, end } of this.attempts)
      if (start?.event.isTentative && end === undefined) endedTypes.set(job, this.byJob.get(job)?.lastEnded?.jobType);
    this.byJob.clear();
    this.byAttempt.clear();
    for (const attempt of drain(this.attempts)) {
      const isResumable = attempt.maySuspend && (attempt.error ?? attempt.nextRetry) === undefined;
      // A process may exit before its interrupted jobs log their failure.
      if (attempt.shutdownMs !== undefined && attempt.end === undefined)
        Object.assign(attempt, { endedMs: attempt.shutdownMs, end: 'failed', isRequeued: true, error: INTERRUPTED });
      if (isResumable) Object.assign(attempt, { isRequeued: true, error: INTERRUPTED });
      const {
        start,
        job,
        originalId,
        jobType,
        graceMs,
        isEndAssumed,
        arrivedMs,
        requeuedMs,
        notBeforeMs,
        worker,
        process,
        attemptNumber,
        isRequeued,
        isLastAttempt,
        nextRetry,
        span,
        line,
        endLine,
        errorLine,
      } = attempt;
      const { startedMs, endedMs, isRounded, startSlackMs } = getTimes(attempt);
      const end = attempt.isFailure ? 'failed' : attempt.end;
      const error = end === 'done' ? undefined : attempt.error;
      const isKnownJob = !attempt.isForeign && jobType !== undefined && endedTypes.get(job) === jobType;
      if (start?.event.isTentative && end === undefined && !isKnownJob) this.counter.skip(start.line, NOT_ABOUT_A_JOB);
      else
        parsed.push({
          job,
          arrivedMs,
          requeuedMs,
          startedMs,
          endedMs,
          notBeforeMs,
          isRounded,
          span,
          startSlackMs,
          isRequeued,
          isLastAttempt,
          nextRetry,
          worker,
          process,
          attemptNumber,
          end,
          error,
          jobType,
          // The report only points to attempts that had trouble.
          ...(end !== 'done' && { line, endLine, errorLine }),
          ...(graceMs !== undefined && { graceMs }),
          ...(attempt.retryInMs !== undefined && { retryInMs: attempt.retryInMs }),
          ...(attempt.retryWaitMs !== undefined && { retryWaitMs: attempt.retryWaitMs }),
          ...(isEndAssumed && { isEndAssumed }),
          ...(attempt.isTimeAssumed && { isTimeAssumed: true }),
          ...(isResumable && { isResumable }),
          ...(attempt.totalMs !== undefined && { totalMs: attempt.totalMs }),
          ...(originalId !== undefined && { job: originalId, loggedId: job }),
        });
    }
    return parsed.concat(waiting);
  }

  private getTrack(timed: TimedEvent): Track {
    const { attemptId, jobId } = timed.event;
    const known = attemptId === undefined ? undefined : this.byAttempt.get(attemptId);
    if (known !== undefined) return known;
    const [tracks, key] =
      attemptId !== undefined
        ? [this.byAttempt, attemptId]
        : jobId !== undefined
          ? [this.byJob, jobId]
          : [this.byOrder, getOrderKey(timed)];
    const track = tracks.get(key) ?? { open: [] };
    tracks.set(key, track);
    return track;
  }

  private shutDown(timed: TimedEvent): void {
    const process = getProcess(timed);
    for (const attempt of this.latestByThread.values()) {
      const isOpen = this.byJob.get(attempt.job)?.open.includes(attempt);
      if (attempt.process !== process || !isOpen || attempt.shutdownMs !== undefined) continue;
      attempt.shutdownMs = timed.atMs;
      attempt.graceMs = timed.event.shutdown?.graceMs;
    }
  }

  private suspend(timed: TimedEvent, { threads, quietMs }: NonNullable<JobEvent['suspension']>): void {
    for (const thread of threads) {
      const attempt = this.latestByThread.get(getThreadKey({ ...timed, event: { ...timed.event, thread } }));
      const shutdownMs = attempt?.supersededMs ?? timed.atMs;
      if (attempt === undefined || attempt.end !== undefined || shutdownMs < timed.atMs - quietMs) continue;
      Object.assign(attempt, { shutdownMs, maySuspend: true, isTimeAssumed: true });
    }
  }

  private arrive(timed: TimedEvent): void {
    const {
      event: { jobId, arrivedMs, isDelivery },
      atMs,
      line,
    } = timed;
    if (jobId === undefined) {
      this.counter.skip(line, 'name no job');
      return;
    }
    const before = this.byJob.get(jobId);
    const doneMs = before?.lastEnded?.end === 'done' ? before.lastEnded.endedMs : undefined;
    const isRedelivery = isDelivery && doneMs !== undefined && suggestsRedelivery(jobId, atMs - doneMs);
    if (before && isRedelivery) {
      before.seenMs = atMs;
      return;
    }
    // An id may be reused for a new job once the old one is done.
    const track: Track = before === undefined || before.lastEnded?.end === 'done' ? { open: [] } : before;
    track.arrivedMs ??= arrivedMs ?? atMs;
    if (track.hasAttempts) track.requeuedMs = arrivedMs ?? atMs;
    else track.arrival ??= timed;
    // A retry may arrive before its failure is logged, and then says nothing about when that attempt began.
    if (!track.unanswered) track.seenMs = Math.max(atMs, track.seenMs ?? atMs);
    track.unanswered = (track.unanswered ?? 0) + 1;
    this.byJob.set(jobId, track);
  }

  private start(timed: TimedEvent): void {
    const track = this.getTrack(timed);
    const { attemptId, jobId, isTentative, mayFailSilently } = timed.event;
    const before = track.open.at(-1)?.start;
    // Of two lines that seem to start a job, one may be the application's.
    if (before !== undefined && isTentative && !before.event.isTentative) {
      this.counter.skip(timed.line, NOT_ABOUT_A_JOB);
      return;
    }
    if (before?.event.isTentative && !isTentative) track.open.pop()!.isForeign = true;
    if (timed.event.followsRelease && track.lastEnded !== undefined)
      Object.assign(track.lastEnded, { end: 'failed', error: RELEASED, nextRetry: 'announced' });
    // A job that starts again has lost its earlier attempt, unless that one's end follows, as it may in the same instant.
    const seemsLost =
      (attemptId ?? jobId) !== undefined &&
      (mayFailSilently || (track.open[0]?.startedMs ?? timed.atMs) < timed.atMs - SAME_END_MS);
    const isOverlapping = seemsLost && this.overlappingStarts.has(timed);
    if ((seemsLost && !isOverlapping) || track.open.length >= MAX_OPEN) {
      const lost = track.open.shift();
      if (lost !== undefined) lost.supersededMs = timed.atMs;
    }
    if (track.lastEnded !== undefined) track.requeuedMs = timed.event.arrivedMs ?? track.requeuedMs;
    const attempt = this.createAttempt(timed, track, timed);
    if (timed.isRounded) attempt.startRank = this.eventCount;
    if (isOverlapping) attempt.isOverlapping = true;
    track.open.push(attempt);
    track.seenMs = timed.atMs;
    this.update(attempt, timed);
  }

  private end(timed: TimedEvent, end: 'done' | 'failed'): void {
    const { event, atMs } = timed;
    const track = this.getTrack(timed);
    const open = takeOpenAttempt(track, timed, this.runningCounts.get(timed) ?? 1);
    const repeated = open === undefined && isSameEnd(track, timed) ? track.lastEnded : undefined;
    const attempt = open ?? repeated ?? this.createAttempt(timed, track, undefined);
    if (repeated === undefined || repeated.isTentativeEnd) {
      attempt.endedMs = atMs;
      attempt.end = end;
      attempt.isTentativeEnd = event.isTentative;
      if (attempt.startRank !== undefined) attempt.span ??= { from: attempt.startRank, to: this.eventCount };
    } else if (end === 'failed') attempt.end = end;
    if (end === 'failed') attempt.endLine ??= timed.line;
    attempt.isRequeued ||= event.isRequeued;
    if (event.maySuspend) attempt.maySuspend = true;
    for (const entry of timed.entries ?? []) entry.enclosingJobId = attempt.job;
    track.lastEnded = attempt;
    track.seenMs = atMs + (event.retryInMs ?? 0);
    if (track.unanswered && repeated === undefined) track.unanswered--;
    this.update(attempt, timed);
    if (!attempt.start?.event.mayFailSilently) attempt.start = undefined;
    // An emptied array keeps its capacity.
    if (track.open.length === 0) track.open = [];
  }

  private addDetails(timed: TimedEvent): void {
    const { error, isFailure } = timed.event;
    const attempt = this.findDetailed(timed);
    if (attempt === undefined) {
      if (isFailure) this.end(timed, 'failed');
      else if (error === undefined) this.counter.skip(timed.line, 'are about an attempt that is not in the file');
      if (!isFailure && reportsFailure(timed.event)) this.strayFailures.push(timed);
      return;
    }
    attempt.isFailure ||= isFailure;
    if (error !== undefined) {
      // A later line knows the error better: the last of a stack trace names the exception that ended the job.
      attempt.error = undefined;
      if (attempt.end === 'done') attempt.end = 'failed';
    }
    this.update(attempt, timed);
  }

  private findDetailed(timed: TimedEvent): Attempt | undefined {
    const { attemptId, jobId, jobType, error } = timed.event;
    if ((attemptId ?? jobId ?? jobType) === undefined) return this.latestByThread.get(getThreadKey(timed));
    const { open, lastEnded } = this.getTrack(timed);
    // The retry may have started before the error of the failure is written.
    const isUnexplained = lastEnded?.end === 'failed' && timed.atMs - (lastEnded.endedMs ?? 0) <= SAME_END_MS;
    return error !== undefined && isUnexplained ? lastEnded : (open.at(-1) ?? lastEnded);
  }

  private createAttempt(timed: TimedEvent, track: Track, start: TimedEvent | undefined): Attempt {
    const { jobId, attemptId, jobType = 'job', thread } = timed.event;
    const process = getProcess(timed);
    const attempt: Attempt = {
      job: jobId ?? attemptId ?? `${jobType} ${this.attempts.length + 1}`,
      start,
      hasStart: start !== undefined,
      line: timed.line,
      jobType: track.arrival?.event.jobType,
      startedMs: start?.atMs,
      notBeforeMs: track.seenMs === undefined ? undefined : Math.min(track.seenMs, timed.atMs),
      arrivedMs: track.arrivedMs,
      requeuedMs: track.requeuedMs,
      worker: thread === undefined || process === undefined ? (thread ?? process) : `${process} ${thread}`,
      process: thread === undefined ? undefined : (process ?? ''),
    };
    track.hasAttempts = true;
    track.arrival = undefined;
    this.attempts.push(attempt);
    return attempt;
  }

  /** Adds what an event knows to its attempt. */
  private update(attempt: Attempt, timed: TimedEvent): void {
    const { type, jobId, attemptId, arrivedMs, attemptNumber, durationMs, waitMs, error, worker } = timed.event;
    if (jobId !== undefined && (attemptId !== undefined || type === 'details')) {
      const job = this.byJob.get(jobId);
      attempt.job = jobId;
      attempt.arrivedMs ??= job?.arrivedMs;
      if (job !== undefined) job.hasAttempts = true;
    }
    if (timed.event.originalId !== undefined) attempt.originalId = timed.event.originalId;
    attempt.jobType ??= timed.event.jobType;
    attempt.arrivedMs ??= arrivedMs;
    attempt.attemptNumber ??= attemptNumber;
    if (timed.event.nextRetry !== undefined) attempt.nextRetry = timed.event.nextRetry;
    attempt.isLastAttempt ||= timed.event.isLastAttempt;
    if (timed.event.retryInMs !== undefined) attempt.retryInMs = timed.event.retryInMs;
    if (timed.event.retryWaitMs !== undefined) attempt.retryWaitMs = timed.event.retryWaitMs;
    attempt.error ??= toMessage(error);
    if (error !== undefined) attempt.errorLine = timed.line;
    if (worker !== undefined && attempt.start !== undefined && attempt.start.event.worker === undefined)
      attempt.worker = getProcess(timed);
    if (durationMs !== undefined && attempt.endedMs !== undefined) {
      const startedMs = attempt.endedMs - durationMs;
      if (type === 'details') attempt.totalMs = durationMs;
      // A failure's duration may be only its time limit.
      attempt.startedMs ??= type === 'failed' ? Math.max(startedMs, attempt.arrivedMs ?? startedMs) : startedMs;
      if (timed.isRounded && Math.abs(startedMs - attempt.startedMs) <= DURATION_SLACK_MS)
        attempt.statedMs = durationMs;
    }
    if (waitMs !== undefined && attempt.startedMs !== undefined) attempt.arrivedMs ??= attempt.startedMs - waitMs;
    this.latestByThread.set(getThreadKey(timed), attempt);
  }
}

/** A stated duration is more exact than times in whole seconds. */
function getTimes({ startedMs, endedMs, notBeforeMs, statedMs, hasStart }: Attempt) {
  if (statedMs === undefined || startedMs === undefined) return { startedMs, endedMs };
  const isEarly = !hasStart && notBeforeMs !== undefined && notBeforeMs > startedMs && notBeforeMs - startedMs <= 1_000;
  const fromMs = isEarly ? notBeforeMs : startedMs;
  const startSlackMs = hasStart && endedMs !== undefined ? endedMs + 1_000 - (fromMs + statedMs) : undefined;
  return { startedMs: fromMs, endedMs: fromMs + statedMs, isRounded: true, startSlackMs };
}

/**
 * For each end without an id, how many attempts of its class are known to be running, if more than one: the ends that
 * follow outnumber the starts by that many. Any older open attempt never ends.
 */
function countRunningAttempts(events: readonly TimedEvent[]): ReadonlyMap<TimedEvent, number> {
  const counts = new Map<TimedEvent, number>();
  const surplusByKey = new Map<string, number>();
  for (const timed of events.filter(lacksId).reverse()) {
    const isStart = timed.event.type === 'started';
    const surplus = Math.max(0, (surplusByKey.get(getOrderKey(timed)) ?? 0) + (isStart ? -1 : 1));
    surplusByKey.set(getOrderKey(timed), surplus);
    if (!isStart && surplus > 1) counts.set(timed, surplus);
  }
  return counts;
}

/**
 * Without an id, an end belongs to the start that its duration fits, or else to the oldest of the `runningCount` latest.
 * With an id, it belongs to the latest, preferably on its worker.
 */
function takeOpenAttempt({ open }: Track, timed: TimedEvent, runningCount: number): Attempt | undefined {
  const { durationMs = Number.NaN } = timed.event;
  if (open.length <= 1) return open.shift();
  if (lacksId(timed)) {
    const fits = ({ startedMs = 0 }: Attempt) => Math.abs(timed.atMs - startedMs - durationMs) <= DURATION_SLACK_MS;
    const index = open.findIndex(fits);
    return open.splice(index < 0 ? Math.max(0, open.length - runningCount) : index, 1)[0];
  }
  const own = open.filter(({ start }) => start !== undefined && getThreadKey(start) === getThreadKey(timed));
  const candidates = own.length > 0 ? own : open;
  const attempt = candidates.at(-1)!.isOverlapping
    ? chooseOverlappingRun(candidates, timed)
    : (candidates.findLast(({ startedMs = 0 }) => startedMs < timed.atMs) ?? candidates[0]!);
  open.splice(open.indexOf(attempt), 1);
  return attempt;
}

/** Runs of one job take about as long, so without a duration the oldest ends first. But a worker may refuse a redelivery. */
function chooseOverlappingRun(open: readonly Attempt[], { event: { type, durationMs }, atMs }: TimedEvent): Attempt {
  const findStartedAt = (ms: number) =>
    open.findLast(({ startedMs = 0 }) => Math.abs(startedMs - ms) <= DURATION_SLACK_MS);
  if (durationMs !== undefined) return findStartedAt(atMs - durationMs) ?? open[0]!;
  return (type === 'failed' ? findStartedAt(atMs) : undefined) ?? open[0]!;
}

function toRunBoundary(timed: TimedEvent): RunBoundary | undefined {
  const { type, jobId, attemptId: job = jobId, durationMs, isTentative } = timed.event;
  if (job === undefined || type === 'arrived' || type === 'details' || (isTentative && type !== 'started'))
    return undefined;
  return { job, type, atMs: timed.atMs, worker: getThreadKey(timed), durationMs };
}

/** Whether an end without an open attempt is one more line about the previous end. */
function isSameEnd({ lastEnded }: Track, { event, atMs }: TimedEvent): boolean {
  if (lastEnded?.endedMs === undefined) return false;
  if ((event.attemptNumber ?? lastEnded.attemptNumber) !== (lastEnded.attemptNumber ?? event.attemptNumber))
    return false;
  if (lastEnded.isTentativeEnd) return true;
  if (event.mayRepeat && event.type === 'done') return lastEnded.end === 'done';
  if (atMs - lastEnded.endedMs > SAME_END_MS) return false;
  if (event.attemptId !== undefined) return true;
  if (event.mayRepeat) return lastEnded.end === 'failed';
  return event.jobId !== undefined && lastEnded.hasStart;
}

/** Builds attempts from events that are in order of time, and may empty `events`. */
export function pairEvents(events: TimedEvent[], counter: LineCounter): readonly ParsedAttempt[] {
  const pairing = new Pairing(counter, findOverlappingStarts(events, toRunBoundary), countRunningAttempts(events));
  for (const event of drain(identifyLostJobs(events, counter))) pairing.add(event);
  return pairing.finish();
}
