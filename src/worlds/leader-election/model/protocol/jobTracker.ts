import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import { type ChunkedVector, emptyVector } from '#engine/simulation/kernel/chunkedVector.ts';
import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Fold, Micros } from '#engine/simulation/kernel/types.ts';
import { BROKER, RESULT_STORE } from '../../../common/model/addresses.ts';
import type { ResultStoreData } from '../../../common/model/resultStore.ts';
import type { Entry, Kind, LeaderElection, View } from '../types.ts';
import { STORAGE } from './addresses.ts';
import type { ElectionMessage } from './messages.ts';

/** A job that the job board has acknowledged, and whose result is not stored yet. */
type OpenJob = {
  readonly jobId: number;
  /** When the job reached the job board's disk. */
  readonly addedMicros: Micros;
  /** Whether storage has accepted an assignment for the job. */
  readonly isAssigned: boolean;
  /** The number of its latest assignment, which indexes storage's open assignments. */
  readonly assignmentNumber?: number | undefined;
};

type JobLoss = {
  readonly jobId: number;
  readonly atMicros: Micros;
  readonly entryId: number;
  readonly because: string;
};

/**
 * Tracks all jobs through the trace. No process reads this. Finished jobs are only counted, so the state does not grow
 * with the run.
 */
export type JobTracker = {
  readonly submitted: number;
  readonly done: number;
  readonly open: PersistentMap<number, OpenJob>;
  /**
   * Open jobs that survive only in coordinators' lists or messages. A coordinator drops them when it receives a new
   * list.
   */
  readonly strays: readonly number[];
  /** Every loss, the oldest first, so that *Why?* can explain any of them. */
  readonly losses: ChunkedVector<JobLoss>;
  readonly lost: number;
};

const INITIAL_TRACKER: JobTracker = {
  submitted: 0,
  done: 0,
  open: emptyMap(),
  strays: [],
  losses: emptyVector(),
  lost: 0,
};

/** Entry kinds at which a job moves, or at which its last holder may disappear. */
export const JOB_KINDS: readonly Kind[] = [
  'jobAdded',
  'jobAssigned',
  'writeAccepted',
  'workStarted',
  'workSucceeded',
  'effectApplied',
  'duplicateRecognised',
  'messageDelivered',
  'messageDropped',
  'crashed',
  'diskWiped',
  'left',
];

/** Shared by invariants and metrics. */
export const jobTrackerFold: Fold<JobTracker, LeaderElection> = {
  id: 'jobBook',
  entryKinds: JOB_KINDS,
  start: INITIAL_TRACKER,
  step: memoizedStep,
};

/** Memoizes the last step: several folds run the same tracker on the same entry. */
let last: { readonly tracker: JobTracker; readonly entry: Entry; readonly after: JobTracker } | undefined;

function memoizedStep(tracker: JobTracker, entry: Entry, view: View): JobTracker {
  if (last !== undefined && last.tracker === tracker && last.entry === entry) return last.after;
  const after = step(tracker, entry, view);
  last = { tracker, entry, after };
  return after;
}

function step(tracker: JobTracker, entry: Entry, view: View): JobTracker {
  const { kind, data } = entry;
  switch (kind) {
    case 'jobAdded':
      return addJob(tracker, data.jobId, entry);
    case 'writeAccepted':
      return checkJobs(markAssigned(tracker, data.jobId, view), [data.jobId], entry, view);
    case 'effectApplied':
    case 'duplicateRecognised':
      return checkJobs(tracker, [data.itemId], entry, view);
    case 'messageDelivered':
      return tracker.strays.length === 0 ? tracker : checkJobs(tracker, tracker.strays, entry, view);
    case 'messageDropped': {
      const carried = getCarriedJobId(data.message);
      if (carried === undefined && tracker.strays.length > 0) return checkJobs(tracker, tracker.strays, entry, view);
      return carried === undefined ? tracker : checkJobs(tracker, [carried], entry, view);
    }
    case 'crashed':
    case 'diskWiped':
    case 'left':
      return checkJobs(tracker, getOpenJobIds(tracker), entry, view);
    case 'jobAssigned':
    case 'workStarted':
    case 'workSucceeded':
      return checkJobs(tracker, [data.jobId], entry, view);
    default:
      return tracker;
  }
}

/** Sorted, because the map's iteration order is undefined. */
function getOpenJobIds({ open }: JobTracker): readonly number[] {
  return [...open.keys()].sort((a, b) => a - b);
}

function addJob(tracker: JobTracker, jobId: number, { atMicros }: Entry): JobTracker {
  if (tracker.open.has(jobId)) return tracker;
  const job: OpenJob = { jobId, addedMicros: atMicros, isAssigned: false };
  return { ...tracker, submitted: tracker.submitted + 1, open: tracker.open.set(jobId, job) };
}

function markAssigned(tracker: JobTracker, jobId: number, view: View): JobTracker {
  const job = tracker.open.get(jobId);
  if (job === undefined) return tracker;
  const assignmentNumber = getStoredAssignments(view).findLast((assignment) => assignment.jobId === jobId)?.number;
  return { ...tracker, open: tracker.open.set(jobId, { ...job, isAssigned: true, assignmentNumber }) };
}

/** Checks whether each of these jobs is done, still in progress, or lost. */
function checkJobs(tracker: JobTracker, jobIds: readonly number[], entry: Entry, view: View): JobTracker {
  let next = tracker;
  const isHeld = createHeldCheck(view, jobIds.length);
  for (const jobId of jobIds) {
    const job = next.open.get(jobId);
    if (job === undefined) continue;
    if (getResults(view, 'disk')?.has(jobId)) {
      next = { ...withoutJob(next, jobId), done: next.done + 1 };
    } else if (hasUnfinishedAssignment(job, view) || isHeld(jobId)) {
      next = withStray(next, jobId, false);
    } else if (isListed(jobId, view)) {
      next = withStray(next, jobId, true);
    } else {
      const loss: JobLoss = { jobId, atMicros: entry.atMicros, entryId: entry.id, because: describeLoss(jobId, entry) };
      next = {
        ...withoutJob(next, jobId),
        losses: next.losses.append(loss),
        lost: next.lost + 1,
      };
    }
  }
  return next;
}

function withoutJob(tracker: JobTracker, jobId: number): JobTracker {
  return { ...withStray(tracker, jobId, false), open: tracker.open.delete(jobId) };
}

function withStray(tracker: JobTracker, jobId: number, isStray: boolean): JobTracker {
  const { strays } = tracker;
  if (strays.includes(jobId) === isStray) return tracker;
  return { ...tracker, strays: isStray ? [...strays, jobId] : strays.filter((item) => item !== jobId) };
}

/**
 * Whether a running coordinator may still assign the job: it is on its list, or in a message from or to a coordinator.
 */
function isListed(jobId: number, view: View): boolean {
  const isInFlight = view.inFlight().some(({ message }) => {
    if (message.kind === 'write' || message.kind === 'jobAdded') return message.jobId === jobId;
    return message.kind === 'listed' && message.jobs.includes(jobId);
  });
  return (
    isInFlight ||
    view.addresses().some((address) => {
      const { kind, status, data } = view.process(address)!;
      if (kind !== 'coordinator' || status === 'crashed' || data === undefined) return false;
      const { jobs, round, writing } = data;
      return jobs.includes(jobId) || [...(round?.assignments ?? []), ...writing].some((item) => item.jobId === jobId);
    })
  );
}

/** Sorted by number, because storage only appends. */
const getStoredAssignments = (view: View) => getProcess(view, STORAGE)?.disk?.open ?? [];

/** A binary search. Storage resends its whole backlog, so a scan for each dropped assignment would take quadratic time. */
function hasUnfinishedAssignment({ jobId, assignmentNumber }: OpenJob, view: View): boolean {
  if (assignmentNumber === undefined) return false;
  const assignments = getStoredAssignments(view);
  let low = 0;
  let high = assignments.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (assignments[middle]!.number < assignmentNumber) low = middle + 1;
    else high = middle;
  }
  const found = assignments[low];
  return found?.jobId === jobId && !found.isFinished;
}

function getResults(view: View, where: 'data' | 'disk'): ResultStoreData['ledger'] | undefined {
  return getProcess(view, RESULT_STORE)?.[where]?.ledger;
}

/**
 * Returns a predicate for whether a job is still held somewhere. For a single job it searches with an early exit; for
 * several it builds a set once.
 */
function createHeldCheck(view: View, count: number): (jobId: number) => boolean {
  if (count === 1) {
    return (jobId) => {
      for (const held of listHeldJobs(view)) if (held === jobId) return true;
      return getResults(view, 'data')?.has(jobId) === true;
    };
  }
  const all = new Set(listHeldJobs(view));
  return (jobId) => all.has(jobId) || getResults(view, 'data')?.has(jobId) === true;
}

/**
 * Yields the ids of held jobs, possibly with duplicates. A job is held by an unfinished assignment in storage (which
 * resends it until the worker reports back), a running worker, a message, a producer that will resubmit it, or the job
 * board. For storage and the job board both memory and disk count, because the disk survives a crash. The job board
 * comes last, because its list may be long.
 */
function* listHeldJobs(view: View): Generator<number> {
  const storage = getProcess(view, STORAGE);
  for (const item of [storage?.data, storage?.disk])
    for (const { jobId, isFinished } of item?.open ?? []) if (!isFinished) yield jobId;
  for (const address of view.addresses()) {
    const { kind, status, data } = view.process(address)!;
    if (status === 'crashed' || data === undefined) continue;
    if (kind === 'worker') {
      const { task, line } = data;
      for (const item of [task, ...line]) if (item !== undefined) yield item.jobId;
    } else if (kind === 'producer') {
      for (const { item } of data.pending) yield item.id;
    }
  }
  for (const { message } of view.inFlight()) {
    const carried = getCarriedJobId(message);
    if (carried !== undefined) yield carried;
  }
  const board = getProcess(view, BROKER);
  for (const list of [board?.data, board?.disk]) yield* list?.waiting ?? [];
}

/** The job whose assignment or result this message carries; undefined if it only mentions a job. */
function getCarriedJobId(message: ElectionMessage): number | undefined {
  if (message.kind === 'assignment') return message.jobId;
  return message.kind === 'store' ? message.itemId : undefined;
}

function describeLoss(jobId: number, { kind, address, data }: Entry): string {
  const who = formatAddress(address);
  switch (kind) {
    case 'crashed':
      return `${who} crashed, and nothing else had job ${jobId}`;
    case 'diskWiped':
      return `the disk of ${who} was wiped, and job ${jobId} was stored only there`;
    case 'messageDropped': {
      const what = data.message.kind === 'store' ? `the result of job ${jobId}` : `job ${jobId}`;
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
