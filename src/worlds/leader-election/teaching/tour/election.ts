import { getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { Instant } from '#engine/tours/tour.ts';
import { RESULT_STORE } from '../../../common/model/addresses.ts';
import { getCurrentPeriodMicros } from '../../model/metrics/leadership.ts';
import { type LeaderElectionTotals, leaderElectionTotals } from '../../model/metrics/totals.ts';
import { STORAGE } from '../../model/protocol/addresses.ts';
import type { View } from '../../model/types.ts';
import { listBelievers } from '../../picture/coordinatorProps.ts';
import { listWaitingJobs } from '../../picture/jobProps.ts';

/** One instant of the run, in the tour's words. */
export function readElection(instant: Instant) {
  const view = instant.view as unknown as View;
  const preparing = getProcesses(view, 'coordinator').filter(
    ({ data }) => data?.round !== undefined && data.round.checking === undefined,
  );
  const { ledger } = getProcess(view, STORAGE)!.data!;
  const assigned = ledger.filter(({ accepted }) => accepted).map(({ jobId }) => jobId);
  const { leaderless } = instant.fold<LeaderElectionTotals>(leaderElectionTotals.id).stats.leadership;
  return {
    /** The coordinators that think that they lead, even if they're frozen. */
    leaders: listBelievers(view).map(({ address }) => address),
    /** Those that have picked a job, and will write it without another check. */
    preparing: preparing.map(({ address }) => address),
    isAnyDown: getProcesses(view, 'coordinator').some(({ status }) => status === 'crashed'),
    waiting: listWaitingJobs(view).length,
    /** Accepted or refused, the newest last. */
    writes: ledger,
    repeatedJob: assigned.find((id, index) => assigned.indexOf(id) < index),
    ignoredResults: getProcess(view, RESULT_STORE)!.data!.recognised,
    /** The longest time without a leader so far. */
    outageMs: microsToMs(Math.max(leaderless.longestMicros, getCurrentPeriodMicros(leaderless, view.nowMicros))),
    inFlight: view.inFlight().map(({ message }) => message.kind),
  };
}

export type Election = ReturnType<typeof readElection>;
