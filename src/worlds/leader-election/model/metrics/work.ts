import { emptyDeque, type PersistentDeque } from '#engine/simulation/kernel/persistentDeque.ts';
import { getDataOrDisk, getProcess } from '#engine/simulation/kernel/processLookup.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { addDuration, type Durations, emptyDurations, slideWindow } from '#engine/simulation/metrics/slidingWindow.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import type { Params } from '../parameters.ts';
import { JOB_KINDS, type JobTracker, jobTrackerFold } from '../protocol/jobTracker.ts';
import type { Entry, Kind, View } from '../types.ts';

/** A job that was not assigned in time. */
type LateJob = { readonly jobId: number; readonly addedMicros: Micros };

/** Job statistics. */
export type JobStats = {
  readonly tracker: JobTracker;
  /** Jobs that have not reached the lateness threshold yet, oldest first. Some are already assigned. */
  readonly young: PersistentDeque<LateJob>;
  /** A job is late when it has waited longer than this for its assignment (see `getLateAfterMicros`). */
  readonly lateAfterMicros: Micros;
  readonly late: number;
  /** The last `MAX_RECENT_LATE` late jobs. */
  readonly recentLate: readonly LateJob[];
  /** The number of jobs currently on the job board. */
  readonly waiting: number;
  /** From arrival on the job board until storage accepts the first assignment. */
  readonly timeToAssign: Durations;
  readonly assignedTwice: number;
};

export function createJobStats(): JobStats {
  return {
    tracker: jobTrackerFold.start,
    young: emptyDeque(),
    lateAfterMicros: 0,
    late: 0,
    recentLate: [],
    waiting: 0,
    timeToAssign: emptyDurations(),
    assignedTwice: 0,
  };
}

const MAX_RECENT_LATE = 32;

export const WORK_KINDS: readonly Kind[] = [...JOB_KINDS, 'started', 'restarted', 'parameterChanged'];

/**
 * The lateness threshold. With a leader in place, a job takes one link delay to reach it, one assignment interval, the
 * preparation time, another link delay and a disk write. One more interval is added as slack.
 */
function getLateAfterMicros(parameters: Params): Micros {
  const roundTripMs = 2 * (parameters.linkMs + parameters.linkJitterMs);
  return msToMicros(
    roundTripMs + 2 * parameters.assignIntervalMs + parameters.prepareMs + parameters.storageDiskSyncMs,
  );
}

/** Counts the unassigned jobs that have passed the lateness threshold by `nowMicros`. */
export function markLateJobs(before: JobStats, nowMicros: Micros): JobStats {
  let { young, late, recentLate } = before;
  for (;;) {
    const oldest = young.front;
    if (oldest === undefined || oldest.addedMicros + before.lateAfterMicros >= nowMicros) break;
    young = young.popFront()![1];
    const job = before.tracker.open.get(oldest.jobId);
    if (job === undefined || job.isAssigned) continue;
    late++;
    recentLate = [...recentLate, oldest].slice(-MAX_RECENT_LATE);
  }
  return young === before.young ? before : { ...before, young, late, recentLate };
}

/** Applies a trace entry. */
export function updateJobStats(before: JobStats, entry: Entry, view: View): JobStats {
  const { kind, atMicros, address } = entry;
  if (kind === 'parameterChanged') return withLateAfter(before, view);
  let work = kind === 'started' ? withLateAfter(before, view) : before;
  if (JOB_KINDS.includes(kind)) work = applyJobEntry(markLateJobs(work, atMicros), entry, view);
  return address === BROKER ? withWaiting(work, view) : work;
}

function withLateAfter(work: JobStats, { parameters }: View): JobStats {
  const micros = getLateAfterMicros(parameters);
  return micros === work.lateAfterMicros ? work : { ...work, lateAfterMicros: micros };
}

function applyJobEntry(before: JobStats, entry: Entry, view: View): JobStats {
  const { kind, atMicros, data } = entry;
  const tracker = jobTrackerFold.step(before.tracker, entry, view);
  const work: JobStats = tracker === before.tracker ? before : { ...before, tracker };
  switch (kind) {
    case 'jobAdded': {
      if (tracker.submitted === before.tracker.submitted) return work;
      return { ...work, young: work.young.pushBack({ jobId: data.jobId, addedMicros: atMicros }) };
    }
    case 'writeAccepted': {
      const job = before.tracker.open.get(data.jobId);
      // A job that is no longer tracked is done, so it was assigned before.
      if (job === undefined || job.isAssigned) return { ...work, assignedTwice: work.assignedTwice + 1 };
      const timeToAssign = addDuration(slideWindow(work.timeToAssign, atMicros), atMicros, atMicros - job.addedMicros);
      return { ...work, timeToAssign };
    }
    default:
      return work;
  }
}

function withWaiting(work: JobStats, view: View): JobStats {
  const waiting = getDataOrDisk(getProcess(view, BROKER))?.waiting.length ?? 0;
  return waiting === work.waiting ? work : { ...work, waiting };
}
