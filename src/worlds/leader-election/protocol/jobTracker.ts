import { BROKER, RESULT_STORE } from '../../../jobs/addresses.ts';
import type { ProducerData } from '../../../jobs/producer.ts';
import type { ResultStoreData } from '../../../jobs/resultStore.ts';
import { spokenAddress } from '../../../kernel/addresses.ts';
import { emptyMap, type PersistentMap } from '../../../kernel/persistentMap.ts';
import type { Fold, Micros, TraceEntry, WorldView } from '../../../kernel/types.ts';
import { STORAGE } from './addresses.ts';
import type { AssignedWorker, Coordinator, JobBoard, Storage } from './types.ts';

/** A job that the job board has confirmed, and whose result is not stored yet. */
export type OpenJob = {
  readonly jobId: number;
  /** When it was on the disk of the job board. */
  readonly addedMicros: Micros;
  /** Storage has accepted an assignment of it. */
  readonly isAssigned: boolean;
};

/** A lost job: when, by which entry, and why. */
export type JobLoss = {
  readonly jobId: number;
  readonly atMicros: Micros;
  readonly entryId: number;
  readonly because: string;
};

/**
 * Follows all jobs through the trace. No process reads this. Finished jobs are only counted, so its size does not grow with the run.
 */
export type JobBook = {
  readonly submitted: number;
  readonly done: number;
  readonly open: PersistentMap<number, OpenJob>;
  /** Of those, jobs that are only left in lists of coordinators or in messages to them. A coordinator that gets a new list drops them. */
  readonly strays: readonly number[];
  /** The first losses, at most 64. */
  readonly losses: readonly JobLoss[];
  readonly lost: number;
};

const LOSSES_KEPT = 64;

const START: JobBook = { submitted: 0, done: 0, open: emptyMap(), strays: [], losses: [], lost: 0 };

/** Entries at which a job moves, or at which the last process that has it may be gone. */
export const JOB_KINDS: readonly string[] = [
  ...['jobAdded', 'jobAssigned', 'writeAccepted', 'workStarted', 'workSucceeded', 'effectApplied'],
  ...['duplicateRecognised', 'messageDelivered', 'messageDropped', 'crashed', 'diskWiped', 'left'],
];

/** The book as a fold, for promises and measures. */
export const jobBookFold: Fold<JobBook> = { id: 'jobBook', hears: JOB_KINDS, start: START, step: stepOnce };

/** The last step and its result. Several folds keep the same book, so the second one reuses the result. */
let last: { readonly book: JobBook; readonly entry: TraceEntry; readonly after: JobBook } | undefined;

function stepOnce(book: JobBook, entry: TraceEntry, view: WorldView): JobBook {
  if (last !== undefined && last.book === book && last.entry === entry) return last.after;
  const after = step(book, entry, view);
  last = { book, entry, after };
  return after;
}

function step(book: JobBook, entry: TraceEntry, view: WorldView): JobBook {
  const { kind, data } = entry;
  switch (kind) {
    case 'jobAdded':
      return added(book, data.jobId as number, entry);
    case 'writeAccepted':
      return lookAfter(assigned(book, data.jobId as number), [data.jobId as number], entry, view);
    case 'effectApplied':
    case 'duplicateRecognised':
      return lookAfter(book, [data.itemId as number], entry, view);
    case 'messageDelivered':
      return book.strays.length === 0 ? book : lookAfter(book, book.strays, entry, view);
    case 'messageDropped': {
      const carried = jobCarriedBy(data.message as object);
      if (carried === undefined && book.strays.length > 0) return lookAfter(book, book.strays, entry, view);
      return carried === undefined ? book : lookAfter(book, [carried], entry, view);
    }
    case 'crashed':
    case 'diskWiped':
    case 'left':
      return lookAfter(book, allOpen(book), entry, view);
    default:
      return lookAfter(book, [data.jobId as number], entry, view);
  }
}

/** In the order of their numbers, because the order of a map is not defined. */
function allOpen({ open }: JobBook): readonly number[] {
  return [...open.keys()].sort((a, b) => a - b);
}

function added(book: JobBook, jobId: number, { atMicros }: TraceEntry): JobBook {
  if (book.open.has(jobId)) return book;
  const job: OpenJob = { jobId, addedMicros: atMicros, isAssigned: false };
  return { ...book, submitted: book.submitted + 1, open: book.open.set(jobId, job) };
}

function assigned(book: JobBook, jobId: number): JobBook {
  const job = book.open.get(jobId);
  if (job === undefined || job.isAssigned) return book;
  return { ...book, open: book.open.set(jobId, { ...job, isAssigned: true }) };
}

/** Checks whether each of these jobs is done, still on its way, or lost. */
function lookAfter(book: JobBook, jobIds: readonly number[], entry: TraceEntry, view: WorldView): JobBook {
  let next = book;
  const isHeld = holdersOf(view, jobIds.length);
  for (const jobId of jobIds) {
    if (!next.open.has(jobId)) continue;
    if (resultsOf(view, 'disk')?.has(jobId)) {
      next = { ...without(next, jobId), done: next.done + 1 };
    } else if (isHeld(jobId)) {
      next = withStray(next, jobId, false);
    } else if (isListed(jobId, view)) {
      next = withStray(next, jobId, true);
    } else {
      const loss: JobLoss = { jobId, atMicros: entry.atMicros, entryId: entry.id, because: reasonOf(jobId, entry) };
      next = {
        ...without(next, jobId),
        losses: next.losses.length < LOSSES_KEPT ? [...next.losses, loss] : next.losses,
        lost: next.lost + 1,
      };
    }
  }
  return next;
}

function without(book: JobBook, jobId: number): JobBook {
  return { ...withStray(book, jobId, false), open: book.open.delete(jobId) };
}

function withStray(book: JobBook, jobId: number, isStray: boolean): JobBook {
  const { strays } = book;
  if (strays.includes(jobId) === isStray) return book;
  return { ...book, strays: isStray ? [...strays, jobId] : strays.filter((one) => one !== jobId) };
}

/** Whether a running coordinator may still assign it: it is on its list, or in a message from or to a coordinator. */
function isListed(jobId: number, view: WorldView): boolean {
  const isSaid = view.inFlight().some(({ message }) => {
    const { kind, jobId: about, jobs } = message as { kind: string; jobId?: number; jobs?: readonly number[] };
    return kind === 'write' || kind === 'jobAdded' ? about === jobId : kind === 'listed' && jobs?.includes(jobId);
  });
  return (
    isSaid ||
    view.addresses().some((address) => {
      const { kind, status, data } = view.process(address)!;
      if (kind !== 'coordinator' || status === 'crashed' || data === undefined) return false;
      const { jobs, round, writing } = data as Coordinator;
      return jobs.includes(jobId) || [...(round?.assignments ?? []), ...writing].some((one) => one.jobId === jobId);
    })
  );
}

function resultsOf(view: WorldView, where: 'data' | 'disk'): ResultStoreData['ledger'] | undefined {
  return (view.process(RESULT_STORE)?.[where] as ResultStoreData | undefined)?.ledger;
}

/** Finds out which jobs are still on their way. For one job it stops as soon as it is found; for many it collects all of them once. */
function holdersOf(view: WorldView, count: number): (jobId: number) => boolean {
  if (count === 1) {
    return (jobId) => {
      for (const held of heldJobs(view)) if (held === jobId) return true;
      return resultsOf(view, 'data')?.has(jobId) === true;
    };
  }
  const all = new Set(heldJobs(view));
  return (jobId) => all.has(jobId) || resultsOf(view, 'data')?.has(jobId) === true;
}

/**
 * Jobs on their way; some appear several times. They are in an unfinished assignment of storage (which repeats it until the worker
 * has reported), with a running worker, in a message, with a producer that got no confirmation and submits again, or on the job
 * board. For storage and job board both memory and disk count, because after a crash the disk is what remains. The job board comes
 * last, because it may be long.
 */
function* heldJobs(view: WorldView): Generator<number> {
  const storage = view.process(STORAGE);
  for (const one of [storage?.data, storage?.disk] as (Storage | undefined)[])
    for (const { jobId, isFinished } of one?.open ?? []) if (!isFinished) yield jobId;
  for (const address of view.addresses()) {
    const { kind, status, data } = view.process(address)!;
    if (status === 'crashed' || data === undefined) continue;
    if (kind === 'worker') {
      const { task, line } = data as AssignedWorker;
      for (const one of [task, ...line]) if (one !== undefined) yield one.jobId;
    } else if (kind === 'producer') {
      for (const { item } of (data as ProducerData).pending) yield item.id;
    }
  }
  for (const { message } of view.inFlight()) {
    const carried = jobCarriedBy(message);
    if (carried !== undefined) yield carried;
  }
  const board = view.process(BROKER);
  for (const list of [board?.data, board?.disk] as (JobBoard | undefined)[]) yield* list?.waiting ?? [];
}

/** The job whose assignment or result is in this message; undefined if the message only mentions a job. */
function jobCarriedBy(message: object): number | undefined {
  const { kind, jobId, itemId } = message as { kind: string; jobId?: number; itemId?: number };
  return kind === 'assignment' ? jobId : kind === 'store' ? itemId : undefined;
}

function reasonOf(jobId: number, { kind, address, data }: TraceEntry): string {
  const who = spokenAddress(address);
  switch (kind) {
    case 'crashed':
      return `${who} crashed, and nothing else had job ${jobId}`;
    case 'diskWiped':
      return `the disk of ${who} was wiped, and job ${jobId} was stored only there`;
    case 'messageDropped': {
      const what = (data.message as { kind: string }).kind === 'store' ? `the result of job ${jobId}` : `job ${jobId}`;
      return `the message with ${what} to ${who} got lost`;
    }
    case 'messageDelivered':
      return `the job board no longer has job ${jobId}, and ${who} has removed it from its own list`;
    case 'jobAssigned':
      return `the job board removed job ${jobId} from its list, but storage has no assignment of it`;
    default:
      return `no process has job ${jobId} any more`;
  }
}
