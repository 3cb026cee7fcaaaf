import { BROKER } from '../../../jobs/addresses.ts';
import { emptyDeque, type PersistentDeque } from '../../../kernel/persistentDeque.ts';
import { getDataOrDisk, getProcess } from '../../../kernel/processLookup.ts';
import { microsOfMs } from '../../../kernel/time.ts';
import type { Micros } from '../../../kernel/types.ts';
import { addDuration, type Durations, noDurations, slide } from '../../../measures/window.ts';
import type { Params } from '../parameters.ts';
import { JOB_KINDS, type JobTracker, jobTrackerFold } from '../protocol/jobTracker.ts';
import type { Entry, Kind, View } from '../types.ts';

/** A job that was not assigned in time. */
export type LateJob = { readonly jobId: number; readonly addedMicros: Micros };

/** What happened to the jobs. */
export type Work = {
  readonly book: JobTracker;
  /** Jobs that may still become late, the oldest first. Some of them are already assigned. */
  readonly young: PersistentDeque<LateJob>;
  /** A job is late when it has waited longer than this to be assigned (see `lateAfterMicros`). */
  readonly lateAfterMicros: Micros;
  readonly late: number;
  /** The last 32 late jobs. */
  readonly recentLate: readonly LateJob[];
  /** Jobs on the job board now. */
  readonly waiting: number;
  /** From the arrival on the job board until storage accepted the first assignment. */
  readonly timeToAssign: Durations;
  readonly assignedTwice: number;
  readonly completions: number;
  readonly doneTwice: number;
};

export function noWork(): Work {
  return {
    book: jobTrackerFold.start,
    young: emptyDeque(),
    lateAfterMicros: 0,
    late: 0,
    recentLate: [],
    waiting: 0,
    timeToAssign: noDurations(),
    assignedTwice: 0,
    completions: 0,
    doneTwice: 0,
  };
}

const RECENT_LATE = 32;

export const WORK_KINDS: readonly Kind[] = [...JOB_KINDS, 'started', 'restarted', 'parameterChanged'];

/**
 * How long a job may wait before it is late. While a coordinator leads, it hears of the job (a link), looks at its list (an
 * interval), prepares the write and sends it (a link, a disk). One more interval is allowed on top.
 */
function lateAfterMicros(parameters: Params): Micros {
  const ways = 2 * (parameters.linkMs + parameters.linkJitterMs);
  return microsOfMs(ways + 2 * parameters.assignIntervalMs + parameters.prepareMs + parameters.storageDiskSyncMs);
}

/** Time has passed: jobs that have waited too long are late now. */
export function letJobsAge(before: Work, nowMicros: Micros): Work {
  let { young, late, recentLate } = before;
  for (;;) {
    const oldest = young.front;
    if (oldest === undefined || oldest.addedMicros + before.lateAfterMicros >= nowMicros) break;
    young = young.popFront()![1];
    const job = before.book.open.get(oldest.jobId);
    if (job === undefined || job.isAssigned) continue;
    late++;
    recentLate = [...recentLate, oldest].slice(-RECENT_LATE);
  }
  return young === before.young ? before : { ...before, young, late, recentLate };
}

/** After an entry. */
export function followWork(before: Work, entry: Entry, view: View): Work {
  const { kind, atMicros, address } = entry;
  if (kind === 'parameterChanged') return withLateAfter(before, view);
  let work = kind === 'started' ? withLateAfter(before, view) : before;
  if (JOB_KINDS.includes(kind)) work = followJob(letJobsAge(work, atMicros), entry, view);
  return address === BROKER ? withWaiting(work, view) : work;
}

function withLateAfter(work: Work, { parameters }: View): Work {
  const micros = lateAfterMicros(parameters);
  return micros === work.lateAfterMicros ? work : { ...work, lateAfterMicros: micros };
}

function followJob(before: Work, entry: Entry, view: View): Work {
  const { kind, atMicros, data } = entry;
  const book = jobTrackerFold.step(before.book, entry, view);
  const work = book === before.book ? before : { ...before, book };
  switch (kind) {
    case 'jobAdded': {
      if (book.submitted === before.book.submitted) return work;
      return { ...work, young: work.young.pushBack({ jobId: data.jobId, addedMicros: atMicros }) };
    }
    case 'writeAccepted': {
      const job = before.book.open.get(data.jobId);
      // A job that is no longer in the book was assigned before, and is done.
      if (job === undefined || job.isAssigned) return { ...work, assignedTwice: work.assignedTwice + 1 };
      const timeToAssign = addDuration(slide(work.timeToAssign, atMicros), atMicros, atMicros - job.addedMicros);
      return { ...work, timeToAssign };
    }
    case 'effectApplied':
      if (data.times > 1) return { ...work, doneTwice: work.doneTwice + 1 };
      return { ...work, completions: work.completions + 1 };
    default:
      return work;
  }
}

function withWaiting(work: Work, view: View): Work {
  const waiting = getDataOrDisk(getProcess(view, BROKER))?.waiting.length ?? 0;
  return waiting === work.waiting ? work : { ...work, waiting };
}
