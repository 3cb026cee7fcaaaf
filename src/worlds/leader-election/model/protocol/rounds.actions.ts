import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import { MICROS_PER_MS, microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { EventOf } from '#engine/simulation/machines/typedMachine.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import { hasLockService, STORAGE } from './addresses.ts';
import { appendBounded } from './boundedList.ts';
import {
  type Effect,
  type Env,
  type Event,
  note,
  type Result,
  raiseHighestToken,
  send,
  startTimer,
} from './coordinator.ts';
import type { WriteRequest } from './messages.ts';
import { closeRequest, getNextRequestId, isPending, sendRequest } from './requests.ts';
import { ACCEPT } from './rules.ts';
import type { CoordinatorSpec } from './specs.ts';
import { getReplyTimeoutMs } from './timing.ts';
import type { Assignment, Coordinator } from './types.ts';

/*
 * The work of a leader, in rounds. At each full interval of its own clock it reads its list of jobs, prepares the assignments,
 * and writes them. Time passes between reading and writing, and this world is about that gap.
 */

const MAX_JOBS_PER_ROUND = 10;
const MAX_RECENTLY_ASSIGNED = 128;

/** A leader fetches the whole list at this interval, because updates can get lost. */
const LIST_INTERVAL_MS = 5_000;

// ————— the job list —————

export function addJob(coordinator: Coordinator, { message: { jobId } }: EventOf<CoordinatorSpec, 'jobAdded'>): Result {
  const { jobs, assignedLately } = coordinator;
  if (jobs.includes(jobId) || assignedLately.includes(jobId)) return {};
  return { data: { jobs: [...jobs, jobId] } };
}

export function removeJob(coordinator: Coordinator, { message }: EventOf<CoordinatorSpec, 'jobGone'>): Result {
  return { next: withoutJob(coordinator, message.jobId) };
}

function withoutJob(coordinator: Coordinator, jobId: number): Coordinator {
  const { jobs, writing, assignedLately } = coordinator;
  return {
    ...coordinator,
    jobs: jobs.includes(jobId) ? jobs.filter((id) => id !== jobId) : jobs,
    writing: writing.some((write) => write.jobId === jobId)
      ? writing.filter((write) => write.jobId !== jobId)
      : writing,
    assignedLately: assignedLately.includes(jobId)
      ? assignedLately
      : appendBounded(assignedLately, jobId, MAX_RECENTLY_ASSIGNED),
  };
}

/** The list may be outdated when it arrives, so jobs that are known to be assigned are left out. */
export function replaceJobs({ assignedLately }: Coordinator, { message }: EventOf<CoordinatorSpec, 'listed'>): Result {
  return { data: { jobs: message.jobs.filter((jobId) => !assignedLately.includes(jobId)) } };
}

export function fetchJobs(): Result {
  return { effects: [send(BROKER, { kind: 'list' }), startTimer('list', LIST_INTERVAL_MS)] };
}

// ————— rounds —————

export function scheduleRound(_: Coordinator, { env }: Event): Result {
  return { effects: [startRoundTimer(env)] };
}

function startRoundTimer({ nowMicros, parameters }: Env): Effect {
  const intervalMicros = msToMicros(parameters.assignIntervalMs);
  const sinceLast = ((nowMicros % intervalMicros) + intervalMicros) % intervalMicros;
  return startTimer('round', (intervalMicros - sinceLast) / MICROS_PER_MS);
}

/** Picks the round's jobs. With `leaderChecksBeforeWrite` it asks whether it still leads before it prepares them. */
export function startRound(coordinator: Coordinator, { env }: Event): Result {
  const effects = [startRoundTimer(env)];
  const isPreparing = coordinator.round !== undefined && coordinator.round.checking === undefined;
  if (isPreparing) return { effects };
  const assignments = planAssignments(coordinator, env);
  if (assignments.length === 0) return { data: { round: undefined }, effects };
  const { leaderChecksBeforeWrite, strategy } = env.parameters;
  const token = coordinator.token!;
  const checking = leaderChecksBeforeWrite && hasLockService(strategy) ? coordinator.nextNumber : undefined;
  const round = { assignments, token, revision: coordinator.grantRevision, lookedMicros: env.nowMicros, checking };
  const started = { ...coordinator, nextWorker: coordinator.nextWorker + assignments.length, round };
  if (checking === undefined) return { next: started, effects: [...effects, startPreparing(env)] };
  return sendRequest(started, { kind: 'check', ...getNextRequestId(started, env), token }, env, effects);
}

/** The jobs on its list that it is not writing yet, spread over the workers round-robin. */
function planAssignments(coordinator: Coordinator, env: Env): readonly Assignment[] {
  const { workers, storageDiskSyncMs } = env.parameters;
  if (workers === 0) return [];
  const replyTimeoutMicros = msToMicros(getReplyTimeoutMs(storageDiskSyncMs, env.parameters));
  const isOpen = (jobId: number) =>
    coordinator.writing.some(
      (write) => write.jobId === jobId && env.elapsedMicros - write.sentMicros < replyTimeoutMicros,
    );
  return coordinator.jobs
    .filter((jobId) => !isOpen(jobId))
    .slice(0, MAX_JOBS_PER_ROUND)
    .map((jobId, k) => ({ jobId, worker: createAddress('worker', 1 + ((coordinator.nextWorker + k) % workers)) }));
}

function startPreparing({ parameters }: Env): Effect {
  return { kind: 'startTimer', name: 'prepare', afterMicros: msToMicros(parameters.prepareMs), work: true };
}

export function isCheckFailed(coordinator: Coordinator, { message }: EventOf<CoordinatorSpec, 'checked'>): boolean {
  return !message.holds && isPending(coordinator, message) && coordinator.round?.checking === message.number;
}

/** Prepares the round if it still leads. That was true when the lock service replied, and may not be true now. */
export function finishCheck(coordinator: Coordinator, { message, env }: EventOf<CoordinatorSpec, 'checked'>): Result {
  if (!isPending(coordinator, message)) return {};
  const effects: Effect[] = [];
  const closed = closeRequest(coordinator, message, effects);
  const { round } = closed;
  if (!message.holds || round?.checking !== message.number) return { next: closed, effects };
  effects.push(startPreparing(env));
  return { next: { ...closed, round: { ...round, checking: undefined } }, effects };
}

/** Writes with the token that it had at the start of the round. It doesn't check any clock here. */
export function writeAssignments(coordinator: Coordinator, { env }: Event): Result {
  const { round } = coordinator;
  if (round === undefined) return {};
  const { assignments, token, revision } = round;
  const sentMicros = env.elapsedMicros;
  const forRule: Pick<WriteRequest, 'sentAt'> =
    env.decider?.rule === ACCEPT.name ? { sentAt: microsToMs(env.nowMicros) } : {};
  const effects: Effect[] = [];
  for (const { jobId, worker } of assignments) {
    const key = `${jobId}.${token}.${env.address}.${sentMicros}`;
    effects.push(
      note({ kind: 'assignmentPrepared', jobId, token }),
      send(STORAGE, { kind: 'write', key, jobId, worker, token, revision, ...forRule }),
    );
  }
  const jobIds = assignments.map(({ jobId }) => jobId);
  const others = coordinator.writing.filter(({ jobId }) => !jobIds.includes(jobId));
  const writing = [...others, ...assignments.map((assignment) => ({ ...assignment, sentMicros }))];
  return { data: { round: undefined, writing }, effects };
}

/** A leader whose token is no longer the highest has been replaced, whatever its lease says. */
export function isFencedOff({ token = 0 }: Coordinator, { message }: EventOf<CoordinatorSpec, 'written'>): boolean {
  return !message.accepted && message.highestToken > token;
}

export function finishWrite(coordinator: Coordinator, { message }: EventOf<CoordinatorSpec, 'written'>): Result {
  const { jobId, accepted, highestToken } = message;
  if (accepted) return { next: { ...withoutJob(coordinator, jobId), accepted: coordinator.accepted + 1 } };
  const effects: Effect[] = [];
  const writing = coordinator.writing.filter((write) => write.jobId !== jobId);
  const next = raiseHighestToken({ ...coordinator, writing, refused: coordinator.refused + 1 }, highestToken, effects);
  return { next, effects };
}
