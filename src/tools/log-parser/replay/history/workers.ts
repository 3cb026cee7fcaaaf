import { keepWhere, listAttempts } from '../../collections/lists.ts';
import { LogParseError } from '../../file/logParseError.ts';
import {
  compareStarts,
  delayStart,
  getToleranceMs,
  isKept,
  isProvenOverlap,
  type StartedAttempt,
} from './startedAttempt.ts';

/*
 * Attempts are first assigned to threads, by the names in the file. Restarts bring new names, so the threads are then
 * merged into as many workers as were at work at once.
 */

/** A sequence of attempts that don't overlap: a thread or a worker. */
export type Lane = { readonly name: string; readonly attempts: StartedAttempt[] };

/** The most that the stage can show. */
export const MAX_WORKERS = 100;

function checkRoomForWorker(count: number): void {
  if (count >= MAX_WORKERS)
    throw new LogParseError(
      'columns',
      `More than ${MAX_WORKERS} workers are busy at the same time in this file: expected at most ${MAX_WORKERS}.`,
    );
}

/** An attempt occupies at least 1 ms, so that zero-length attempts stay ordered. */
const getFreeMs = ({ startMs, endMs, crashMs, busyUntilMs = 0 }: StartedAttempt): number =>
  Math.max(endMs ?? crashMs ?? Number.POSITIVE_INFINITY, startMs + 1, busyUntilMs);

type Thread = Lane & { freeAtMs: number };

/** Assigns attempts to threads. A name that runs two jobs at once has two. Without names, threads are added as needed. */
export class ThreadAssignment {
  readonly threads: Thread[] = [];
  private readonly byName = new Map<string, Thread[]>();

  constructor(private readonly precisionMs: number) {}

  /** Call it in order of start time. */
  assign(attempt: StartedAttempt): void {
    const thread = this.findFreeThread(attempt) ?? this.addThread(attempt.worker ?? '');
    if (thread.attempts.at(-1)?.endMs !== undefined) delayStart(attempt, thread.freeAtMs, this.precisionMs);
    thread.attempts.push(attempt);
    thread.freeAtMs = getFreeMs(attempt);
  }

  private findFreeThread(attempt: StartedAttempt): Thread | undefined {
    const { job, worker, startMs } = attempt;
    const named = this.byName.get(worker ?? '') ?? [];
    const same = named.filter(({ attempts }) => !isProvenOverlap(attempts.at(-1)!, attempt));
    const findOpen = (matches: (last: StartedAttempt) => boolean) =>
      same.find(({ attempts }) => attempts.at(-1)!.endMs === undefined && matches(attempts.at(-1)!));
    // Without names, a job that is delivered again replaces its lost attempt, and needs no further thread.
    const lost = worker === undefined ? findOpen((last) => last.job === job) : undefined;
    const free = lost ?? same.find(({ freeAtMs }) => freeAtMs <= startMs);
    if (free !== undefined) return free;
    // Millisecond durations with whole-second timestamps make consecutive jobs seem to overlap.
    const latestMs = startMs + (worker === undefined ? this.precisionMs : getToleranceMs(this.precisionMs));
    const soon = same.find(({ freeAtMs }) => freeAtMs <= latestMs && same.every((other) => freeAtMs <= other.freeAtMs));
    // A thread that starts a new attempt without ending its last one has lost that one.
    return soon ?? (worker === undefined ? undefined : findOpen((last) => last.fate !== 'running'));
  }

  private addThread(name: string): Thread {
    const same = this.byName.get(name) ?? [];
    checkRoomForWorker(same.length);
    const thread: Thread = { name, attempts: [], freeAtMs: 0 };
    this.threads.push(thread);
    this.byName.set(name, [...same, thread]);
    return thread;
  }
}

/** Sets each attempt's `lane`. */
export function indexLanes(lanes: readonly Lane[]): void {
  for (const [index, { attempts }] of lanes.entries()) for (const attempt of attempts) attempt.lane = index;
}

type IsThreadsLast = (attempt: StartedAttempt) => boolean;

type Worker = { readonly attempts: StartedAttempt[]; freeAtMs: number };

/** All that counting workers needs to know of one. */
type CountedWorker = { last: StartedAttempt; freeAtMs: number };

/** Whether a worker is free for the next attempt, or the overlap with its last may come from rounding alone. */
function mayFollow(
  { last, freeAtMs }: CountedWorker,
  next: StartedAttempt,
  isThreadsLast: IsThreadsLast,
  precisionMs: number,
): boolean {
  const { startMs } = next;
  if (isProvenOverlap(last, next)) return false;
  if (freeAtMs <= startMs) return true;
  if (freeAtMs - startMs >= Math.max(precisionMs, 2)) return false;
  // Two threads that start in the same second, and both work again later, probably ran in parallel.
  return isThreadsLast(last) || last.endMs === last.startMs || last.startMs < startMs;
}

/** Lower is better. A thread keeps its worker, and a new thread replaces one that is gone. */
function rankWorker({ attempts }: Worker, next: StartedAttempt, isThreadsLast: IsThreadsLast): number {
  const last = attempts.at(-1);
  if (last === undefined) return 2;
  if (last.lane === next.lane) return 0;
  const hasCrashed = last.fate === 'lost';
  if (isThreadsLast(last)) return hasCrashed ? 1 : 3;
  return hasCrashed ? 5 : 4;
}

function findLowest<Item>(items: readonly Item[], getValue: (item: Item) => number): Item | undefined {
  return items.length === 0 ? undefined : items.reduce((a, b) => (getValue(b) < getValue(a) ? b : a));
}

/** The largest number of attempts that certainly ran at once. */
function countWorkers(inOrder: readonly StartedAttempt[], isThreadsLast: IsThreadsLast, precisionMs: number): number {
  const workers: CountedWorker[] = [];
  for (const original of inOrder) {
    const attempt = { ...original };
    let worker: CountedWorker | undefined;
    for (const other of workers) {
      const isFreeSooner = worker === undefined || other.freeAtMs < worker.freeAtMs;
      if (isFreeSooner && mayFollow(other, attempt, isThreadsLast, precisionMs)) worker = other;
    }
    if (worker === undefined) {
      checkRoomForWorker(workers.length);
      worker = { last: original, freeAtMs: 0 };
      workers.push(worker);
    }
    delayStart(attempt, worker.freeAtMs, precisionMs);
    worker.last = original;
    worker.freeAtMs = getFreeMs(attempt);
  }
  return workers.length;
}

/** Merges threads into as many workers as were at work at once. Each worker has the name of its first thread. */
export function mergeThreads(threads: readonly Lane[], jobCount: number, precisionMs: number): readonly Lane[] {
  if (threads.every(({ name }) => name === '')) return threads;
  indexLanes(threads);
  const lastByThread = threads.map(({ attempts }) => attempts.findLast(isKept));
  const isThreadsLast: IsThreadsLast = (attempt) => lastByThread[attempt.lane] === attempt;
  const inOrder = keepWhere(listAttempts(threads), isKept).toSorted(
    (a, b) => compareStarts(a, b) || getFreeMs(a) - getFreeMs(b) || 0,
  );
  const count = countWorkers(inOrder, isThreadsLast, precisionMs);
  if (count === threads.length) return threads;

  const workers = Array.from({ length: count }, (): Worker => ({ attempts: [], freeAtMs: 0 }));
  const readyMsByJob = new Array<number | undefined>(jobCount);
  for (const attempt of inOrder) {
    delayStart(attempt, readyMsByJob[attempt.job] ?? 0, precisionMs);
    const free = workers.filter(({ freeAtMs }) => freeAtMs <= attempt.startMs);
    const worker =
      findLowest(free, (other) => rankWorker(other, attempt, isThreadsLast)) ??
      findLowest(workers, ({ freeAtMs }) => freeAtMs)!;
    delayStart(attempt, worker.freeAtMs, precisionMs);
    worker.attempts.push(attempt);
    worker.freeAtMs = getFreeMs(attempt);
    readyMsByJob[attempt.job] = attempt.endMs ?? attempt.startMs;
  }
  return workers
    .filter(({ attempts }) => attempts.length > 0)
    .map(({ attempts }) => ({ name: threads[attempts[0]!.lane]!.name, attempts }));
}

/** Gives each worker a unique name. If all names end in numbers, they set the order: “worker-3” is worker 3. */
export function nameWorkers(workers: readonly Lane[]): readonly Lane[] {
  const trailingNumber = ({ name }: Lane) => Number(/(?<!\d)\d+$/.exec(name)?.[0]);
  const ordered = workers.every((worker) => trailingNumber(worker) > 0)
    ? workers.toSorted((a, b) => trailingNumber(a) - trailingNumber(b))
    : workers;
  return ordered.map((worker) => {
    const same = workers.filter(({ name }) => name === worker.name);
    const name = worker.name || 'worker';
    return { name: same.length === 1 ? name : `${name} · ${same.indexOf(worker) + 1}`, attempts: worker.attempts };
  });
}
