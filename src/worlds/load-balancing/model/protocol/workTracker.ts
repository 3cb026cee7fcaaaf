import { type ChunkedVector, emptyVector } from '#engine/simulation/kernel/chunkedVector.ts';
import { findBlockingRule } from '#engine/simulation/kernel/network.ts';
import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address, Fold, Micros } from '#engine/simulation/kernel/types.ts';
import { getPendingCalls } from '#engine/simulation/programs/protocol.ts';
import type { AnyEntry, Distribution, Entry, Kind, View } from '../types.ts';
import { CLIENTS, DISPATCHER } from './addresses.ts';
import { getCopyId, type JobCopy, toCopyId, toJobId } from './job.ts';
import { type DistributionMessage, getCarriedJobs } from './messages.ts';

/** A copy that no worker has started: when it was uploaded, and at which worker it waits. */
type Waiting = { readonly sinceMicros: Micros; readonly at: Address | undefined };

type Lost = {
  readonly itemId: number;
  readonly atMicros: Micros;
  readonly entryId: number;
  /** The last process that had the job. */
  readonly by: Address;
  readonly because: string;
};

type Casualties = {
  readonly failed: number;
  readonly lost: number;
  readonly lastJobId: number;
  readonly lastMicros: Micros;
};

/** Records what happens to each copy of each job. (`IWorkTracker` in the workshop's C# series.) */
export type WorkTracker = {
  readonly waiting: PersistentMap<number, Waiting>;
  /** Running totals over `waiting`, so that reading a meter doesn't walk the backlog. */
  readonly atWorkerCount: number;
  readonly sinceSumMicros: Micros;
  /** Copies in work, with their worker. */
  readonly working: PersistentMap<number, Address>;
  /** Jobs of which a copy failed or was refused. If clients retry, another copy may still succeed. */
  readonly ended: PersistentMap<number, 'failed' | 'refused'>;
  /** Jobs whose result is on its way to the album, with the worker that sent it. */
  readonly sent: PersistentMap<number, Address>;
  /** Jobs whose result never arrived there. */
  readonly missing: PersistentMap<number, Address>;
  /** Jobs with a result; tracked only if clients retry, or have retried. They stay done if the album crashes. */
  readonly done: PersistentMap<number, true>;
  /** The attempts that failed and the jobs that were lost, by the process where it happened. */
  readonly casualties: PersistentMap<Address, Casualties>;
  /** Every loss, the oldest first, so that *Why?* can explain any of them. */
  readonly losses: ChunkedVector<Lost>;
  /** The jobs that are lost now. A client that still waits brings one back if retries are switched on. */
  readonly lost: PersistentMap<number, Lost>;
  /** Of any job so far. Copies outlive the setting that allowed them. */
  readonly highestAttempt: number;
};

/** The timeline marks the first losses, and the list of jobs has the latest. */
export const MAX_SHOWN_LOSSES = 100;

const TRACKED_KINDS: readonly Kind[] = [
  'itemCreated',
  'jobRetried',
  'jobDispatched',
  'jobStolen',
  'jobRefused',
  'workStarted',
  'workFinished',
  'workFailed',
  'connectionFailed',
  'effectApplied',
  'clientAnswered',
  'crashed',
  'messageDropped',
];

const EMPTY_TRACKER: WorkTracker = {
  waiting: emptyMap(),
  atWorkerCount: 0,
  sinceSumMicros: 0,
  working: emptyMap(),
  ended: emptyMap(),
  sent: emptyMap(),
  missing: emptyMap(),
  done: emptyMap(),
  casualties: emptyMap(),
  losses: emptyVector(),
  lost: emptyMap(),
  highestAttempt: 1,
};

export const workTracker = {
  id: 'distribution-tracker',
  entryKinds: TRACKED_KINDS,
  start: EMPTY_TRACKER,
  step,
} satisfies Fold<WorkTracker, Distribution>;

/** Like a spread, but faster: every tracker has the same object shape. */
function update(tracker: WorkTracker, change: Partial<WorkTracker>): WorkTracker {
  const next: WorkTracker = {
    waiting: tracker.waiting,
    atWorkerCount: tracker.atWorkerCount,
    sinceSumMicros: tracker.sinceSumMicros,
    working: tracker.working,
    ended: tracker.ended,
    sent: tracker.sent,
    missing: tracker.missing,
    done: tracker.done,
    casualties: tracker.casualties,
    losses: tracker.losses,
    lost: tracker.lost,
    highestAttempt: tracker.highestAttempt,
  };
  return Object.assign(next, change);
}

const countAtWorker = (copy: Waiting | undefined): number => (copy?.at?.startsWith('worker') ? 1 : 0);

/** Sets where a copy waits, or with `undefined` that it no longer does, and makes any other `change`. */
function withWaiting(
  tracker: WorkTracker,
  copyId: number,
  copy: Waiting | undefined,
  change: Partial<WorkTracker> = {},
): WorkTracker {
  const { waiting, atWorkerCount, sinceSumMicros } = tracker;
  const before = waiting.get(copyId);
  return Object.assign(update(tracker, change), {
    waiting: copy === undefined ? waiting.delete(copyId) : waiting.set(copyId, copy),
    atWorkerCount: atWorkerCount + countAtWorker(copy) - countAtWorker(before),
    sinceSumMicros: sinceSumMicros + (copy?.sinceMicros ?? 0) - (before?.sinceMicros ?? 0),
  });
}

/** Returns the same tracker for an entry of a kind that isn't tracked. */
function step(tracker: WorkTracker, entry: AnyEntry, view: View): WorkTracker {
  const { kind, address, atMicros, data } = entry;
  const { working, ended, sent } = tracker;
  switch (kind) {
    case 'itemCreated':
      return addCopy(tracker, data, atMicros);
    case 'jobRetried':
      return addCopy(trackRetry(tracker, data), data, atMicros);
    case 'jobDispatched':
      return moveCopy(tracker, data, data.to);
    case 'jobStolen':
      return moveCopy(tracker, data, address);
    case 'jobRefused':
      return withWaiting(tracker, getCopyId(data), undefined, { ended: ended.set(data.itemId, 'refused') });
    case 'workStarted': {
      const copyId = getCopyId(data);
      return withWaiting(tracker, copyId, undefined, { working: working.set(copyId, address) });
    }
    case 'workFinished':
      return update(tracker, { working: working.delete(getCopyId(data)), sent: sent.set(data.itemId, address) });
    case 'workFailed':
      return update(tracker, {
        working: working.delete(getCopyId(data)),
        ended: ended.set(data.itemId, 'failed'),
        casualties: addCasualties(tracker, address, 'failed', [data.itemId], atMicros),
      });
    case 'connectionFailed':
      return withWaiting(tracker, getCopyId(data), undefined, {
        ended: ended.set(data.itemId, 'failed'),
        casualties: addCasualties(tracker, data.worker, 'failed', [data.itemId], atMicros),
      });
    case 'effectApplied': {
      const done = getMaxCopies(tracker, view) === 1 ? tracker.done : tracker.done.set(data.itemId, true);
      return update(tracker, { sent: sent.delete(data.itemId), done });
    }
    case 'clientAnswered':
      return data.isDone ? loseResult(tracker, data.itemId, entry, view) : tracker;
    case 'crashed':
      return handleCrash(tracker, entry, view);
    case 'messageDropped':
      return handleDrop(tracker, entry, view);
    default:
      return tracker;
  }
}

const addCopy = (tracker: WorkTracker, copy: JobCopy, sinceMicros: Micros): WorkTracker =>
  withWaiting(tracker, getCopyId(copy), { sinceMicros, at: undefined });

function trackRetry(tracker: WorkTracker, { itemId, attempt = 1 }: JobCopy): WorkTracker {
  const highestAttempt = Math.max(tracker.highestAttempt, attempt);
  const loss = tracker.lost.get(itemId);
  if (loss === undefined) return update(tracker, { highestAttempt });
  const before = tracker.casualties.get(loss.by)!;
  const after = { ...before, lost: before.lost - 1 };
  const casualties =
    after.lost + after.failed === 0 ? tracker.casualties.delete(loss.by) : tracker.casualties.set(loss.by, after);
  return update(tracker, { highestAttempt, lost: tracker.lost.delete(itemId), casualties });
}

/** How many copies a job may have. */
const getMaxCopies = ({ highestAttempt }: WorkTracker, { parameters }: View): number =>
  Math.max(highestAttempt, parameters.maxAttempts);

function addCasualties(
  { casualties }: WorkTracker,
  at: Address,
  how: 'failed' | 'lost',
  jobIds: readonly number[],
  lastMicros: Micros,
) {
  const lastJobId = jobIds.at(-1);
  if (lastJobId === undefined) return casualties;
  const before = casualties.get(at) ?? { failed: 0, lost: 0 };
  return casualties.set(at, { ...before, [how]: before[how] + jobIds.length, lastJobId, lastMicros });
}

function moveCopy(tracker: WorkTracker, copy: JobCopy, at: Address): WorkTracker {
  const copyId = getCopyId(copy);
  const before = tracker.waiting.get(copyId);
  return before === undefined ? tracker : withWaiting(tracker, copyId, { ...before, at });
}

/** A learner's load balancer keeps each request, and may send it again. */
const canResend = (view: View): boolean => getPendingCalls(view.process(DISPATCHER)) !== undefined;

/** A job without a worker is lost with the dispatcher. A job in flight survives every crash. */
function handleCrash(tracker: WorkTracker, entry: Entry<'crashed'>, view: View): WorkTracker {
  const { address } = entry;
  const inFlight = new Set(view.inFlight().flatMap(({ message }) => getCarriedCopyIds(message)));
  const wasHere = (at: Address | undefined, copyId: number) => (at ?? DISPATCHER) === address && !inFlight.has(copyId);
  const copyIds = [
    ...[...tracker.waiting].flatMap(([copyId, { at }]) => (wasHere(at, copyId) ? [copyId] : [])),
    ...[...tracker.working].flatMap(([copyId, at]) => (at === address ? [copyId] : [])),
  ].toSorted((a, b) => a - b);
  const isReset = entry.data.isProcessOnly && findBlockingRule(view.rules(), address, DISPATCHER) === undefined;
  if (entry.data.stop === undefined && !isReset && !canResend(view))
    return loseCopies(tracker, copyIds, entry, `${address} crashed and had it`, view);
  return returnToDispatcher(
    tracker,
    copyIds,
    entry,
    `${address} ${isReset ? 'crashed' : 'was killed'} and had it`,
    view,
  );
}

/** The dispatcher will fail the copies whose connection a planned stop or a reset has closed. If it is down, they are lost. */
function returnToDispatcher(
  tracker: WorkTracker,
  copyIds: readonly number[],
  entry: AnyEntry,
  because: string,
  view: View,
): WorkTracker {
  if (view.process(DISPATCHER)?.status === 'crashed') return loseCopies(tracker, copyIds, entry, because, view);
  let next = tracker;
  for (const copyId of copyIds) {
    const sinceMicros = next.waiting.get(copyId)?.sinceMicros ?? entry.atMicros;
    next = withWaiting(next, copyId, { sinceMicros, at: undefined }, { working: next.working.delete(copyId) });
  }
  return next;
}

function handleDrop(tracker: WorkTracker, entry: Entry<'messageDropped'>, view: View): WorkTracker {
  const { message } = entry.data;
  if (message.kind !== 'result') {
    const because = `it was on its way to ${entry.address} and never arrived`;
    const settle = entry.data.isRefused || canResend(view) ? returnToDispatcher : loseCopies;
    return settle(tracker, getCarriedCopyIds(message), entry, because, view);
  }
  const { itemId } = message;
  const by = tracker.sent.get(itemId);
  if (by === undefined) return tracker;
  const isAwaited = getProcess(view, CLIENTS)?.data?.waiting.has(itemId) === true;
  const next = update(tracker, { sent: tracker.sent.delete(itemId), missing: tracker.missing.set(itemId, by) });
  return isAwaited && view.parameters.maxAttempts !== 1 ? next : loseResult(next, itemId, entry, view);
}

/**
 * A result never arrived, but its client was told that the job is done and won't retry. The job is lost, unless another
 * copy can still bring a result.
 */
function loseResult(tracker: WorkTracker, itemId: number, entry: AnyEntry, view: View): WorkTracker {
  const by = tracker.missing.get(itemId);
  if (by === undefined) return tracker;
  const next = update(tracker, { missing: tracker.missing.delete(itemId) });
  if (hasLiveCopy(next, itemId, getMaxCopies(next, view)) || next.sent.has(itemId) || next.done.has(itemId))
    return next;
  return addLosses(next, [itemId], entry, by, 'its result was on its way to the album and never arrived');
}

function addLosses(
  tracker: WorkTracker,
  jobIds: readonly number[],
  { atMicros, id: entryId }: AnyEntry,
  by: Address,
  because: string,
): WorkTracker {
  // Several copies of a job can be lost at the same time.
  const newIds = [...new Set(jobIds)].filter((itemId) => !tracker.lost.has(itemId));
  let { losses, lost } = tracker;
  for (const itemId of newIds) {
    const loss = { itemId, atMicros, entryId, by, because };
    losses = losses.append(loss);
    lost = lost.set(itemId, loss);
  }
  return update(tracker, { losses, lost, casualties: addCasualties(tracker, by, 'lost', newIds, atMicros) });
}

/** Whether one of a job's first `attempts` copies is waiting or in work. */
function hasLiveCopy({ waiting, working }: WorkTracker, jobId: number, attempts: number): boolean {
  const copyIds = Array.from({ length: attempts }, (_, index) => toCopyId(jobId, index + 1));
  return copyIds.some((copyId) => waiting.has(copyId) || working.has(copyId));
}

function getCarriedCopyIds(message: DistributionMessage): readonly number[] {
  return getCarriedJobs(message).map(({ id, attempt }) => toCopyId(id, attempt));
}

/** Whether losing this copy loses the job: no other copy is alive or done, and its client won't retry. */
function isLastCopy(tracker: WorkTracker, copyId: number, view: View): boolean {
  const { maxAttempts, clientTimeoutMs } = view.parameters;
  const maxCopies = getMaxCopies(tracker, view);
  if (maxCopies === 1) return true;
  const id = toJobId(copyId);
  const job = getProcess(view, CLIENTS)?.data?.waiting.get(id);
  // A client that no longer waits was answered, or it gave up.
  if (job === undefined && (tracker.ended.has(id) || tracker.sent.has(id))) return false;
  const attempt = job === undefined ? maxCopies : (job.attempt ?? 1);
  const willRetry = toCopyId(id, attempt) !== copyId || (clientTimeoutMs !== 0 && attempt < maxAttempts);
  if (job !== undefined && willRetry) return false;
  return !tracker.done.has(id) && !hasLiveCopy(tracker, id, attempt);
}

function loseCopies(
  tracker: WorkTracker,
  copyIds: readonly number[],
  entry: AnyEntry,
  because: string,
  view: View,
): WorkTracker {
  if (copyIds.length === 0) return tracker;
  let next = tracker;
  for (const copyId of copyIds) next = withWaiting(next, copyId, undefined, { working: next.working.delete(copyId) });
  const lost = copyIds.filter((copyId) => isLastCopy(next, copyId, view)).map(toJobId);
  return addLosses(next, lost, entry, entry.address, because);
}
