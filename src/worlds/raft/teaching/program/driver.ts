import { isObject } from '#common/utils/values.ts';
import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import { programProcess, readDuration, type Turn } from '#engine/simulation/programs/programProcess.ts';
import { type PendingCall, ProgramError } from '#engine/simulation/programs/protocol.ts';
import { readField, readKnown, update } from '../../../common/programs/programCalls.ts';
import type { Params } from '../../model/parameters.ts';
import { type Client, type ClientDisk, NEW_CLIENT } from '../../model/protocol/client.ts';
import type { AppFact, RequestFact } from '../../model/protocol/facts.ts';
import type { ClientReply, ClientRequest } from '../../model/protocol/messages.ts';
import { bootRequester, toDisk } from '../../model/protocol/requester.ts';
import { type AppRequest, createAppRequest, formatRequest, toOperation, toSubject } from './appRequest.ts';

/*
 * Turns the calls of a learner's client library into requests to the cluster. It also plays the app that uses the library:
 * the app makes one request at a time, and repeats it after a crash. Each `cluster.send` is an operation of its own.
 */

const DEFAULT_TIMEOUT_MS = 30_000;
const OPTIONS = ['timeoutMs', 'key', 'consistent'];
const UNKNOWN_OUTCOME = 'the request may or may not take effect';

/** `made` counts the app's answered requests. */
type Data = Client & {
  /** A call's operation has the number `firstNumber + id`, so that no reply from before a restart matches it. */
  readonly firstNumber: number;
  /** What `app.next` has returned since the last start. */
  readonly requests: readonly AppRequest[];
  /** The last of them has no answer yet. */
  readonly isAppWaiting: boolean;
};
type ClientTurn = Turn<Data, Params>;

const listServers = ({ servers }: Params) =>
  Array.from({ length: servers }, (_, index) => createAddress('server', index + 1));
const note = (turn: ClientTurn, fact: RequestFact | AppFact) => turn.emit({ kind: 'note', fact });
const getRequestIndex = ({ name }: PendingCall): number => (name === 'cluster.send' ? 1 : 0);

function findRequest(call: PendingCall, { requests }: Data): AppRequest | undefined {
  const id = readField(call, getRequestIndex(call), 'id');
  return requests.findLast((request) => request.id === id);
}

const readRequest = (call: PendingCall, data: Data): AppRequest =>
  readKnown(call, findRequest(call, data), data.requests, 'the request that app.next returns', getRequestIndex(call));

function readOptions(call: PendingCall) {
  const options = call.args[2] ?? {};
  if (!isObject(options) || Object.keys(options).some((name) => !OPTIONS.includes(name))) {
    const sentence = `The options of cluster.send are { ${OPTIONS.join(', ')} }, not ${JSON.stringify(options)}.`;
    throw new ProgramError(sentence, call.line);
  }
  const timeout = readField(call, 2, 'timeoutMs') ?? DEFAULT_TIMEOUT_MS;
  const key = options.key ?? undefined;
  return {
    timeoutMs: Math.max(1, readDuration({ ...call, name: 'timeoutMs', args: [timeout] }, 0)),
    key: key === undefined ? undefined : JSON.stringify(key),
    readMode: options.consistent ? 'readIndex' : 'stale',
  } as const;
}

function persist(turn: ClientTurn): void {
  const disk: ClientDisk = { ...toDisk(turn.data.asker), made: turn.data.made, madeByHand: 0 };
  turn.emit({ kind: 'persist', disk, then: [] });
}

function scheduleRequest(turn: ClientTurn): void {
  const { operationCount, operationIntervalMs } = turn.env.parameters;
  if (turn.data.isAppWaiting || turn.data.made === operationCount) return;
  const next = turn.pending.find(({ name }) => name === 'app.next');
  if (next !== undefined) turn.startTimer(next.id, operationIntervalMs);
}

function deliverRequest(turn: ClientTurn, call: PendingCall): void {
  const { data, env } = turn;
  const request = createAppRequest(env.address, data.made, env.parameters);
  update(turn, { isAppWaiting: true, requests: [...data.requests, request], requestLabel: formatRequest(request) });
  note(turn, { kind: 'appAsked', ...request });
  turn.resolve(call.id, { id: request.id, kind: request.op }, toSubject(request));
}

function send(turn: ClientTurn, call: PendingCall): void {
  const to = readKnown(call, call.args[0], listServers(turn.env.parameters), 'one of the names in servers');
  const { timeoutMs, key, readMode } = readOptions(call);
  const operation = toOperation(readRequest(call, turn.data), key);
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
  const message: ClientRequest = {
    ...request,
    kind: 'request',
    key: String(number),
    firstOpenNumber: number,
    readMode,
  };
  turn.emit({ kind: 'send', to, message });
  turn.startTimer(call.id, timeoutMs);
}

/** The app ignores a second answer. */
function answerApp(turn: ClientTurn, call: PendingCall): void {
  const { requests, isAppWaiting, made } = turn.data;
  const request = readRequest(call, turn.data);
  if (isAppWaiting && request === requests.at(-1)) {
    const value = call.args[1] ?? null;
    note(turn, { kind: 'appAnswered', ...request, value });
    update(turn, { isAppWaiting: false, made: made + 1 });
    if (request.op === 'read' && typeof value === 'number') update(turn, { requestLabel: `x=${value}` });
    persist(turn);
    scheduleRequest(turn);
  }
  turn.resolve(call.id);
}

function closeOperation(turn: ClientTurn, fact: RequestFact): void {
  const { asker } = turn.data;
  update(turn, { asker: { ...asker, open: asker.open.filter(({ number }) => number !== fact.number) } });
  note(turn, fact);
}

function onReply(turn: ClientTurn, { number, status, leader, result }: ClientReply): void {
  if (!turn.data.asker.open.some((open) => open.number === number)) return;
  const id = number - turn.data.firstNumber;
  if (status === 'ok' || status === 'refused') {
    closeOperation(turn, { kind: 'operationReturned', number, status, result, tries: 1 });
    const value = result !== undefined && 'value' in result ? result.value : null;
    turn.resolve(id, status === 'ok' ? { ok: true, value } : { ok: false, leader: leader ?? null });
  } else {
    closeOperation(turn, { kind: 'operationUnknown', number, because: 'leadershipLost' });
    turn.reject(id, 'LeaderChanged', UNKNOWN_OUTCOME);
  }
}

export const clientDriver = programProcess<Data, Params>({
  boot(env, saved) {
    const disk = saved as ClientDisk | undefined;
    const asker = bootRequester(disk, env);
    const made = disk?.made ?? 0;
    return { ...NEW_CLIENT, asker, made, firstNumber: asker.nextNumber, requests: [], isAppWaiting: false };
  },
  getConstants: (env) => ({ servers: listServers(env.parameters) }),
  getSubject(call, data) {
    const request = call.name === 'log' ? data.requests.at(-1) : findRequest(call, data);
    return request && toSubject(request);
  },
  onCall(turn, call) {
    if (call.name === 'app.next') scheduleRequest(turn);
    else if (call.name === 'cluster.send') send(turn, call);
    else answerApp(turn, call);
  },
  onTimer(turn, call) {
    if (call.name === 'app.next') return deliverRequest(turn, call);
    closeOperation(turn, { kind: 'operationUnknown', number: turn.data.firstNumber + call.id, because: 'noAnswer' });
    turn.reject(call.id, 'Timeout', UNKNOWN_OUTCOME);
  },
  onEvent(turn, event) {
    if (event.type === 'message') onReply(turn, event.message as ClientReply);
  },
  settle: ({ data }) => (data.asker.open.length > 0 ? 'waiting' : 'idle'),
});
