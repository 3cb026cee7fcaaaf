import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { capacityFor, HEADROOM } from '#engine/failures/formulas.ts';
import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import { BROKER, RESULT_STORE } from '../../../common/model/addresses.ts';
import { STORAGE } from '../../model/protocol/addresses.ts';
import { getJobsInProgress } from '../harms.ts';
import { getLeadershipStarts } from '../why/leadershipHistory.ts';
import { findCut, findStop, type PeriodMs, pickFault } from './conditions.ts';
import { STEP_DOWN_WITHOUT_DATA } from './procedures.ts';
import type { LeaderElectionEvidence, LeaderElectionFailure } from './types.ts';

/* Failures in which jobs pile up although there is a leader. */

/** The end of the run, with the time before it in which a job can't have been finished yet. */
function getLastRound(run: LeaderElectionEvidence): PeriodMs {
  const { assignIntervalMs, prepareMs, processingMs, linkMs } = run.getParametersAt(run.endMs);
  return { fromMs: run.endMs - assignIntervalMs - prepareMs - processingMs - 5 * linkMs, toMs: run.endMs };
}

export const workersDown: LeaderElectionFailure = {
  id: 'workers-down',
  harms: ['openJobs'],
  isGeneral: true,
  detect(run) {
    const { workers } = run.getParametersAt(run.endMs);
    if (workers === 0)
      return {
        cause: 'The number of workers is 0, so the leader has nobody to assign jobs to.',
        explanation: 'The leader only assigns jobs, and there was no worker to do them. So they piled up.',
        advice: 'Start workers.',
      };
    const now = getLastRound(run);
    const faults = Array.from({ length: workers }, (_, index) => createAddress('worker', index + 1)).map(
      (worker) =>
        findStop(run, worker, now) ?? findCut(run, STORAGE, worker, now) ?? findCut(run, worker, RESULT_STORE, now),
    );
    const fault = pickFault(run, faults);
    return (
      fault && {
        cause: `After ${fault.text}, the jobs that were assigned there stayed undone. The leader assigns jobs to all workers in turn, and doesn’t check their health.`,
        explanation:
          'The leader assigns jobs to each worker in turn, without checking that they get done. One worker couldn’t finish any, so its jobs piled up.',
        fault,
        advice:
          'Watch the workers too, and give a silent worker’s jobs to another. A job may then run twice, so make that harmless (“idempotency”).',
      }
    );
  },
};

export const leaderCannotWork: LeaderElectionFailure = {
  id: 'leader-cannot-work',
  harms: ['openJobs', 'leaderlessMs'],
  isGeneral: true,
  detect(run, harmId) {
    const leader = getLeadershipStarts(run).at(-1)?.address;
    if (leader === undefined) return undefined;
    const now = getLastRound(run);
    const cuts = [findCut(run, leader, STORAGE, now), findCut(run, BROKER, leader, now)];
    const stops = [BROKER, STORAGE, RESULT_STORE].map((store) => findStop(run, store, now));
    const fault = pickFault(run, harmId === 'openJobs' ? [...cuts, ...stops] : cuts);
    return (
      fault && {
        cause: `${run.capitalisedName(leader)} leads, but after ${fault.text}, it couldn’t get jobs done. The election doesn’t check whether the leader reaches its data.`,
        explanation: `${cuts.includes(fault) ? 'The leader was cut off from data that it needs, but no election checks for that' : 'Every job depends on a service that had stopped, and no leader can work around that'}. So ${harmId === 'openJobs' ? 'jobs piled up unfinished' : 'it kept the lead, and nobody assigned jobs'}.`,
        fault,
        // The playground counts this as downtime, but it doesn't explain any time in which nobody leads.
        expectedDelayMs: 0,
        advice: cuts.includes(fault)
          ? `Repair the network. ${STEP_DOWN_WITHOUT_DATA}`
          : 'Another leader wouldn’t help, because they all need that service. Keep it running on several machines (“replication”).',
      }
    );
  },
};

export const backlog: LeaderElectionFailure = {
  id: 'backlog',
  harms: ['openJobs'],
  isGeneral: true,
  detect(run) {
    const { workers, processingMs, linkMs } = run.getParametersAt(run.endMs);
    // A worker waits until its result is saved.
    const load = run.getLoad((parameters) => parameters.processingMs + 2 * parameters.linkMs);
    if (workers === 0 || load <= workers) return undefined;
    return {
      cause: `A job takes ${formatMs(processingMs + 2 * linkMs)} until its result is saved, so the arriving jobs need ${formatCounted(Math.ceil(load), 'worker')}. There ${workers === 1 ? 'is' : 'are'} only ${workers}.`,
      explanation: `Jobs arrived faster than ${formatCounted(workers, 'worker')} could finish them. The leader doesn’t do jobs itself, so the extra ones piled up.`,
      fixes: [{ id: 'more-workers', changes: { workers: capacityFor(load) } }],
    };
  },
};

export const slowNetwork: LeaderElectionFailure = {
  id: 'slow-network',
  harms: ['openJobs'],
  isGeneral: true,
  detect(run) {
    const parameters = run.getParametersAt(run.endMs);
    const [before, now] = [
      getJobsInProgress({ ...parameters, linkMs: run.parameters.linkMs }),
      getJobsInProgress(parameters),
    ];
    const openJobs = run.metric('openJobs');
    if (now <= before || HEADROOM * (now - before) < openJobs - before) return undefined;
    const delay = formatExactMs(parameters.linkMs);
    return {
      cause: `The network delay rose to ${delay}, so about ${formatCounted(Math.round(now), 'job')} are on their way at any time.`,
      explanation: `A job needs several messages to reach its result, and each of them took ${delay}. So every job stayed unfinished for longer, while new ones kept arriving.`,
      advice: 'Find out what slows the network down, or move the machines closer together.',
    };
  },
};
