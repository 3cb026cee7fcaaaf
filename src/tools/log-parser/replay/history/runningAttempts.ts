import { maxOf } from '#common/utils/math.ts';
import type { Groups } from '../../collections/groups.ts';
import { countLeading } from '../../collections/lists.ts';
import { median } from '../../collections/median.ts';
import { isOverdue } from '../../jobs/overdue.ts';
import { getToleranceMs, listDurations, type StartedAttempt } from './startedAttempt.ts';
import { MAX_WORKERS } from './workers.ts';

/** What the attempts under one worker name show. */
type WorkerHistory = {
  readonly process: string | undefined;
  /** When each of its threads is free, as far as finished attempts show. */
  readonly freeAtMs: number[];
  /** The most attempts that it ran at once, when it first did, and when it last did with one that finished. */
  peak: { readonly count: number; readonly firstMs: number; lastMs: number };
  readonly firstSeenMs: number;
  lastSeenMs: number;
  firstEndMs: number;
  last: StartedAttempt;
};

const NEVER = Number.POSITIVE_INFINITY;

/** The histories are in order of their first attempt. */
function buildHistories(
  inOrder: readonly StartedAttempt[],
  precisionMs: number,
  getName: (attempt: StartedAttempt) => string | undefined,
): ReadonlyMap<string | undefined, WorkerHistory> {
  const histories = new Map<string | undefined, WorkerHistory>();
  for (const attempt of inOrder) {
    const { process, worker, startMs, endMs } = attempt;
    const history = histories.get(getName(attempt)) ?? {
      process: process ?? worker,
      freeAtMs: [0],
      peak: { count: 1, firstMs: startMs, lastMs: -1 },
      firstSeenMs: startMs,
      lastSeenMs: startMs,
      firstEndMs: NEVER,
      last: attempt,
    };
    histories.set(getName(attempt), history);
    history.last = attempt;
    history.lastSeenMs = Math.max(history.lastSeenMs, endMs ?? startMs);
    const free = history.freeAtMs.findIndex((ms) => ms <= startMs + getToleranceMs(precisionMs));
    const thread = free >= 0 ? free : Math.min(history.freeAtMs.length, MAX_WORKERS);
    if (thread >= history.peak.count) history.peak = { count: thread + 1, firstMs: startMs, lastMs: -1 };
    if (endMs === undefined) continue;
    history.freeAtMs[thread] = endMs;
    history.firstEndMs = Math.min(history.firstEndMs, endMs);
    if (thread === history.peak.count - 1) history.peak.lastMs = startMs;
  }
  return histories;
}

/** The number of histories that began at or before `atMs`. */
const countSeenBy = (histories: readonly WorkerHistory[], atMs: number): number =>
  countLeading(histories, ({ firstSeenMs }) => firstSeenMs <= atMs);

/** A process, as far as one of its threads and the older ones show it. A restart may keep the process id. */
type ProcessSpan = Pick<WorkerHistory, 'firstSeenMs' | 'lastSeenMs' | 'firstEndMs'> & { readonly threadCount: number };

/** Returns a function that describes the process of an attempt, by the threads that it had when the attempt began. */
function indexProcesses(named: readonly WorkerHistory[]): (attempt: StartedAttempt) => ProcessSpan {
  const processes = new Map<string | undefined, { threads: WorkerHistory[]; spans: ProcessSpan[] }>();
  for (const thread of named) {
    const process = processes.get(thread.process) ?? { threads: [], spans: [] };
    processes.set(thread.process, process);
    const before = process.spans.at(-1);
    process.threads.push(thread);
    process.spans.push({
      firstSeenMs: before?.firstSeenMs ?? thread.firstSeenMs,
      lastSeenMs: Math.max(before?.lastSeenMs ?? 0, thread.lastSeenMs),
      firstEndMs: Math.min(before?.firstEndMs ?? NEVER, thread.firstEndMs),
      threadCount: (before?.threadCount ?? 0) + thread.peak.count,
    });
  }
  return ({ process, worker, startMs }) => {
    const { threads, spans } = processes.get(process ?? worker)!;
    return spans[countSeenBy(threads, startMs) - 1]!;
  };
}

/** Returns a function that tells whether a named worker has lost an attempt, and sets the attempt's `replacedMs`. */
function createLossCheck(
  inOrder: readonly StartedAttempt[],
  histories: ReadonlyMap<string | undefined, WorkerHistory>,
  peakCount: number,
  precisionMs: number,
): (attempt: StartedAttempt) => boolean {
  const durations = listDurations(inOrder);
  const longestMs = durations.reduce((a, b) => Math.max(a, b), 0);
  const medianMs = median(durations);
  const lastMs = inOrder.reduce((max, { startMs, endMs = startMs }) => Math.max(max, endMs), 0);
  const firstEndMs = inOrder.reduce((min, { endMs = NEVER }) => Math.min(min, endMs), NEVER);
  const named = [...histories.values()].filter(({ last }) => last.worker !== undefined);
  const getProcess = indexProcesses(named);
  // A new name shows a restart only once it has finished a job: a busy queue's log ends with many that haven't.
  const working = named.filter((history) => history.firstEndMs < NEVER);

  return (attempt) => {
    const { worker, startMs } = attempt;
    const { peak, process: processId } = histories.get(worker)!;
    const process = getProcess(attempt);
    // Names that appear at the beginning of the log are colleagues, not successors.
    const isEstablished = process.firstEndMs < NEVER || process.firstSeenMs >= firstEndMs;
    const afterMs = isEstablished ? process.lastSeenMs : process.lastSeenMs + 2 * longestMs;
    const index = countSeenBy(working, afterMs);
    // Under the same process id, a new thread may only have been idle so far, so all threads must be new.
    const isSameProcess = working[index]?.process === processId;
    const poolSize = Math.min(process.threadCount, Math.max(2, peakCount));
    const successor = isSameProcess && working.length - index < poolSize ? undefined : working[index];
    attempt.replacedMs = successor?.firstSeenMs;

    const hasMovedOn = peak.firstMs <= startMs && peak.lastMs >= startMs;
    if (hasMovedOn && lastMs - startMs > 2 * longestMs) return true;
    // In a rolling restart, the successor starts before the old process is killed.
    const hasEarlySuccessor =
      process.firstEndMs < NEVER &&
      working.at(-1)!.process !== processId &&
      working.at(-1)!.firstSeenMs > (process.firstSeenMs + process.lastSeenMs) / 2;
    // One long job explains a silent thread, but hardly a silent process.
    const maxSilenceMs = 2 * (successor && !isSameProcess && process.threadCount > 1 ? medianMs : longestMs);
    const isSilent = lastMs - process.lastSeenMs > maxSilenceMs + getToleranceMs(precisionMs);
    return isSilent && (successor !== undefined || hasEarlySuccessor);
  };
}

/** Threads that the estimate may miss, because assignment treats rounded times more strictly. */
const SPARE_WORKERS = 5;

/**
 * Marks the attempts that are still running when the file ends. An attempt without an end was lost instead if its job
 * was delivered again, if its worker has long since gone on to other jobs, or if its process fell silent
 * and a new one took over. Each running attempt occupies a worker, so the oldest are omitted if there are too many.
 */
export function markRunningAttempts(
  jobs: Groups<StartedAttempt>,
  inOrder: readonly StartedAttempt[],
  precisionMs: number,
): void {
  const open = inOrder.filter(({ endMs }) => endMs === undefined);
  if (open.length === 0) return;
  const histories = buildHistories(inOrder, precisionMs, ({ worker }) => worker);
  const peakCount = buildHistories(inOrder, precisionMs, () => '').get('')!.freeAtMs.length;
  const isLost = createLossCheck(inOrder, histories, peakCount, precisionMs);
  const isLastOfWorker = (attempt: StartedAttempt) => histories.get(attempt.worker)!.last === attempt;
  const durations = listDurations(inOrder);
  const [longestMs, medianMs] = [maxOf(durations), median(durations)];
  // A name that goes on working may stand for several threads, so only the time shows that such an attempt is over.
  const isOverdueAttempt = (attempt: StartedAttempt) =>
    longestMs > 0 && isOverdue(histories.get(attempt.worker)!.last.startMs - attempt.startMs, longestMs);
  // A single worker that keeps losing attempts has lost the latest ones too.
  const losesAttempts = peakCount === 1 && open.some(isOverdueAttempt);
  const isAbandoned = (attempt: StartedAttempt) =>
    losesAttempts ? !isLastOfWorker(attempt) : isOverdueAttempt(attempt);
  // That frees its thread.
  for (const attempt of open.filter(isAbandoned)) attempt.crashMs = attempt.startMs + medianMs;
  const running = open.filter(
    (attempt) =>
      !(attempt.worker !== undefined && isLost(attempt)) &&
      !isAbandoned(attempt) &&
      jobs.getLast(attempt.job) === attempt,
  );
  const threadCount = [...histories.values()].reduce((count, { freeAtMs }) => count + freeAtMs.length, 0);
  let room = MAX_WORKERS - SPARE_WORKERS - Math.min(threadCount, peakCount + running.filter(isLastOfWorker).length);
  for (const attempt of running.toReversed())
    attempt.fate = isLastOfWorker(attempt) || room-- > 0 ? 'running' : 'omitted';
}
