import {
  type Backlog,
  findSlowWait,
  findStoppedWait,
  findUnreachableWait,
  IN_PROGRESS,
  inState,
  type Wait,
  waitsFor,
} from '#engine/narration/waits.ts';
import { getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { findRaisedLoss } from '../../../common/explanations/jobImpediments.ts';
import { findCallWait, findUploadWait, toUnfinishedJobs } from '../../../common/explanations/jobWaits.ts';
import { BROKER, RESULT_STORE } from '../../../common/model/addresses.ts';
import { type LeaderElectionTotals, leaderElectionTotals } from '../../model/metrics/totals.ts';
import { STORAGE } from '../../model/protocol/addresses.ts';
import type { ElectionHistory } from '../../model/types.ts';
import { findActingLeader } from './leadershipHistory.ts';
import { explainNoLeader } from './noLeader.ts';

const getOpenJobs = (run: ElectionHistory) =>
  run.recorded.fold<LeaderElectionTotals>(leaderElectionTotals.id).stats.work.tracker.open;

export function getBacklog(run: ElectionHistory): Backlog {
  const open = getOpenJobs(run);
  const workers = new Map(run.all('writeAccepted').map(({ data }) => [data.jobId, data.worker]));
  const unassigned = getAssignmentWait(run);
  function getWait(id: number): Wait {
    if (!open.has(id)) return findUploadWait(id, BROKER, run) ?? IN_PROGRESS;
    const worker = workers.get(id);
    return worker === undefined ? unassigned : getWorkerWait(id, worker, run);
  }
  return toUnfinishedJobs([...open.keys()], run, (id) => withLossRate(getWait(id), run));
}

const withLossRate = (wait: Wait, run: ElectionHistory): Wait =>
  wait.reason === 'lostMessage' || wait.reason === 'retry'
    ? { ...wait, explain: () => [...findRaisedLoss(run), ...(wait.explain?.() ?? [])] }
    : wait;

function getAssignmentWait(run: ElectionHistory): Wait {
  const leader = findActingLeader(run)?.address;
  if (leader === undefined)
    return waitsFor('leader', 'a leader', () => explainNoLeader(run, run.recorded.end.nowMicros)?.sentences ?? []);
  return (
    findUnreachableWait(leader, BROKER, run) ??
    findUnreachableWait(leader, STORAGE, run) ??
    findSlowWait(leader, run) ??
    waitsFor('inProgress', 'the leader’s next assignments')
  );
}

function getWorkerWait(jobId: number, worker: Address, run: ElectionHistory): Wait {
  const explain = () => [
    `A leader assigns jobs to the workers in turn, and never takes one back from ${run.name(worker)}.`,
  ];
  const stopped = findStoppedWait(worker, run, explain);
  if (stopped) return stopped;
  const { task, line } = getProcess(run.recorded.end, 'worker', worker)!.data!;
  if (![task, ...line].some((held) => held?.jobId === jobId)) {
    const isOnItsWay = run.recorded.end
      .inFlight()
      .some(({ message }) => message.kind === 'assignment' && message.jobId === jobId);
    const resend = waitsFor('lostMessage', 'storage to send the assignment again');
    return findUnreachableWait(worker, STORAGE, run) ?? (isOnItsWay ? IN_PROGRESS : resend);
  }
  return (
    findCallWait(worker, RESULT_STORE, run) ??
    findSlowWait(worker, run, explain) ??
    (task?.jobId === jobId
      ? IN_PROGRESS
      : inState('freeWorker', 'queued at a busy worker', () => [describeCopies(run)]))
  );
}

/** A worker's queue in the picture counts assignments, and a job can have several. */
function describeCopies(run: ElectionHistory): string | undefined {
  const uncounted = new Set(getOpenJobs(run).keys());
  const held = getProcesses(run.recorded.end, 'worker').flatMap(({ data }) => [...(data?.line ?? [])]);
  const count = held.filter(({ jobId }) => !uncounted.delete(jobId)).length;
  return count > 1 ? `The workers’ queues also hold ${count} extra copies of jobs.` : undefined;
}
