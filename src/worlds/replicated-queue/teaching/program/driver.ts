import { createAddress, parseAddress } from '../../../../simulation/kernel/addresses.ts';
import { programProcess, readDuration, type Turn } from '../../../../simulation/programs/programProcess.ts';
import { type PendingCall, ProgramError } from '../../../../simulation/programs/protocol.ts';
import { readField, readKnown, update } from '../../../shared/programs/programCalls.ts';
import type { Params } from '../../model/parameters.ts';
import { type Client, type ClientDisk, NEW_CLIENT } from '../../model/protocol/client.ts';
import type { AppFact, RequestFact } from '../../model/protocol/facts.ts';
import type { ClientReply, ClientRequest } from '../../model/protocol/messages.ts';
import type { Operation } from '../../model/protocol/operations.ts';
import { bootRequester, toDisk } from '../../model/protocol/requester.ts';

/*
 * Turns the calls of a learner's client library into requests to the cluster. It also plays the app that uses the library:
 * the app makes one request at a time, and repeats it after a crash. Each `cluster.send` is an operation of its own.
 */

const DEFAULT_TIMEOUT_MS = 30_000;
const OPTIONS = ['timeoutMs', 'key', 'consistent'];

/** `made` counts the app's answered requests. A call's operation has the number `firstNumber + id`. */
type Data = Client & { readonly firstNumber: number; readonly given: readonly number[]; readonly isAsking: boolean };
type ClientTurn = Turn<Data, Params>;

const listServers = ({ servers }: Params) => Array.from({ length: servers }, (_, k) => createAddress('server', k + 1));
const getRequestIndex = ({ name }: PendingCall): number => (name === 'cluster.send' ? 1 : 0);
const readRequestId = (call: PendingCall) => readField(call, getRequestIndex(call), 'id');
const note = (turn: ClientTurn, fact: RequestFact | AppFact) => turn.emit({ kind: 'note', fact });

/** Client 1 writes rising values, and the others read them. */
function getOperation({ env }: ClientTurn, id: number): Operation {
  if (env.parameters.workload === 'jobs') return { op: 'submit', jobId: id };
  return env.address === 'client-1' ? { op: 'write', key: 'x', value: id } : { op: 'read', key: 'x' };
}

function persist(turn: ClientTurn): void {
  const disk: ClientDisk = { ...toDisk(turn.data.asker), made: turn.data.made, madeByHand: 0 };
  turn.emit({ kind: 'persist', disk, then: [] });
}

function scheduleRequest(turn: ClientTurn): void {
  const next = turn.pending.find(({ name }) => name === 'app.next');
  if (next !== undefined && !turn.data.isAsking) turn.startTimer(next.id, turn.env.parameters.operationIntervalMs);
}

function giveRequest(turn: ClientTurn, call: PendingCall): void {
  const { data, env } = turn;
  const id = data.made * env.parameters.clients + parseAddress(env.address).number!;
  const { op } = getOperation(turn, id);
  update(turn, { isAsking: true, given: [...data.given, id] });
  note(turn, { kind: 'appAsked', id, op });
  turn.resolve(call.id, { id, kind: op }, `request ${id}`);
}

function send(turn: ClientTurn, call: PendingCall, id: number): void {
  const to = readKnown(call, call.args[0], listServers(turn.env.parameters), 'one of the names in servers');
  const options = call.args[2] ?? {};
  if (typeof options !== 'object' || Object.keys(options).some((name) => !OPTIONS.includes(name)))
    throw new ProgramError(`The options of cluster.send are { ${OPTIONS.join(', ')} }.`, call.line);
  const [timeoutMs = null, key = null, isConsistent] = OPTIONS.map((name) => readField(call, 2, name));
  const plain = getOperation(turn, id);
  const operation = plain.op === 'submit' && key !== null ? { ...plain, idempotencyKey: JSON.stringify(key) } : plain;
  const { asker, firstNumber } = turn.data;
  const number = firstNumber + call.id;
  const request = { number, operation, session: undefined };
  const open = {
    ...request,
    delivery: 'atMostOnce',
    pinnedTo: to,
    to,
    tries: 1,
    refusals: 0,
    isPausing: false,
  } as const;
  update(turn, { asker: { ...asker, nextNumber: number + 1, preferred: to, open: [...asker.open, open] } });
  persist(turn);
  note(turn, { kind: 'operationInvoked', number, operation, key: 'key' in operation ? operation.key : undefined });
  const readMode = isConsistent ? 'readIndex' : 'stale';
  const message: ClientRequest = {
    ...request,
    kind: 'request',
    key: String(number),
    firstOpenNumber: number,
    readMode,
  };
  turn.emit({ kind: 'send', to, message });
  turn.startTimer(call.id, Math.max(1, readDuration({ ...call, args: [timeoutMs] }, 0, DEFAULT_TIMEOUT_MS)));
}

function onCall(turn: ClientTurn, call: PendingCall): void {
  if (call.name === 'app.next') return scheduleRequest(turn);
  const { given, isAsking, made } = turn.data;
  const id = readKnown(call, readRequestId(call), given, 'the request that app.next returns', getRequestIndex(call));
  if (call.name === 'cluster.send') return send(turn, call, id);
  if (isAsking && id === given.at(-1)) {
    note(turn, { kind: 'appAnswered', id, value: call.args[1] ?? null });
    update(turn, { isAsking: false, made: made + 1 });
    persist(turn);
    scheduleRequest(turn);
  }
  turn.resolve(call.id);
}

function close(turn: ClientTurn, fact: RequestFact): void {
  const { asker } = turn.data;
  update(turn, { asker: { ...asker, open: asker.open.filter(({ number }) => number !== fact.number) } });
  note(turn, fact);
}

function onReply(turn: ClientTurn, { number, status, leader, result }: ClientReply): void {
  if (!turn.data.asker.open.some((open) => open.number === number)) return;
  const id = number - turn.data.firstNumber;
  if (status === 'ok' || status === 'refused') {
    close(turn, { kind: 'operationReturned', number, status, result, tries: 1 });
    const value = result !== undefined && 'value' in result ? result.value : null;
    turn.resolve(id, status === 'ok' ? { ok: true, value } : { ok: false, leader: leader ?? null });
  } else {
    close(turn, { kind: 'operationUnknown', number, because: 'leadershipLost' });
    turn.reject(id, 'LeaderChanged', 'the request may or may not take effect');
  }
}

export const clientDriver = programProcess<Data, Params>({
  boot(env, saved) {
    const disk = saved as ClientDisk | undefined;
    const asker = bootRequester(disk, env);
    return { ...NEW_CLIENT, asker, made: disk?.made ?? 0, firstNumber: asker.nextNumber, given: [], isAsking: false };
  },
  getConstants: (env) => ({ servers: listServers(env.parameters) }),
  getSubject: (call) => (readRequestId(call) === undefined ? undefined : `request ${readRequestId(call)}`),
  onCall,
  onTimer(turn, call) {
    if (call.name === 'app.next') return giveRequest(turn, call);
    close(turn, { kind: 'operationUnknown', number: turn.data.firstNumber + call.id, because: 'noAnswer' });
    turn.reject(call.id, 'Timeout', 'the request may or may not take effect');
  },
  onEvent(turn, event) {
    if (event.type === 'message') onReply(turn, event.message as ClientReply);
  },
  settle: ({ data }) => (data.asker.open.length > 0 ? 'waiting' : 'idle'),
});
