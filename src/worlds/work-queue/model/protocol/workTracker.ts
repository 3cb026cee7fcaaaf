import { type ChunkedVector, emptyVector } from '#engine/simulation/kernel/chunkedVector.ts';
import type { MutableCopy } from '#engine/simulation/kernel/mutableCopy.ts';
import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import { getDataOrDisk, getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { DropReason } from '#engine/simulation/kernel/trace.ts';
import type { Address, EntryOf, Fold, Micros, TraceEntry, WorldView } from '#engine/simulation/kernel/types.ts';
import { BROKER, RESULT_STORE } from '../../../common/model/addresses.ts';
import type { ResultStoreData } from '../../../common/model/resultStore.ts';
import type { WorkQueue } from '../types.ts';
import type { BrokerDisk } from './broker.ts';
import { DEAD_LETTER_QUEUE, hasLetterOf } from './deadLetterQueue.ts';
import { formatReason } from './formatReason.ts';
import { getCarriedItem, getOtherDeliveries, type WorkQueueMessage } from './messages.ts';

/**
 * The status of a job. `submitted`: the broker has acknowledged it. `completed`: its result took effect.
 * `lost`: it has not ended, and nobody has it any more.
 */
export type WorkStatus = 'submitted' | 'started' | 'failed' | 'completed' | 'deadLettered' | 'lost';

/** What is known about one job. */
export type TrackedItem = {
  readonly itemId: number;
  readonly status: WorkStatus;
  readonly submittedMicros: Micros;
  readonly firstStartMicros: Micros | undefined;
  readonly endedMicros: Micros | undefined;
  readonly starts: number;
  readonly failures: number;
};

/** A lost job: when it was lost, by which entry, and why. */
export type Loss = {
  readonly itemId: number;
  readonly atMicros: Micros;
  readonly entryId: number;
  readonly because: string;
  /** The process that lost it. */
  readonly by: Address;
  /** What a replayed log says about it. The real queue may still have a job that failed. */
  readonly loggedAs?: 'failed' | 'discarded';
};

/**
 * Tracks every job: submitted, started, completed, failed, lost or dead-lettered. It is a fold over the trace, and no
 * process reads it. (`IWorkTracker` in the workshop's C# series.)
 * Jobs that have ended are only counted, so that the tracker does not grow with the run.
 */
export type WorkTracker = {
  /** How many different jobs were submitted. */
  readonly acknowledged: number;
  /** By id: jobs that are not finished, dead letters, and finished jobs of which a copy still exists. */
  readonly open: PersistentMap<number, TrackedItem>;
  readonly counts: { readonly [status in WorkStatus]: number };
  /** Every loss, the oldest first, so that *Why?* can explain any of them. */
  readonly losses: ChunkedVector<Loss>;
  readonly lostCount: number;
  /** What to call the lost jobs. */
  readonly lossWord: 'lost' | 'failed' | 'discarded' | 'failed or discarded';
  /** The latest losses, the newest last. The stage shows them falling, and on a paged floor. */
  readonly recentLosses: readonly Loss[];
  /** Expired dead letters whose arrival the broker has not yet seen acknowledged. */
  readonly thrownAway: readonly number[];
};

/** The timeline marks the first losses, and the list of jobs has the latest. */
export const MAX_SHOWN_LOSSES = 200;
const MAX_RECENT_LOSSES = 60;

/** The kinds of entry that can move a job or lose it. */
export const TRACKED_KINDS = [
  'itemEnqueued',
  'itemRefused',
  'itemAcknowledged',
  'submissionFailed',
  'itemDeleted',
  'itemDeadLettered',
  'itemExpired',
  'letterArrived',
  'letterRedriven',
  'letterExpired',
  'workStarted',
  'workFailed',
  'workFinished',
  'effectApplied',
  'duplicateRecognised',
  'deliveryIgnored',
  'deliveryAbandoned',
  'messageDropped',
  'crashed',
  'diskWiped',
  'diskSynced',
  'left',
] as const;

export type TrackedKind = (typeof TRACKED_KINDS)[number];
type TrackedEntry = EntryOf<WorkQueue, TrackedKind>;

/** An entry after which a job may be lost. A dead letter's expiry can take effect at a later entry, so it has no data. */
type LossCause = TrackedEntry | Omit<EntryOf<WorkQueue, 'letterExpired'>, 'data'>;

const trackedKinds: ReadonlySet<string> = new Set(TRACKED_KINDS);

export const isTracked = (entry: TraceEntry<WorkQueue>): entry is TrackedEntry => trackedKinds.has(entry.kind);

const EMPTY_TRACKER: WorkTracker = {
  acknowledged: 0,
  open: emptyMap(),
  counts: { submitted: 0, started: 0, failed: 0, completed: 0, deadLettered: 0, lost: 0 },
  losses: emptyVector(),
  lostCount: 0,
  lossWord: 'lost',
  recentLosses: [],
  thrownAway: [],
};

function copyTracker(tracker: WorkTracker): MutableCopy<WorkTracker> {
  const { acknowledged, open, counts, losses, lostCount, lossWord, recentLosses, thrownAway } = tracker;
  return { acknowledged, open, counts, losses, lostCount, lossWord, recentLosses, thrownAway };
}

function copyItem(item: TrackedItem): MutableCopy<TrackedItem> {
  const { itemId, status, submittedMicros, firstStartMicros, endedMicros, starts, failures } = item;
  return { itemId, status, submittedMicros, firstStartMicros, endedMicros, starts, failures };
}

/** The tracker as a fold. Invariants and metrics use it. */
export const workTrackerFold: Fold<WorkTracker, WorkQueue, TrackedKind> = {
  id: 'workTracker',
  entryKinds: TRACKED_KINDS,
  start: EMPTY_TRACKER,
  step: memoizedStep,
};

/** Cache of the last step: several folds use the tracker, and the step is a pure function. */
let last: { readonly tracker: WorkTracker; readonly entry: TrackedEntry; readonly after: WorkTracker } | undefined;

function memoizedStep(tracker: WorkTracker, entry: TrackedEntry, view: WorldView<WorkQueue>): WorkTracker {
  if (last !== undefined && last.tracker === tracker && last.entry === entry) return last.after;
  const after = step(tracker, entry, view);
  last = { tracker, entry, after };
  return after;
}

function step(tracker: WorkTracker, entry: TrackedEntry, view: WorldView<WorkQueue>): WorkTracker {
  switch (entry.kind) {
    case 'itemEnqueued':
      return recordSubmitted(tracker, entry.data.itemId, entry, view);
    case 'workStarted':
      return recordStarted(tracker, entry.data.itemId, entry);
    case 'effectApplied':
      return findLost(recordEnded(tracker, entry.data.itemId, 'completed', entry), [entry.data.itemId], entry, view);
    case 'itemDeadLettered':
    case 'letterArrived':
      return recordEnded(tracker, entry.data.itemId, 'deadLettered', entry);
    case 'workFailed':
      return findLost(recordFailed(tracker, entry.data.itemId), [entry.data.itemId], entry, view);
    case 'letterExpired': {
      const { itemId } = entry.data;
      const after = findLost(tracker, [itemId], entry, view);
      return after.open.has(itemId) ? { ...after, thrownAway: [...after.thrownAway, itemId] } : after;
    }
    case 'diskSynced':
      // If a queue is paused, its disk can delete a job long before the queue can report it.
      if (entry.address !== BROKER && entry.address !== DEAD_LETTER_QUEUE) return tracker;
      if (view.process(entry.address)?.status === 'paused') return findAllLost(tracker, entry, view);
      return tracker.thrownAway.length > 0 ? findLostDeadLetters(tracker, entry, view) : tracker;
    case 'crashed':
    case 'left':
    case 'diskWiped':
      return findAllLost(tracker, entry, view);
    case 'messageDropped': {
      const carried = getCarriedIds(entry.data.message);
      return carried.length === 0 ? tracker : findLost(tracker, carried, entry, view);
    }
    default:
      return findLost(tracker, [entry.data.itemId], entry, view);
  }
}

/** An expired dead letter is lost once the broker, too, has dropped its copy. */
function findLostDeadLetters(tracker: WorkTracker, entry: TrackedEntry, view: WorldView<WorkQueue>): WorkTracker {
  const expired: LossCause = { ...entry, kind: 'letterExpired', address: DEAD_LETTER_QUEUE };
  const after = findLost(tracker, tracker.thrownAway, expired, view);
  const thrownAway = after.thrownAway.filter((itemId) => after.open.get(itemId)?.status === 'deadLettered');
  return { ...after, thrownAway };
}

/** Checks every open job. A backlog may have many thousands, but few that nobody holds. */
function findAllLost(tracker: WorkTracker, entry: LossCause, view: WorldView<WorkQueue>): WorkTracker {
  const isHeld = createHeldCheck(view, tracker.open.size);
  const unheldIds: number[] = [];
  tracker.open.forEach((_, itemId) => {
    if (!isHeld(itemId)) unheldIds.push(itemId);
  });
  // The map's iteration order is unspecified.
  unheldIds.sort((a, b) => a - b);
  return findLost(tracker, unheldIds, entry, view);
}

function updateCounts(tracker: WorkTracker, from: WorkStatus | undefined, to: WorkStatus): WorkTracker['counts'] {
  if (from === to) return tracker.counts;
  const { submitted, started, failed, completed, deadLettered, lost } = tracker.counts;
  const counts = { submitted, started, failed, completed, deadLettered, lost };
  if (from !== undefined) counts[from]--;
  counts[to]++;
  return counts;
}

/** Updates an open job and the counts. */
function withItem(tracker: WorkTracker, before: TrackedItem | undefined, item: TrackedItem): MutableCopy<WorkTracker> {
  const next = copyTracker(tracker);
  next.open = tracker.open.set(item.itemId, item);
  next.counts = updateCounts(tracker, before?.status, item.status);
  return next;
}

function recordSubmitted(
  tracker: WorkTracker,
  itemId: number,
  entry: TrackedEntry,
  view: WorldView<WorkQueue>,
): WorkTracker {
  const known = tracker.open.get(itemId);
  if (known !== undefined && known.status !== 'deadLettered') return tracker;
  // It is done and no longer tracked. A producer without an answer, or a doubled redrive, has sent it again.
  if (known === undefined && getLedger(view, 'data')?.has(itemId)) return tracker;
  const item: TrackedItem = {
    itemId,
    status: 'submitted',
    submittedMicros: known?.submittedMicros ?? entry.atMicros,
    firstStartMicros: known?.firstStartMicros,
    endedMicros: undefined,
    starts: known?.starts ?? 0,
    failures: known?.failures ?? 0,
  };
  const next = withItem(tracker, known, item);
  if (known === undefined) next.acknowledged += 1;
  return next;
}

function recordStarted(tracker: WorkTracker, itemId: number, entry: TrackedEntry): WorkTracker {
  const item = tracker.open.get(itemId);
  if (item === undefined) return tracker;
  const changed = copyItem(item);
  if (item.status === 'submitted' || item.status === 'failed') changed.status = 'started';
  changed.firstStartMicros ??= entry.atMicros;
  changed.starts += 1;
  return withItem(tracker, item, changed);
}

function recordFailed(tracker: WorkTracker, itemId: number): WorkTracker {
  const item = tracker.open.get(itemId);
  if (item === undefined) return tracker;
  const changed = copyItem(item);
  if (item.status === 'started') changed.status = 'failed';
  changed.failures += 1;
  return withItem(tracker, item, changed);
}

/** The end is final, except that a dead letter can go back to the queue. */
function recordEnded(tracker: WorkTracker, itemId: number, status: WorkStatus, entry: TrackedEntry): WorkTracker {
  const item = tracker.open.get(itemId);
  if (item === undefined) return tracker;
  if (item.status === 'completed') return tracker;
  const changed = copyItem(item);
  changed.status = status;
  changed.endedMicros = entry.atMicros;
  return withItem(tracker, item, changed);
}

/** Records as lost those of `itemIds` that no process or message holds any more. */
function findLost(
  tracker: WorkTracker,
  itemIds: readonly number[],
  entry: LossCause,
  view: WorldView<WorkQueue>,
): WorkTracker {
  let after = tracker;
  const isHeld = createHeldCheck(view, itemIds.length);
  for (const itemId of itemIds) {
    const item = after.open.get(itemId);
    if (item === undefined || isHeld(itemId)) continue;
    const next = copyTracker(after);
    after = next;
    next.open = next.open.delete(itemId);
    if (item.status === 'completed') continue;
    if (getLedger(view, 'disk')?.has(itemId)) {
      // It took effect, but the result store crashed before it could report that.
      next.counts = updateCounts(next, item.status, 'completed');
    } else {
      // The queue deleted it because a worker gave up, so that worker lost it.
      const by = entry.kind === 'itemDeleted' ? entry.data.by : entry.address;
      const loggedAs = findLoggedFate(itemId, entry, view);
      const because = loggedAs ? `job ${itemId} ${LOGGED_LOSSES[loggedAs]}` : describeLoss(itemId, entry);
      const loss: Loss = {
        itemId,
        atMicros: entry.atMicros,
        entryId: entry.id,
        because,
        by,
        ...(loggedAs && { loggedAs }),
      };
      next.counts = updateCounts(next, item.status, 'lost');
      next.losses = next.losses.append(loss);
      const isMixed = loggedAs !== undefined && next.lostCount > 0 && next.lossWord !== loggedAs;
      next.lossWord = isMixed ? 'failed or discarded' : (loggedAs ?? 'lost');
      next.lostCount += 1;
      next.recentLosses = [...next.recentLosses, loss].slice(-MAX_RECENT_LOSSES);
    }
  }
  return after;
}

/** The results in memory (or on disk, if the store has crashed) for `data`; those on disk for `disk`. */
function getLedger(view: WorldView<WorkQueue>, where: 'data' | 'disk'): ResultStoreData['ledger'] | undefined {
  const store = getProcess(view, RESULT_STORE);
  return (where === 'disk' ? store?.disk : getDataOrDisk(store))?.ledger;
}

/**
 * Whether any process or message still has the job: the broker, a running worker, the dead-letter queue, or a message on
 * its way. A producer that is still waiting for an answer counts too, because it will submit the job again. So does a
 * result that the store is writing. If the broker is running, both its memory and its disk count, because after a crash it
 * continues from the disk.
 */
export function isJobHeld(itemId: number, view: WorldView<WorkQueue>): boolean {
  return createHeldCheck(view, 1)(itemId);
}

/** For one job the check stops at the first holder. For several, it collects all held jobs once. */
function createHeldCheck(view: WorldView<WorkQueue>, count: number): (itemId: number) => boolean {
  const broker = getProcess(view, BROKER);
  const queues = [broker?.data, broker?.disk].filter((queue) => queue !== undefined);
  const deadLetterQueue = getProcess(view, DEAD_LETTER_QUEUE);
  const letterLists = [deadLetterQueue?.data?.letters, deadLetterQueue?.disk?.letters];
  let elsewhere: Set<number> | undefined;
  return (itemId) => {
    if (queues.some((queue) => queue.byItem.has(itemId))) return true;
    // In the store's memory but not yet on its disk: the result is being written.
    if (getLedger(view, 'data')?.has(itemId) && getLedger(view, 'disk')?.has(itemId) !== true) return true;
    if (count === 1)
      return (
        letterLists.some((letters) => hasLetterOf(itemId, letters)) ||
        isOutsideTheQueue(view, queues, (id) => id === itemId)
      );
    if (elsewhere === undefined) {
      const found = new Set(letterLists.flatMap((letters = []) => letters.map(({ item }) => item.id)));
      isOutsideTheQueue(view, queues, (id) => {
        found.add(id);
        return false;
      });
      elsewhere = found;
    }
    return elsewhere.has(itemId);
  };
}

/** Whether `matches` accepts any job held outside the queue and the dead-letter queue. Stops at the first match. */
function isOutsideTheQueue(
  view: WorldView<WorkQueue>,
  queues: readonly BrokerDisk[],
  matches: (itemId: number) => boolean,
): boolean {
  for (const queue of queues)
    for (const deadLetter of queue.outgoing.values()) if (matches(deadLetter.item.id)) return true;
  for (const { message } of view.inFlight()) if (getCarriedIds(message).some(matches)) return true;
  for (const address of view.addresses()) {
    const { kind, status, state, data } = view.process(address)!;
    if (status === 'crashed' || data === undefined) continue;
    if (kind === 'worker') {
      const { holding, fetched } = data;
      for (const { item } of fetched) if (matches(item.id)) return true;
      if (holding !== undefined && state.startsWith('working') && matches(holding.item.id)) return true;
    } else if (kind === 'producer') {
      for (const { item } of data.pending) if (matches(item.id)) return true;
    }
  }
  return false;
}

/**
 * The jobs that a message carries (`submit`, `received`, `redrive`, `deadLetter`), or the job of the result that it carries
 * (`store`). None for messages that only mention a job.
 */
function getCarriedIds(message: WorkQueueMessage): readonly number[] {
  const first = message.kind === 'store' ? message.itemId : getCarriedItem(message)?.id;
  return first === undefined ? [] : [first, ...getOtherDeliveries(message).map(({ item }) => item.id)];
}

const DROP_REASONS: { readonly [Reason in DropReason]?: string } = {
  recipientDown: 'the recipient wasn’t running',
  noSuchRecipient: 'the recipient had left',
  partitioned: 'the network was partitioned',
  cut: 'the link had failed',
  cutWhileInFlight: 'the link failed while it was on its way',
  byHand: 'someone removed it',
};

const LOGGED_LOSSES = {
  failed: 'failed, and your log doesn’t say that your queue kept it',
  discarded: 'was discarded, as your log says',
};

function findLoggedFate(itemId: number, entry: LossCause, view: WorldView<WorkQueue>): Loss['loggedAs'] {
  if (!view.parameters.asRecorded || entry.kind !== 'itemDeleted' || entry.data.why !== 'givenUp') return undefined;
  return getProcess(view, 'producer', 'producer-1')?.disk?.record?.jobs[itemId - 1]?.isDiscarded
    ? 'discarded'
    : 'failed';
}

function describeLoss(itemId: number, entry: LossCause): string {
  const { address } = entry;
  switch (entry.kind) {
    case 'crashed': {
      const how = entry.data.stop === undefined ? 'crashed' : entry.data.stop === 'killed' ? 'was killed' : 'exited';
      return `${address} ${how} with job ${itemId}, and nobody else knew about it`;
    }
    case 'messageDropped': {
      const why = DROP_REASONS[entry.data.reason];
      const what = entry.data.message.kind === 'store' ? `the result of job ${itemId}` : `job ${itemId}`;
      return `the message with ${what} to ${address} was lost on the way${why === undefined ? '' : `: ${why}`}`;
    }
    case 'workFailed':
      return `${address} deleted job ${itemId} from the queue and then couldn’t finish it (${formatReason(entry.data.reason)})`;
    case 'itemDeleted':
      if (entry.data.why === 'done') return `the album ignored the only result of job ${itemId}`;
      return entry.data.why === 'beforeWork'
        ? `the queue deleted job ${itemId} for ${entry.data.by}, which no longer has it`
        : `${entry.data.by} deleted job ${itemId} after its last attempt, and no dead-letter queue is set up`;
    case 'itemExpired':
      return `the queue threw job ${itemId} away, because it was older than the retention period`;
    case 'letterExpired':
      return `the dead-letter queue threw job ${itemId} away, because it was older than the retention period`;
    case 'deliveryAbandoned':
      return `${address} dropped job ${itemId}, because the queue did not confirm that it had deleted it`;
    case 'diskWiped':
      return `the disk of ${address} was wiped, and job ${itemId} was stored only there`;
    default:
      return `nobody has job ${itemId} any more`;
  }
}
