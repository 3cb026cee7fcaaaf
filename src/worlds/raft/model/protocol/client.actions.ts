import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { BaseEvent, EffectOf, EventOf, ResultOf } from '#engine/simulation/machines/typedMachine.ts';
import type { RaftEnv } from '../parameters.ts';
import {
  type Client,
  type ClientDisk,
  type ClientSpec,
  copyClient,
  NEW_CLIENT,
  type QueuedOperation,
} from './client.ts';
import type { Operation } from './operations.ts';
import {
  bootRequester,
  getHomeServer,
  invoke,
  isRegistering,
  needsSession,
  onBackoffEnd,
  onReply,
  onTimeout,
  parseRequestNumber,
  type RequestUpdate,
} from './requester.ts';

type Event = BaseEvent<ClientSpec>;
type Effect = EffectOf<ClientSpec>;
type Result = ResultOf<ClientSpec>;

/** A result that has both parts, so that helpers can build on it. */
type Update = { readonly next: Client; readonly effects: readonly Effect[] };

/** The key on which the workload reads and writes. */
export const WORKLOAD_KEY = 'x';

/** Jobs that a user submits are numbered from here, so that the jobs of the workload keep their numbers and outcomes. */
const FIRST_MANUAL_JOB_ID = 9_001;
const MANUAL_JOB_ID_COUNT = 999;

export const isManualJobId = (id: number): boolean =>
  id >= FIRST_MANUAL_JOB_ID && id < FIRST_MANUAL_JOB_ID + MANUAL_JOB_ID_COUNT;

/** More jobs than fit into a run's event limit. */
const ID_RANGE_SIZE = 1_000_000;

/** Client c writes c·1000 + n. From its thousandth write on, the values get longer, so that they differ from those of client c + 1. */
const SHORT_VALUES = 1_000;

/** With a shorter interval, simulated time would hardly move. */
const MIN_INTERVAL_MS = 0.1;

export function boot(_: Client, { disk, env }: EventOf<ClientSpec, 'boot'>): Result {
  const { made, madeByHand } = disk ?? NEW_CLIENT;
  const next = copyClient(NEW_CLIENT);
  next.asker = bootRequester(disk, env);
  next.made = made;
  next.madeByHand = madeByHand;
  return { next, effects: scheduleNext(next, env) };
}

/** The next operation of the workload is due. */
export function generateOperation(client: Client, { env }: Event): Result {
  const updated = copyClient(client);
  updated.owed += 1;
  const { next, effects } = startQueued(updated, env);
  return { next, effects: [...effects, ...scheduleNext(next, env)] };
}

/** The workload has changed. The new one starts at this moment. */
export function rescheduleWorkload(client: Client, { env }: Event): Result {
  const next = copyClient(client);
  if (env.parameters.workload === 'nothing') next.owed = 0;
  return { next, effects: scheduleNext(next, env) };
}

/** A job without a number gets one from the reserved range. */
export function submitJob(client: Client, { command, env }: EventOf<ClientSpec, 'command.submit'>): Result {
  const { item, at: pinnedTo } = command;
  if (item !== undefined) return enqueue(client, { operation: createSubmit(item, env), pinnedTo }, env);
  const next = copyClient(client);
  next.madeByHand += 1;
  const operation = createSubmit(getJobId(next, 'user', env), env);
  return enqueue(next, { operation, pinnedTo }, env);
}

export function read(client: Client, { command: { key, at }, env }: EventOf<ClientSpec, 'command.read'>): Result {
  return enqueue(client, { operation: { op: 'read', key }, pinnedTo: at ?? getStaleReadServer(env) }, env);
}

export function write(
  client: Client,
  { command: { key, value, at }, env }: EventOf<ClientSpec, 'command.write'>,
): Result {
  return enqueue(client, { operation: { op: 'write', key, value }, pinnedTo: at }, env);
}

export function handleReply(client: Client, { message, from, env }: EventOf<ClientSpec, 'reply'>): Result {
  return applyUpdate(client, onReply(client.asker, message, from, env), env);
}

export function handleTimeout(client: Client, { name, env }: EventOf<ClientSpec, 'timer.answer'>): Result {
  return applyUpdate(client, onTimeout(client.asker, parseRequestNumber(name), env), env);
}

export function retryRequest(client: Client, { name, env }: EventOf<ClientSpec, 'timer.again'>): Result {
  return applyUpdate(client, onBackoffEnd(client.asker, parseRequestNumber(name), env), env);
}

export function shutDown(): Result {
  return { effects: [{ kind: 'leave' }] };
}

/** A request to a given server skips the queue, so that a user can look at a server that has fallen behind. */
function enqueue(client: Client, queued: QueuedOperation, env: RaftEnv): Update {
  if (queued.pinnedTo !== undefined) return startOperation(client, queued, env);
  const next = copyClient(client);
  next.waiting = client.waiting.pushBack(queued);
  return startQueued(next, env);
}

/** After a reply or a timeout: counts the operation if it has ended, and starts those that were waiting. */
function applyUpdate(client: Client, update: RequestUpdate, env: RaftEnv): Update {
  const { asker, ended } = update;
  const counted = copyClient(client);
  counted.asker = asker;
  if (ended === undefined) return { next: counted, effects: update.effects };
  if (ended.status === 'ok') counted.returned += 1;
  else if (ended.status === 'refused') counted.refused += 1;
  else counted.unknown += 1;
  if (ended.operation.op !== 'register') counted.latest = ended;
  const { next, effects } = startQueued(counted, env);
  return { next, effects: [...update.effects, ...effects] };
}

/** Opens a session if one is needed, then starts as many operations as may be open at the same time. */
function startQueued(client: Client, env: RaftEnv): Update {
  const effects: Effect[] = [];
  let next = client;
  while (canStartNext(next, env)) {
    const dequeued = dequeue(next, env);
    const started = startOperation(dequeued.client, dequeued.queued, env);
    effects.push(...started.effects);
    next = started.next;
  }
  return { next, effects };
}

function canStartNext({ asker, waiting, owed }: Client, { parameters }: RaftEnv): boolean {
  if (isRegistering(asker)) return false;
  return waiting.size + owed > 0 && asker.open.length < parameters.operationsOpenMost;
}

function dequeue(client: Client, env: RaftEnv): { readonly client: Client; readonly queued: QueuedOperation } {
  // Opening the session only with the first request leaves a cluster that starts from given logs unchanged until then.
  if (needsSession(client.asker, env))
    return { client, queued: { operation: { op: 'register' }, pinnedTo: undefined } };
  const next = copyClient(client);
  const popped = client.waiting.popFront();
  if (popped !== undefined) {
    next.waiting = popped[1];
    return { client: next, queued: popped[0] };
  }
  next.made += 1;
  next.owed -= 1;
  const operation = createWorkloadOperation(next, env);
  return {
    client: next,
    queued: { operation, pinnedTo: operation.op === 'read' ? getStaleReadServer(env) : undefined },
  };
}

function startOperation(client: Client, queued: QueuedOperation, env: RaftEnv): Update {
  const { asker, noted, sent } = invoke(client.asker, queued.operation, queued.pinnedTo, env);
  const next = copyClient(client);
  next.asker = asker;
  const { nextNumber, session } = asker;
  const disk: ClientDisk = { nextNumber, session, made: next.made, madeByHand: next.madeByHand };
  return { next, effects: [...noted, { kind: 'persist', disk, then: sent }] };
}

/** If every server may answer reads, each client asks its own server. Otherwise it asks the leader. */
function getStaleReadServer(env: RaftEnv): Address | undefined {
  return env.parameters.readMode === 'stale' ? getHomeServer(env) : undefined;
}

function createWorkloadOperation(client: Client, env: RaftEnv): Operation {
  const nth = client.made;
  switch (env.parameters.workload) {
    case 'jobs':
      return createSubmit(getJobId(client, 'workload', env), env);
    case 'readsAndWrites':
      return nth % 2 === 1 ? createWrite(nth, env) : { op: 'read', key: WORKLOAD_KEY };
    default:
      return createWrite(nth, env);
  }
}

/** No value is ever written twice, so a read shows which write it saw. */
function createWrite(nth: number, { address }: RaftEnv): Operation {
  const own = parseAddress(address).number! * (nth < SHORT_VALUES ? SHORT_VALUES : 1_000_000);
  return { op: 'write', key: WORKLOAD_KEY, value: own + nth };
}

function createSubmit(jobId: number, { parameters }: RaftEnv): Operation {
  return parameters.idempotencyKeys
    ? { op: 'submit', jobId, idempotencyKey: `image-${jobId}` }
    : { op: 'submit', jobId };
}

/** The position in the order of all clients: they take turns, so client c of C makes positions c, c + C, c + 2C … */
function getPosition(nth: number, client: number, clientCount: number): number {
  return (nth - 1) * clientCount + client;
}

/**
 * The id of the job that a client has just counted. The first clients share the ids in turns, and keep their turns when
 * `clients` changes. A client that joins later can't know which ids are taken, so it has a range of its own.
 */
function getJobId({ made, madeByHand }: Client, source: 'workload' | 'user', env: RaftEnv): number {
  const client = parseAddress(env.address).number!;
  const firstClientCount = Math.max(1, env.initialParameters.clients);
  if (client > firstClientCount) return client * ID_RANGE_SIZE + made + madeByHand;
  if (source === 'user') return getManualJobId(getPosition(madeByHand, client, firstClientCount));
  return getWorkloadJobId(getPosition(made, client, firstClientCount));
}

/** It skips the numbers that are reserved for a user's jobs. */
function getWorkloadJobId(position: number): number {
  return position < FIRST_MANUAL_JOB_ID ? position : position + MANUAL_JOB_ID_COUNT;
}

function getManualJobId(position: number): number {
  return position <= MANUAL_JOB_ID_COUNT ? FIRST_MANUAL_JOB_ID - 1 + position : ID_RANGE_SIZE + position;
}

/** Operations are evenly spaced, and the clients are spread over one interval. `operationCount` counts all clients together. */
function scheduleNext(client: Client, env: RaftEnv): readonly Effect[] {
  const { parameters, address } = env;
  const nth = client.made + client.owed + 1;
  const number = parseAddress(address).number!;
  const limit = parameters.operationCount;
  if (parameters.workload === 'nothing' || (limit > 0 && getPosition(nth, number, parameters.clients) > limit)) {
    return [{ kind: 'cancelTimer', name: 'operation' }];
  }
  const share = nth === 1 ? number / parameters.clients : 1;
  const gapMs = Math.max(MIN_INTERVAL_MS, parameters.operationIntervalMs * share);
  return [{ kind: 'startTimer', name: 'operation', afterMicros: msToMicros(gapMs) }];
}
