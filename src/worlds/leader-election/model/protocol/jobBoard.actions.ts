import type { EffectOf, EventOf, ResultOf } from '#engine/simulation/machines/typedMachine.ts';
import type { Params } from '../parameters.ts';
import { getCoordinators } from './addresses.ts';
import { appendBounded } from './boundedList.ts';
import { effectsFor } from './effects.ts';
import type { JobBoardSpec } from './specs.ts';
import type { JobBoard } from './types.ts';

/*
 * The job board has the list of jobs that are not assigned yet. It tells every coordinator once about each job that is added or
 * gone, and sends the whole list on request. It doesn't know which coordinator leads.
 */

type Effect = EffectOf<JobBoardSpec>;
type Result = ResultOf<JobBoardSpec>;

const { send, note } = effectsFor<JobBoardSpec>();

export const NEW_JOB_BOARD: JobBoard = { waiting: [], submitted: 0, assigned: 0, assignedLately: [] };

const MAX_RECENTLY_ASSIGNED = 256;
const MAX_JOBS_PER_LIST = 64;

/** Writes all data to disk. `afterSync` waits for the write. */
function persist(board: JobBoard, afterSync: readonly Effect[]): Result {
  const { waiting, submitted, assigned, assignedLately } = board;
  const disk = { waiting, submitted, assigned, assignedLately };
  return { next: board, effects: [{ kind: 'persist', disk, then: afterSync }] };
}

export function boot(_: JobBoard, { disk = NEW_JOB_BOARD }: EventOf<JobBoardSpec, 'boot'>): Result {
  return persist(disk, []);
}

/** A job is acknowledged once it is on disk. A known job is acknowledged again. */
export function addJob(board: JobBoard, { message, from, env }: EventOf<JobBoardSpec, 'submit'>): Result {
  const jobId = message.item.id;
  const ack = send(from, { kind: 'submitted', key: message.key, itemId: jobId });
  if (board.waiting.includes(jobId) || board.assignedLately.includes(jobId)) return persist(board, [ack]);
  const next = { ...board, waiting: [...board.waiting, jobId], submitted: board.submitted + 1 };
  return persist(next, [ack, note({ kind: 'jobAdded', jobId }), ...broadcast('jobAdded', jobId, env.parameters)]);
}

/** Storage has accepted an assignment. If the job was assigned before, it is no longer on the list. */
export function removeJob(board: JobBoard, { message, from, env }: EventOf<JobBoardSpec, 'assigned'>): Result {
  const { key, number, jobId } = message;
  const ack = send(from, { kind: 'noted', key, number });
  if (!board.waiting.includes(jobId)) return persist(board, [ack]);
  const next = {
    ...board,
    waiting: board.waiting.filter((id) => id !== jobId),
    assigned: board.assigned + 1,
    assignedLately: appendBounded(board.assignedLately, jobId, MAX_RECENTLY_ASSIGNED),
  };
  return persist(next, [ack, note({ kind: 'jobAssigned', jobId }), ...broadcast('jobGone', jobId, env.parameters)]);
}

export function sendList({ waiting }: JobBoard, { from }: EventOf<JobBoardSpec, 'list'>): Result {
  return { effects: [send(from, { kind: 'listed', jobs: waiting.slice(0, MAX_JOBS_PER_LIST) })] };
}

function broadcast(kind: 'jobAdded' | 'jobGone', jobId: number, parameters: Params): readonly Effect[] {
  return getCoordinators(parameters).map((to) => send(to, { kind, key: `${jobId}.${to}`, jobId }));
}
