import { BROKER, RESULT_STORE } from '../../../jobs/addresses.ts';
import type { ProducerData } from '../../../jobs/producer.ts';
import type { ResultStoreData } from '../../../jobs/resultStore.ts';
import type { Fresh } from '../../../kernel/fresh.ts';
import { emptyMap, type PersistentMap } from '../../../kernel/persistentMap.ts';
import type { Address, Fold, Micros, TraceEntry, WorldView } from '../../../kernel/types.ts';
import { type BrokerDisk, DEAD_LETTER_QUEUE } from './broker.ts';
import type { DeadLetterQueue } from './deadLetterQueue.machine.ts';
import type { ImageWorker } from './worker.ts';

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
  readonly losses: readonly Loss[];
  readonly lostCount: number;
  /** The latest losses, the newest last. The stage shows them falling. */
  readonly recentLosses: readonly Loss[];
  /** Dead letters that were thrown away, while the queue still waits to hear that they have arrived. */
  readonly thrownAway: readonly number[];
};

/** This many losses are kept with their reasons. The others are only counted. */
const LOSSES_KEPT = 200;
const RECENT_LOSSES = 8;

/** The kinds of entry that can move a job or lose it. */
const HEARS = [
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

const START: WorkTracker = {
  acknowledged: 0,
  open: emptyMap(),
  counts: { submitted: 0, started: 0, failed: 0, completed: 0, deadLettered: 0, lost: 0 },
  losses: [],
  lostCount: 0,
  recentLosses: [],
  thrownAway: [],
};

function copyOf(book: WorkTracker): Fresh<WorkTracker> {
  const { acknowledged, open, counts, losses, lostCount, recentLosses, thrownAway } = book;
  return { acknowledged, open, counts, losses, lostCount, recentLosses, thrownAway };
}

function copyOfItem(item: TrackedItem): Fresh<TrackedItem> {
  const { itemId, status, submittedMicros, firstStartMicros, endedMicros, starts, failures } = item;
  return { itemId, status, submittedMicros, firstStartMicros, endedMicros, starts, failures };
}

/** The tracker as a fold. Promises and measures use it. */
export const workTrackerFold: Fold<WorkTracker> = { id: 'workTracker', hears: HEARS, start: START, step: stepOnce };

/** The last step, cached: several folds use the tracker, and the step is a pure function. */
let last: { readonly book: WorkTracker; readonly entry: TraceEntry; readonly after: WorkTracker } | undefined;

function stepOnce(book: WorkTracker, entry: TraceEntry, view: WorldView): WorkTracker {
  if (last !== undefined && last.book === book && last.entry === entry) return last.after;
  const after = step(book, entry, view);
  last = { book, entry, after };
  return after;
}

function step(book: WorkTracker, entry: TraceEntry, view: WorldView): WorkTracker {
  const itemId = entry.data.itemId as number | undefined;
  switch (entry.kind) {
    case 'itemEnqueued':
      return submitted(book, itemId!, entry, view);
    case 'workStarted':
      return started(book, itemId!, entry);
    case 'effectApplied':
      return findLost(ended(book, itemId!, 'completed', entry), [itemId!], entry, view);
    case 'itemDeadLettered':
    case 'letterArrived':
      return ended(book, itemId!, 'deadLettered', entry);
    case 'workFailed':
      return findLost(failed(book, itemId!), [itemId!], entry, view);
    case 'letterExpired': {
      const after = findLost(book, [itemId!], entry, view);
      return after.open.has(itemId!) ? { ...after, thrownAway: [...after.thrownAway, itemId!] } : after;
    }
    case 'diskSynced':
      // If a queue is paused, its disk can delete a job long before the queue can report it.
      if (entry.address !== BROKER && entry.address !== DEAD_LETTER_QUEUE) return book;
      if (view.process(entry.address)?.status === 'paused') return findLost(book, allOpen(book), entry, view);
      return book.thrownAway.length > 0 ? heardOfLetters(book, entry, view) : book;
    case 'crashed':
    case 'left':
    case 'diskWiped':
      return findLost(book, allOpen(book), entry, view);
    case 'messageDropped': {
      const carried = itemsCarriedBy(entry.data.message as Carrier);
      return carried.length === 0 ? book : findLost(book, carried, entry, view);
    }
    default:
      return itemId === undefined ? book : findLost(book, [itemId], entry, view);
  }
}

/** The queue may have heard now that some of these letters had arrived, and so nobody has them any more. */
function heardOfLetters(book: WorkTracker, entry: TraceEntry, view: WorldView): WorkTracker {
  const expired = { ...entry, kind: 'letterExpired', address: DEAD_LETTER_QUEUE };
  const after = findLost(book, book.thrownAway, expired, view);
  const thrownAway = after.thrownAway.filter((itemId) => after.open.get(itemId)?.status === 'deadLettered');
  return { ...after, thrownAway };
}

/** By number, because the order of a map is not fixed. */
function allOpen(book: WorkTracker): readonly number[] {
  return [...book.open.keys()].sort((a, b) => a - b);
}

function count(book: WorkTracker, from: WorkStatus | undefined, to: WorkStatus): WorkTracker['counts'] {
  if (from === to) return book.counts;
  const { submitted, started, failed, completed, deadLettered, lost } = book.counts;
  const counts = { submitted, started, failed, completed, deadLettered, lost };
  if (from !== undefined) counts[from]--;
  counts[to]++;
  return counts;
}

/** Notes what has become of a job that is still open. */
function noted(book: WorkTracker, before: TrackedItem | undefined, item: TrackedItem): Fresh<WorkTracker> {
  const next = copyOf(book);
  next.open = book.open.set(item.itemId, item);
  next.counts = count(book, before?.status, item.status);
  return next;
}

function submitted(book: WorkTracker, itemId: number, entry: TraceEntry, view: WorldView): WorkTracker {
  const known = book.open.get(itemId);
  if (known !== undefined && known.status !== 'deadLettered') return book;
  // It is done and no longer tracked. A producer without an answer, or a doubled redrive, has sent it again.
  if (known === undefined && ledgerOf(view, 'data')?.has(itemId)) return book;
  const item: TrackedItem = {
    itemId,
    status: 'submitted',
    submittedMicros: known?.submittedMicros ?? entry.atMicros,
    firstStartMicros: known?.firstStartMicros,
    endedMicros: undefined,
    starts: known?.starts ?? 0,
    failures: known?.failures ?? 0,
  };
  const next = noted(book, known, item);
  if (known === undefined) next.acknowledged += 1;
  return next;
}

function started(book: WorkTracker, itemId: number, entry: TraceEntry): WorkTracker {
  const item = book.open.get(itemId);
  if (item === undefined) return book;
  const changed = copyOfItem(item);
  if (item.status === 'submitted' || item.status === 'failed') changed.status = 'started';
  changed.firstStartMicros ??= entry.atMicros;
  changed.starts += 1;
  return noted(book, item, changed);
}

function failed(book: WorkTracker, itemId: number): WorkTracker {
  const item = book.open.get(itemId);
  if (item === undefined) return book;
  const changed = copyOfItem(item);
  if (item.status === 'started') changed.status = 'failed';
  changed.failures += 1;
  return noted(book, item, changed);
}

/** The end is final, except that a dead letter can go back to the queue. */
function ended(book: WorkTracker, itemId: number, status: WorkStatus, entry: TraceEntry): WorkTracker {
  const item = book.open.get(itemId);
  if (item === undefined) return book;
  if (item.status === 'completed') return book;
  const changed = copyOfItem(item);
  changed.status = status;
  changed.endedMicros = entry.atMicros;
  return noted(book, item, changed);
}

/** Something disappeared. Finds the jobs among these that nobody has any more. */
function findLost(book: WorkTracker, itemIds: readonly number[], entry: TraceEntry, view: WorldView): WorkTracker {
  let after = book;
  const isHeld = holders(view, itemIds.length);
  for (const itemId of itemIds) {
    const item = after.open.get(itemId);
    if (item === undefined || isHeld(itemId)) continue;
    const next = copyOf(after);
    after = next;
    next.open = next.open.delete(itemId);
    if (item.status === 'completed') continue;
    if (ledgerOf(view, 'disk')?.has(itemId)) {
      // It took effect, but the result store crashed before it could report that.
      next.counts = count(next, item.status, 'completed');
    } else {
      // The queue deleted it because a worker gave up, so that worker lost it.
      const by = entry.kind === 'itemDeleted' ? (entry.data.by as Address) : entry.address;
      const because = reasonOf(itemId, entry);
      const loss: Loss = { itemId, atMicros: entry.atMicros, entryId: entry.id, because, by };
      next.counts = count(next, item.status, 'lost');
      if (next.losses.length < LOSSES_KEPT) next.losses = [...next.losses, loss];
      next.lostCount += 1;
      next.recentLosses = [...next.recentLosses, loss].slice(-RECENT_LOSSES);
    }
  }
  return after;
}

/** The results in memory (or on disk, if the store has crashed) for `data`; those on disk for `disk`. */
function ledgerOf(view: WorldView, where: 'data' | 'disk'): ResultStoreData['ledger'] | undefined {
  const store = view.process(RESULT_STORE);
  const known = where === 'disk' ? store?.disk : (store?.data ?? store?.disk);
  return (known as ResultStoreData | undefined)?.ledger;
}

/**
 * Whether any process or message still has the job: the broker, a running worker, the dead-letter queue, or a message on
 * its way. A producer that is still waiting for an answer counts too, because it will submit the job again. So does a
 * result that the store is writing. If the broker is running, both its memory and its disk count, because after a crash it
 * continues from the disk.
 */
export function isOnItsWay(itemId: number, view: WorldView): boolean {
  return holders(view, 1)(itemId);
}

/** For one job it looks until somebody has it; for more, it collects what all have only once. */
function holders(view: WorldView, count: number): (itemId: number) => boolean {
  const broker = view.process(BROKER);
  const queues = [broker?.data, broker?.disk].filter((queue) => queue !== undefined) as BrokerDisk[];
  let elsewhere: Set<number> | undefined;
  return (itemId) => {
    if (queues.some((queue) => queue.byItem.has(itemId))) return true;
    // In the store's memory but not yet on its disk: the result is being written.
    if (ledgerOf(view, 'data')?.has(itemId) && ledgerOf(view, 'disk')?.has(itemId) !== true) return true;
    if (count === 1) return isOutsideTheQueue(view, queues, (one) => one === itemId);
    if (elsewhere === undefined) {
      const found = new Set<number>();
      isOutsideTheQueue(view, queues, (one) => {
        found.add(one);
        return false;
      });
      elsewhere = found;
    }
    return elsewhere.has(itemId);
  };
}

/** Goes through all jobs that somebody outside the queue has, until `isIt` accepts one. */
function isOutsideTheQueue(view: WorldView, queues: readonly BrokerDisk[], isIt: (itemId: number) => boolean): boolean {
  for (const queue of queues) for (const letter of queue.outgoing.values()) if (isIt(letter.item.id)) return true;
  const deadLetters = view.process(DEAD_LETTER_QUEUE);
  for (const letters of [deadLetters?.data, deadLetters?.disk] as (DeadLetterQueue | undefined)[])
    for (const letter of letters?.letters ?? []) if (isIt(letter.item.id)) return true;
  for (const { message } of view.inFlight()) if (itemsCarriedBy(message).some(isIt)) return true;
  for (const address of view.addresses()) {
    const { kind, status, state, data } = view.process(address)!;
    if (status === 'crashed' || data === undefined) continue;
    if (kind === 'worker') {
      const { holding, fetched } = data as ImageWorker;
      for (const { item } of fetched) if (isIt(item.id)) return true;
      if (holding !== undefined && state.startsWith('working') && isIt(holding.item.id)) return true;
    } else if (kind === 'producer') {
      for (const { item } of (data as ProducerData).pending) if (isIt(item.id)) return true;
    }
  }
  return false;
}

type Carrier = {
  readonly kind: string;
  readonly item?: { readonly id: number };
  readonly letter?: { readonly item: { readonly id: number } };
  readonly itemId?: number;
  readonly others?: readonly { readonly item: { readonly id: number } }[];
};

/**
 * The jobs that a message carries (`submit`, `received`, `redrive`, `deadLetter`), or the job of the result that it carries
 * (`store`). None for messages that only mention a job.
 */
function itemsCarriedBy(message: object): readonly number[] {
  const { kind, item, letter, itemId, others = [] } = message as Carrier;
  const first = item?.id ?? letter?.item.id ?? (kind === 'store' ? itemId : undefined);
  return first === undefined ? [] : [first, ...others.map((one) => one.item.id)];
}

const DROPPED: { readonly [reason: string]: string } = {
  recipientDown: 'the recipient was down',
  noSuchRecipient: 'the recipient had left',
  partitioned: 'the network was split',
  cut: 'the link was cut',
  cutWhileInFlight: 'the link was cut while it was on its way',
  byHand: 'someone removed it',
};

function reasonOf(itemId: number, entry: TraceEntry): string {
  const { address, data } = entry;
  switch (entry.kind) {
    case 'crashed':
      return `${address} crashed with job ${itemId}, and nobody else knew about it`;
    case 'messageDropped': {
      const why = DROPPED[String(data.reason)];
      const what = (data.message as Carrier).kind === 'store' ? `the result of job ${itemId}` : `job ${itemId}`;
      return `the message with ${what} to ${address} was lost on the way${why === undefined ? '' : `: ${why}`}`;
    }
    case 'workFailed':
      return `${address} failed at job ${itemId} (${String(data.reason)}) after deleting it from the queue`;
    case 'itemDeleted':
      if (data.why === 'done') return `the result store ignored the only result of job ${itemId}`;
      return data.why === 'beforeWork'
        ? `the queue deleted job ${itemId} for ${String(data.by)}, which no longer has it`
        : `${String(data.by)} deleted job ${itemId} after its last attempt, and no dead-letter queue is set up`;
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
