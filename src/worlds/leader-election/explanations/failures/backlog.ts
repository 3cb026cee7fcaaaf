import { formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { capacityFor } from '#engine/failures/formulas.ts';
import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import { BROKER, RESULT_STORE } from '../../../common/model/addresses.ts';
import { STORAGE } from '../../model/protocol/addresses.ts';
import { getLeadershipStarts } from '../why/leadershipHistory.ts';
import { at, findCut, findStop, pickFault } from './conditions.ts';
import { STEP_DOWN_WITHOUT_DATA } from './procedures.ts';
import type { LeaderElectionFailure } from './types.ts';

/* Failures in which jobs pile up although there is a leader. */

export const workersDown: LeaderElectionFailure = {
  id: 'workers-down',
  harms: ['openJobs'],
  isGeneral: true,
  detect(run) {
    const { workers } = run.getParametersAt(run.endMs);
    if (workers === 0)
      return {
        cause: 'The number of workers is 0, so the leader has nobody to assign jobs to.',
        explanation: 'The leader only hands jobs out, and there was no worker to do them. So they piled up.',
        advice: 'Start workers.',
      };
    const now = at(run.endMs);
    const faults = Array.from({ length: workers }, (_, index) => createAddress('worker', index + 1)).map(
      (worker) =>
        findStop(run, worker, now) ?? findCut(run, STORAGE, worker, now) ?? findCut(run, worker, RESULT_STORE, now),
    );
    const fault = pickFault(run, faults);
    return (
      fault && {
        cause: `After ${fault.text}, the jobs that were assigned there stayed undone. The leader assigns jobs to all workers in turn, and doesn’t check their health.`,
        explanation:
          'The leader hands jobs to each worker in turn, without checking that they get done. One worker couldn’t finish any, so its jobs piled up.',
        fault,
        advice:
          'Bring the worker back. An election watches only the leader, so workers need their own failure detection: let an assignment expire, and make jobs idempotent.',
      }
    );
  },
};

export const leaderCannotWork: LeaderElectionFailure = {
  id: 'leader-cannot-work',
  harms: ['openJobs'],
  isGeneral: true,
  detect(run) {
    const leader = getLeadershipStarts(run).at(-1)?.address;
    if (leader === undefined) return undefined;
    const now = at(run.endMs);
    const cuts = [findCut(run, leader, STORAGE, now), findCut(run, BROKER, leader, now)];
    const fault = pickFault(run, [
      ...cuts,
      ...[BROKER, STORAGE, RESULT_STORE].map((store) => findStop(run, store, now)),
    ]);
    return (
      fault && {
        cause: `${run.capitalisedName(leader)} leads, but after ${fault.text}, it couldn’t get jobs done. The election doesn’t check whether the leader reaches its data.`,
        explanation: `${cuts.includes(fault) ? 'The leader was cut off from data that it needs, but no election checks for that' : 'Every job depends on a service that had stopped, and no leader can work around that'}. So jobs piled up unfinished.`,
        fault,
        advice: cuts.includes(fault)
          ? `Repair the network. ${STEP_DOWN_WITHOUT_DATA} Alert on progress, not only on leadership.`
          : 'Another leader would not help, because all of them need the same data. Repair that service, and replicate it.',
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
      explanation: `Jobs arrived faster than ${formatCounted(workers, 'worker')} could finish them. The leader only hands jobs out, so the extra ones piled up.`,
      fixes: [{ id: 'more-workers', changes: { workers: capacityFor(load) } }],
    };
  },
};
