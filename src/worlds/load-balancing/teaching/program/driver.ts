import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import { emptyDeque, type PersistentDeque } from '#engine/simulation/kernel/persistentDeque.ts';
import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { programProcess, readDuration, type Turn } from '#engine/simulation/programs/programProcess.ts';
import { type PendingCall, ProgramError } from '#engine/simulation/programs/protocol.ts';
import { readField, readKnown, update } from '../../../common/programs/programCalls.ts';
import type { Params } from '../../model/parameters.ts';
import { CLIENTS, getWorkerNumber } from '../../model/protocol/addresses.ts';
import {
  type DispatcherData,
  type DispatcherEffect,
  type DispatcherSpec,
  NEW_DISPATCHER,
} from '../../model/protocol/dispatcher.ts';
import { addLoad, admit } from '../../model/protocol/dispatching.ts';
import type { ConnectionFailed } from '../../model/protocol/facts.ts';
import type { Job } from '../../model/protocol/job.ts';
import { CHOOSE_WORKER } from '../../model/protocol/rules.ts';
import type { View } from '../../model/types.ts';

/*
 * Turns the calls of a learner's load balancer into the messages and facts of the built-in one. A worker sends a result
 * straight to the client, but an error only to the program. So a job stays `open` until it succeeds or is rejected.
 */

type Data = DispatcherData & {
  /** The jobs that `requests.next` has not returned yet, and those that it has. */
  readonly unread: PersistentDeque<Job>;
  readonly read: PersistentMap<number, Job>;
  /** By job: from when on a rejection would arrive after its client has timed out. */
  readonly deadlines: PersistentMap<number, Micros>;
};
type BalancerTurn = Turn<Data, Params>;

const listWorkers = ({ workers }: Params) =>
  Array.from({ length: workers }, (_, index) => createAddress('worker', index + 1));

/** Checks the effects against the built-in load balancer's types. */
const emit = (turn: BalancerTurn, ...effects: readonly DispatcherEffect[]) => turn.emit(...effects);

const getRequestIndex = ({ name }: PendingCall): number => (name === 'http.send' ? 1 : 0);

function findJob(call: PendingCall, { read }: Data): Job | undefined {
  const id = readField(call, getRequestIndex(call), 'id');
  return typeof id === 'number' && Number.isSafeInteger(id) && id > 0 ? read.get(id) : undefined;
}

/** Reads a call's request, which then no longer waits at the load balancer. */
function takeJob(turn: BalancerTurn, call: PendingCall): Job {
  const job = findJob(call, turn.data);
  if (job === undefined) {
    const received = JSON.stringify(call.args[getRequestIndex(call)]);
    throw new ProgramError(`${call.name} needs the request that requests.next returns, not ${received}.`, call.line);
  }
  update(turn, { waiting: turn.data.waiting.filter(({ id }) => id !== job.id) });
  return job;
}

function send(turn: BalancerTurn, call: PendingCall): void {
  const { parameters } = turn.env;
  const to = readKnown(call, call.args[0], listWorkers(parameters), 'one of the names in workers');
  const job = takeJob(turn, call);
  const worker = getWorkerNumber(to);
  const { open, unfinished } = turn.data;
  const had = unfinished[worker - 1] ?? 0;
  update(turn, {
    unfinished: addLoad(unfinished, worker, 1),
    open: open.has(job.id) ? open.set(job.id, worker) : open,
  });
  emit(
    turn,
    { kind: 'note', fact: { kind: 'jobDispatched', itemId: job.id, to, policy: CHOOSE_WORKER.name, had } },
    { kind: 'send', to, message: { kind: 'job', key: String(job.id), job } },
  );
  turn.startTimer(call.id, Math.max(1, readDuration(call, 2, parameters.clientTimeoutMs)));
}

function reject(turn: BalancerTurn, call: PendingCall): void {
  const { id: itemId } = takeJob(turn, call);
  const { open, deadlines } = turn.data;
  // A job that has succeeded or timed out must not count as rejected too.
  if (open.has(itemId) && turn.env.elapsedMicros < deadlines.get(itemId)!)
    emit(
      turn,
      { kind: 'note', fact: { kind: 'jobRefused', itemId, open: open.size - 1, limit: 0 } },
      { kind: 'send', to: CLIENTS, message: { kind: 'refused', key: String(itemId), itemId } },
    );
  update(turn, { open: open.delete(itemId) });
  turn.resolve(call.id);
}

function deliverRequest(turn: BalancerTurn): void {
  const call = turn.pending.find(({ name }) => name === 'requests.next');
  const [job, unread] = turn.data.unread.popFront() ?? [];
  if (call === undefined || job === undefined) return;
  update(turn, { unread, read: turn.data.read.set(job.id, job) });
  turn.resolve(call.id, { id: job.id }, `job ${job.id}`);
}

function endSend(turn: BalancerTurn, { args }: PendingCall): void {
  update(turn, { unfinished: addLoad(turn.data.unfinished, getWorkerNumber(String(args[0])), -1) });
}

function handleUpload(turn: BalancerTurn, job: Job): void {
  const { clientTimeoutMs, submitLinkMs } = turn.env.parameters;
  const deadlineMicros = turn.env.elapsedMicros + msToMicros(clientTimeoutMs - 2 * submitLinkMs);
  const { unread, deadlines } = turn.data;
  update(turn, {
    ...admit(turn.data, job),
    unread: unread.pushBack(job),
    deadlines: deadlines.set(job.id, deadlineMicros),
  });
  deliverRequest(turn);
}

function handleReply(turn: BalancerTurn, worker: Address, jobId: number, error?: string): void {
  if (error === undefined) update(turn, { open: turn.data.open.delete(jobId) });
  const call = turn.pending.find(
    (sent) => sent.name === 'http.send' && sent.args[0] === worker && findJob(sent, turn.data)?.id === jobId,
  );
  if (call === undefined) return;
  endSend(turn, call);
  if (error === undefined) turn.resolve(call.id);
  else turn.reject(call.id, 'ServerError', error);
}

function failSends(
  turn: BalancerTurn,
  worker: Address,
  jobs: readonly Job[],
  reason: ConnectionFailed['reason'],
): void {
  const error = `the connection was ${reason === 'reset' || reason === 'killed' ? 'reset' : 'refused'}`;
  for (const { id: itemId } of jobs) {
    emit(turn, { kind: 'note', fact: { kind: 'connectionFailed', itemId, worker, reason } });
    handleReply(turn, worker, itemId, error);
  }
}

export const balancerDriver = programProcess<Data, Params>({
  boot: (env) => ({
    ...NEW_DISPATCHER,
    workerCount: env.parameters.workers,
    unread: emptyDeque(),
    read: emptyMap(),
    deadlines: emptyMap(),
  }),
  getConstants: (env) => ({ workers: listWorkers(env.parameters) }),
  getSubject(call, data) {
    const job = findJob(call, data);
    return job && `job ${job.id}`;
  },
  onCall(turn, call) {
    if (call.name === 'http.send') send(turn, call);
    else if (call.name === 'requests.reject') reject(turn, call);
    else deliverRequest(turn);
  },
  onTimer(turn, call) {
    endSend(turn, call);
    turn.reject(call.id, 'Timeout', 'there was no answer');
  },
  onEvent(turn, event) {
    if (event.type !== 'message') return;
    const message = event.message as DispatcherSpec['receives'];
    if (message.kind === 'upload') handleUpload(turn, message.job);
    else if (message.kind === 'finished')
      handleReply(turn, event.from, message.itemId, message.isDone ? undefined : 'the worker has failed the job');
    else if (message.kind === 'connectionsClosed') failSends(turn, event.from, message.jobs, message.reason);
  },
  settle: () => 'dispatching',
});

/** No job is to come, and no client waits. */
export function isIdle(view: View): boolean {
  const clients = getProcess(view, CLIENTS)?.data;
  if (clients === undefined || clients.waiting.size > 0) return false;
  const { arrivalRatePerSecond, itemCount } = view.parameters;
  return arrivalRatePerSecond === 0 || (itemCount > 0 && clients.made >= itemCount);
}
