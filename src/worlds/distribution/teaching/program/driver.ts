import { createAddress } from '../../../../simulation/kernel/addresses.ts';
import { emptyDeque, type PersistentDeque } from '../../../../simulation/kernel/persistentDeque.ts';
import { emptyMap, type PersistentMap } from '../../../../simulation/kernel/persistentMap.ts';
import { programProcess, readDuration, type Turn } from '../../../../simulation/programs/programProcess.ts';
import { type PendingCall, ProgramError } from '../../../../simulation/programs/protocol.ts';
import { readField, readKnown, update } from '../../../shared/programs/programCalls.ts';
import type { Params } from '../../model/parameters.ts';
import { CLIENTS, getWorkerNumber } from '../../model/protocol/addresses.ts';
import {
  type DispatcherData,
  type DispatcherEffect,
  type DispatcherSpec,
  NEW_DISPATCHER,
} from '../../model/protocol/dispatcher.ts';
import { addLoad, admit } from '../../model/protocol/dispatching.ts';
import type { Job } from '../../model/protocol/job.ts';
import { CHOOSE_WORKER } from '../../model/protocol/rules.ts';

/* Turns the calls of a learner's load balancer into the messages and facts of the built-in one. Its clients don't retry. */

type Data = DispatcherData & {
  /** The jobs that `requests.next` has not returned yet, and those that it has. */
  readonly unread: PersistentDeque<Job>;
  readonly read: PersistentMap<number, Job>;
};
type BalancerTurn = Turn<Data, Params>;

const listWorkers = ({ workers }: Params) => Array.from({ length: workers }, (_, k) => createAddress('worker', k + 1));
const readJobId = (call: PendingCall) => readField(call, call.name === 'http.send' ? 1 : 0, 'id') as number | undefined;
const emit = (turn: BalancerTurn, ...effects: readonly DispatcherEffect[]) => turn.emit(...effects);

function onCall(turn: BalancerTurn, call: PendingCall): void {
  const { id, name, args, line } = call;
  if (name === 'requests.next') return;
  const { read, waiting, open, unfinished } = turn.data;
  const job = read.get(Number(readJobId(call)) || 0);
  if (job === undefined) throw new ProgramError(`${name} needs the request that requests.next returns.`, line);
  const [itemId, key] = [job.id, String(job.id)];
  update(turn, { waiting: waiting.filter((other) => other !== job) });
  if (name === 'http.send') {
    const to = readKnown(call, args[0], listWorkers(turn.env.parameters), 'one of the names in workers');
    const worker = getWorkerNumber(to);
    const had = unfinished[worker - 1] ?? 0;
    update(turn, {
      unfinished: addLoad(unfinished, worker, 1),
      open: open.has(itemId) ? open.set(itemId, worker) : open,
    });
    emit(
      turn,
      { kind: 'note', fact: { kind: 'jobDispatched', itemId, to, policy: CHOOSE_WORKER.name, had } },
      { kind: 'send', to, message: { kind: 'job', key, job } },
    );
    turn.startTimer(id, Math.max(1, readDuration(call, 2, turn.env.parameters.clientTimeoutMs)));
    return;
  }
  // A client gets only one answer.
  if (open.has(itemId))
    emit(
      turn,
      { kind: 'note', fact: { kind: 'jobRefused', itemId, open: open.size - 1, limit: 0 } },
      { kind: 'send', to: CLIENTS, message: { kind: 'refused', key, itemId } },
    );
  update(turn, { open: open.delete(itemId) });
  turn.resolve(id);
}

function deliver(turn: BalancerTurn): void {
  const call = turn.pending.find(({ name }) => name === 'requests.next');
  const [job, unread] = turn.data.unread.popFront() ?? [];
  if (call === undefined || job === undefined) return;
  update(turn, { unread, read: turn.data.read.set(job.id, job) });
  turn.resolve(call.id, { id: job.id }, `job ${job.id}`);
}

function endSend(turn: BalancerTurn, { args }: PendingCall): void {
  update(turn, { unfinished: addLoad(turn.data.unfinished, getWorkerNumber(String(args[0])), -1) });
}

export const balancerDriver = programProcess<Data, Params>({
  boot: (env) => ({ ...NEW_DISPATCHER, workerCount: env.parameters.workers, unread: emptyDeque(), read: emptyMap() }),
  getConstants: (env) => ({ workers: listWorkers(env.parameters) }),
  getSubject: (call) => (readJobId(call) === undefined ? undefined : `job ${readJobId(call)}`),
  onCall(turn, call) {
    onCall(turn, call);
    deliver(turn);
  },
  onTimer(turn, call) {
    endSend(turn, call);
    turn.reject(call.id, 'Timeout', 'there was no answer');
  },
  onEvent(turn, event) {
    if (event.type !== 'message') return;
    const message = event.message as DispatcherSpec['receives'];
    if (message.kind === 'upload') {
      update(turn, { ...admit(turn.data, message.job), unread: turn.data.unread.pushBack(message.job) });
      deliver(turn);
    } else if (message.kind === 'finished') {
      update(turn, { open: turn.data.open.delete(message.itemId) });
      const call = turn.pending.find((sent) => sent.args[0] === event.from && readJobId(sent) === message.itemId);
      if (call === undefined) return;
      endSend(turn, call);
      if (message.isDone) turn.resolve(call.id);
      else turn.reject(call.id, 'ServerError', 'the worker has sent the client an error');
    }
  },
  settle: () => 'dispatching',
});
