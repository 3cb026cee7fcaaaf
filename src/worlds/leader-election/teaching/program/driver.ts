import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { programProcess, readDuration, type Turn } from '#engine/simulation/programs/programProcess.ts';
import { type PendingCall, ProgramError } from '#engine/simulation/programs/protocol.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import { readField, readKnown, update } from '../../../common/programs/programCalls.ts';
import type { Params } from '../../model/parameters.ts';
import { LOCK_SERVICE, STORAGE } from '../../model/protocol/addresses.ts';
import { NEW_COORDINATOR, note, send } from '../../model/protocol/coordinator.ts';
import type { Token } from '../../model/protocol/messages.ts';
import type { CoordinatorSpec } from '../../model/protocol/specs.ts';
import type { Coordinator, EndOfLeadership } from '../../model/protocol/types.ts';

/* Turns the calls of a learner's coordinator into the messages and facts of the built-in one. */

/**
 * Longer than any useful lease, like the default of most real clients. An earlier timeout would crash the leader, and so
 * solve *Cut off* by accident.
 */
const TIMEOUT_MS = 30_000;
const LIST_INTERVAL_MS = 3_000;
const MIN_TTL_MS = 100;
/** Lower than every token of the lock service. */
const NO_TOKEN = 0;
const LEASE_TIMER = 'lease';

type Data = Coordinator & {
  /** What the program has been given since it started, so that it can't make up an argument. */
  readonly tokens: readonly Token[];
  readonly seenJobs: readonly number[];
  readonly plannedJobs: readonly number[];
  readonly ttlMicros: Micros;
  /** By its latest answer from the lock service. */
  readonly hasLease: boolean;
};
type CoordinatorTurn = Turn<Data, Params>;

/** `nextNumber` is fixed at the start, so that no reply from before a crash matches. */
function getRequestId({ data, env }: CoordinatorTurn, { id }: PendingCall) {
  const number = data.nextNumber + id;
  return { key: `${env.address}.${number}`, number };
}

function getAssignment({ data, env }: CoordinatorTurn, call: PendingCall) {
  const jobId =
    call.name === 'jobs.plan'
      ? readKnown(call, readField(call, 0, 'id'), data.seenJobs, 'the job that jobs.next returns')
      : readKnown(call, readField(call, 0, 'jobId'), data.plannedJobs, 'the plan that jobs.plan returns');
  return { jobId, worker: createAddress('worker', 1 + ((jobId - 1) % env.parameters.workers)) };
}

const readToken = ({ data }: CoordinatorTurn, call: PendingCall): Token =>
  readKnown(call, readField(call, 0, 'token'), data.tokens, 'the lease that lock.acquire returns');

const isNextJob = ({ name }: PendingCall): boolean => name === 'jobs.next';

function listJobs(turn: CoordinatorTurn, { id }: PendingCall): void {
  turn.emit(send(BROKER, { kind: 'list' }));
  turn.startTimer(id, LIST_INTERVAL_MS);
}

function onCall(turn: CoordinatorTurn, call: PendingCall): void {
  const { id, name, args, line } = call;
  const request = getRequestId(turn, call);
  switch (name) {
    case 'lock.acquire': {
      const ttlMs = readDuration(call, 0);
      if (ttlMs < MIN_TTL_MS)
        throw new ProgramError(`lock.acquire needs at least ${MIN_TTL_MS} milliseconds, not ${args[0]}.`, line);
      turn.emit(note({ kind: 'campaigned' }), send(LOCK_SERVICE, { kind: 'acquire', ...request, ttlMs }));
      return turn.startTimer(id, TIMEOUT_MS);
    }
    case 'lock.renew':
      turn.emit(send(LOCK_SERVICE, { kind: 'renew', ...request, token: readToken(turn, call) }));
      return turn.startTimer(id, TIMEOUT_MS);
    case 'lock.release': {
      const token = readToken(turn, call);
      turn.emit(send(LOCK_SERVICE, { kind: 'release', token }));
      endLease(turn, 'released', token);
      // The lock service doesn't answer this.
      return turn.startTimer(id, turn.env.parameters.linkMs);
    }
    case 'jobs.next':
      return listJobs(turn, call);
    case 'jobs.plan':
      getAssignment(turn, call);
      return turn.startTimer(id, turn.env.parameters.prepareMs, true);
    case 'storage.write': {
      const { jobId, worker } = getAssignment(turn, call);
      const token = readKnown(
        call,
        args[1] ?? NO_TOKEN,
        [NO_TOKEN, ...turn.data.tokens],
        'lease.token as its token',
        1,
      );
      turn.emit(
        note({ kind: 'assignmentPrepared', jobId, token }),
        send(STORAGE, { kind: 'write', key: request.key, jobId, worker, token, revision: 0 }),
      );
      return turn.startTimer(id, TIMEOUT_MS);
    }
    default:
      throw new ProgramError(`There is no ${name}.`, line);
  }
}

function onTimer(turn: CoordinatorTurn, call: PendingCall): void {
  if (call.name === 'jobs.next') listJobs(turn, call);
  else if (call.name === 'lock.release') turn.resolve(call.id);
  else if (call.name === 'jobs.plan') {
    const plan = getAssignment(turn, call);
    update(turn, { plannedJobs: [...turn.data.plannedJobs, plan.jobId] });
    turn.resolve(call.id, plan);
  } else turn.reject(call.id, 'Timeout', `there was no answer within ${TIMEOUT_MS / 1_000} s`);
}

/** The timer only takes the crown away. The program is not told when it ends. */
function extendLease(turn: CoordinatorTurn): void {
  const { linkMs, linkJitterMs } = turn.env.parameters;
  const afterMicros = Math.max(0, turn.data.ttlMicros - msToMicros(2 * (linkMs + linkJitterMs)));
  update(turn, { hasLease: true });
  turn.emit({ kind: 'startTimer', name: LEASE_TIMER, afterMicros });
}

function endLease(turn: CoordinatorTurn, lastEnd: EndOfLeadership, token = turn.data.token): void {
  if (token !== turn.data.token || !turn.data.hasLease) return;
  update(turn, { hasLease: false, lastEnd });
  turn.emit({ kind: 'cancelTimer', name: LEASE_TIMER });
}

/** Ends each open `jobs.next` with the oldest job. */
function offerJobs(turn: CoordinatorTurn, jobIds: readonly number[]): void {
  // The job board may not have heard of an assignment yet.
  const id = jobIds.find((jobId) => !turn.data.assignedLately.includes(jobId));
  if (id === undefined) return;
  for (const call of turn.pending.filter(isNextJob)) {
    update(turn, { jobs: [id], seenJobs: [...turn.data.seenJobs, id] });
    turn.resolve(call.id, { id }, `job ${id}`);
  }
}

function onMessage(turn: CoordinatorTurn, message: CoordinatorSpec['receives']): void {
  if (message.kind === 'listed') return offerJobs(turn, message.jobs);
  if (message.kind !== 'jobAdded') return onReply(turn, message);
  const call = turn.pending.find(isNextJob);
  if (call !== undefined) listJobs(turn, call);
}

function onReply(turn: CoordinatorTurn, message: CoordinatorSpec['receives']): void {
  const call = turn.pending.find((other) => 'key' in message && message.key === getRequestId(turn, other).key);
  if (call === undefined) return;
  switch (message.kind) {
    case 'granted': {
      const { token } = message;
      update(turn, { token, tokens: [...turn.data.tokens, token], ttlMicros: msToMicros(readDuration(call, 0)) });
      extendLease(turn);
      return turn.resolve(call.id, { token });
    }
    case 'denied':
      endLease(turn, 'lost');
      return turn.resolve(call.id, null);
    case 'renewed':
      if (message.token === turn.data.token) extendLease(turn);
      return turn.resolve(call.id);
    case 'lost':
      endLease(turn, 'lost', message.token);
      return turn.reject(call.id, 'LeaseLost', 'the lease has ended');
    case 'written':
      if (message.accepted) {
        update(turn, { jobs: [], assignedLately: [...turn.data.assignedLately, message.jobId] });
        return turn.resolve(call.id);
      }
      endLease(turn, 'higherToken', message.token);
      return turn.reject(
        call.id,
        'StaleToken',
        `this write has ${message.token === NO_TOKEN ? 'no token' : `token ${message.token}`}, and storage has seen ${message.highestToken}`,
      );
  }
}

/** A program's beliefs can't be seen, so only its lease makes it a leader. Faults aim at that, but no check reads it. */
function getRole({ data, pending }: CoordinatorTurn): Coordinator['role'] {
  if (data.hasLease) return 'leading';
  return pending.some(({ name }) => name === 'lock.acquire') ? 'campaigning' : 'standingBy';
}

function settle(turn: CoordinatorTurn): string {
  const { data, pending, env } = turn;
  const role = getRole(turn);
  const isLeading = data.hasLease;
  const token = data.token ?? NO_TOKEN;
  if (isLeading && !data.isLeading) turn.emit(note({ kind: 'leadershipBegan', token }));
  if (!isLeading && data.isLeading)
    turn.emit(note({ kind: 'leadershipEnded', token, because: data.lastEnd ?? 'released' }));
  const assignments = pending.filter(({ name }) => name === 'jobs.plan').map((call) => getAssignment(turn, call));
  const round = assignments[0] && { assignments, token, revision: 0, lookedMicros: env.nowMicros, checking: undefined };
  update(turn, { role, isLeading, round, lastLedToken: token });
  return role;
}

export const coordinatorDriver = programProcess<Data, Params>({
  boot: (env) => ({
    ...NEW_COORDINATOR,
    nextNumber: env.elapsedMicros,
    tokens: [],
    seenJobs: [],
    plannedJobs: [],
    ttlMicros: 0,
    hasLease: false,
  }),
  getSubject(call) {
    const jobId = readField(call, 0, 'id') ?? readField(call, 0, 'jobId');
    return jobId === undefined ? undefined : `job ${jobId}`;
  },
  onCall,
  onTimer,
  onEvent(turn, event) {
    if (event.type === 'message') onMessage(turn, event.message as CoordinatorSpec['receives']);
    else if (event.type === 'timer' && event.name === LEASE_TIMER) endLease(turn, 'deadline');
  },
  settle,
});
