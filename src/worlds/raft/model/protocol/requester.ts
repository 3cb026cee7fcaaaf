import { createAddress, parseAddress } from '#engine/simulation/kernel/addresses.ts';
import { assertNever } from '#engine/simulation/kernel/invariant.ts';
import type { MutableCopy } from '#engine/simulation/kernel/mutableCopy.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Effect } from '#engine/simulation/kernel/types.ts';
import type { Params, RaftEnv } from '../parameters.ts';
import type { RequestFact, UnknownReason } from './facts.ts';
import type { ClientReply, ClientRequest } from './messages.ts';
import type { Operation, Result } from './operations.ts';

/*
 * How a client finds the leader of a cluster (dissertation §6.2), and what it does when it gets no answer (dissertation
 * §6.3). Clients and workers both use this.
 */

/**
 * What a client does when it gets no answer. `atMostOnce`: it gives up and never knows the outcome. `atLeastOnce`: it asks
 * again, and the request may be carried out twice. `exactlyOnce`: it asks again in a session, which recognises the request.
 */
type DeliveryGuarantee = Params['delivery'];

/** `answer` is the timeout of an attempt, `again` the backoff before the next. Both end with the request's number. */
export type RequestTimer = 'answer' | 'again';

type RequestEffect = Effect<never, ClientRequest, RequestFact, `${RequestTimer}:${number}`, never>;

/** A request that has no answer yet. */
type OpenOperation = {
  readonly number: number;
  readonly operation: Operation;
  readonly delivery: DeliveryGuarantee;
  /** The session at the time of the first attempt. A session that was opened later must not be used. */
  readonly session: number | undefined;
  /** Only this server is asked, and once. */
  readonly pinnedTo: Address | undefined;
  /** The server that was asked last. */
  readonly to: Address;
  readonly tries: number;
  /** Refusals in a row. */
  readonly refusals: number;
  /** Whether it is backing off before the next attempt, because it was refused or has tried all servers. */
  readonly isPausing: boolean;
};

export type Requester = {
  /** The number of the next operation. On disk: a number that is used twice would get the answer of the first. */
  readonly nextNumber: number;
  /** On disk too. */
  readonly session: number | undefined;
  /** The server that it believes is the leader. */
  readonly preferred: Address;
  /** By rising number. */
  readonly open: readonly OpenOperation[];
};

/** The part that must be on the disk before it sends a request. */
export type RequesterDisk = Pick<Requester, 'nextNumber' | 'session'>;

/** How a request ended for the client. `unknown`: the client will never know whether it was carried out. */
export type EndedOperation = { readonly operation: Operation; readonly number: number } & (
  | { readonly status: 'ok'; readonly result: Result }
  | { readonly status: 'refused' }
  | { readonly status: 'unknown'; readonly because: UnknownReason }
);

/** `sent` may leave only when `toDisk(asker)` is durable. */
export type Invocation = {
  /** The updated request state. */
  readonly asker: Requester;
  /** Effects that record the invocation in the trace, at once. */
  readonly noted: readonly RequestEffect[];
  /** Effects to run after the disk write. */
  readonly sent: readonly RequestEffect[];
};

/** The result of a reply or a timeout. */
export type RequestUpdate = {
  /** The updated request state. */
  readonly asker: Requester;
  readonly effects: readonly RequestEffect[];
  readonly ended?: EndedOperation;
};

/** Exponential backoff between attempts, with jitter. */
const INITIAL_BACKOFF_MS = 10;
const MAX_BACKOFF_MS = 1_000;

/** With a shorter timeout, simulated time would hardly move. */
const MIN_TIMEOUT_MS = 1;

const NO_EFFECTS: readonly RequestEffect[] = [];

/** The state before the first boot. */
export const NEW_REQUESTER: Requester = { nextNumber: 1, session: undefined, preferred: 'server-1', open: [] };

/** A restart loses the open requests, but not their numbers. */
export function bootRequester(disk: RequesterDisk | undefined, env: RaftEnv): Requester {
  return {
    nextNumber: disk?.nextNumber ?? 1,
    session: disk?.session,
    preferred: getHomeServer(env),
    open: [],
  };
}

function copyRequester({ nextNumber, session, preferred, open }: Requester): MutableCopy<Requester> {
  return { nextNumber, session, preferred, open };
}

function copyOperation(open: OpenOperation): MutableCopy<OpenOperation> {
  return {
    number: open.number,
    operation: open.operation,
    delivery: open.delivery,
    session: open.session,
    pinnedTo: open.pinnedTo,
    to: open.to,
    tries: open.tries,
    refusals: open.refusals,
    isPausing: open.isPausing,
  };
}

export function toDisk({ nextNumber, session }: Requester): RequesterDisk {
  return { nextNumber, session };
}

/** A new machine has no session. It continues the numbers, or it would take a late answer for that of a new request. */
export function getRequestCounter({ nextNumber }: Requester): RequesterDisk {
  return { nextNumber, session: undefined };
}

/** The server that this client or worker asks first: they are spread evenly. */
export function getHomeServer({ address, parameters }: Pick<RaftEnv, 'address' | 'parameters'>): Address {
  return createAddress('server', ((parseAddress(address).number! - 1) % parameters.servers) + 1);
}

/** Whether a session must be opened before anything else is asked. */
export function needsSession(requester: Requester, { parameters }: RaftEnv): boolean {
  return parameters.delivery === 'exactlyOnce' && requester.session === undefined;
}

export function isRegistering({ open }: Requester): boolean {
  return open.some(({ operation }) => operation.op === 'register');
}

/** Starts an operation under the next number. `pinnedTo`: ask only this server, even if it is not the leader. */
export function invoke(
  requester: Requester,
  operation: Operation,
  pinnedTo: Address | undefined,
  env: RaftEnv,
): Invocation {
  const delivery = env.parameters.delivery;
  const number = requester.nextNumber;
  const begun: OpenOperation = {
    number,
    operation,
    delivery,
    session: delivery === 'exactlyOnce' && operation.op !== 'register' ? requester.session : undefined,
    pinnedTo,
    to: pinnedTo ?? requester.preferred,
    tries: 1,
    refusals: 0,
    isPausing: false,
  };
  const next = copyRequester(requester);
  next.nextNumber = number + 1;
  next.open = [...requester.open, begun];
  const key = 'key' in operation ? operation.key : undefined;
  return {
    asker: next,
    noted: [{ kind: 'note', fact: { kind: 'operationInvoked', number, operation, key } }],
    sent: sendRequest(next, begun, env),
  };
}

/** A server has answered. Answers to requests that are no longer open are ignored. */
export function onReply(requester: Requester, reply: ClientReply, from: Address, env: RaftEnv): RequestUpdate {
  const open = requester.open.find((request) => request.number === reply.number);
  if (open === undefined) return { asker: requester, effects: NO_EFFECTS };
  switch (reply.status) {
    case 'ok':
      return succeed(requester, open, reply.result!, from);
    case 'sessionExpired':
      return expireSession(requester, open);
    case 'refused':
    case 'unknown':
      // A late answer to an earlier attempt says nothing about the current one.
      if (from !== open.to || open.isPausing) return { asker: requester, effects: NO_EFFECTS };
      return handleRejection(requester, open, reply.status, reply.leader, env);
    default:
      return assertNever(reply.status);
  }
}

/** The last attempt of this request got no answer in time. */
export function onTimeout(requester: Requester, number: number, env: RaftEnv): RequestUpdate {
  const open = requester.open.find((request) => request.number === number);
  if (open === undefined) return { asker: requester, effects: NO_EFFECTS };
  const moved = requester.preferred === open.to ? withPreferred(requester, getNextServer(open.to, env)) : requester;
  if (open.delivery === 'atMostOnce' || open.pinnedTo !== undefined) return giveUp(moved, open, 'noAnswer');
  const roundsAsked = Math.floor(open.tries / env.parameters.servers);
  const fresh = copyOperation(open);
  fresh.refusals = 0;
  return roundsAsked === 0 ? retryNow(moved, fresh, env) : backOff(moved, fresh, roundsAsked, env);
}

/** The backoff of this request is over. */
export function onBackoffEnd(requester: Requester, number: number, env: RaftEnv): RequestUpdate {
  const open = requester.open.find((request) => request.number === number);
  return open === undefined ? { asker: requester, effects: NO_EFFECTS } : retryNow(requester, open, env);
}

/** The number in a timer's name (`answer:12`). */
export function parseRequestNumber(name: string): number {
  return Number(name.slice(name.indexOf(':') + 1));
}

function succeed(requester: Requester, open: OpenOperation, result: Result, from: Address): RequestUpdate {
  const { number, operation, tries } = open;
  const ended: EndedOperation = { operation, number, status: 'ok', result };
  const answered = copyRequester(requester);
  if (operation.op === 'register' && 'session' in result) answered.session = result.session;
  if (open.pinnedTo === undefined) answered.preferred = from;
  return close(answered, ended, { kind: 'operationReturned', number, status: 'ok', result, tries });
}

/** The session is gone, so nobody knows any more whether this was carried out. The client has to ask for a new session. */
function expireSession(requester: Requester, open: OpenOperation): RequestUpdate {
  const next = copyRequester(requester);
  if (requester.session === open.session) next.session = undefined;
  return giveUp(next, open, 'sessionExpired');
}

function giveUp(requester: Requester, open: OpenOperation, because: UnknownReason): RequestUpdate {
  const { number, operation } = open;
  const ended: EndedOperation = { operation, number, status: 'unknown', because };
  return close(requester, ended, { kind: 'operationUnknown', number, because });
}

/** Refused: nothing happened. Unknown: it may still happen, so the client asks again only if repeating is allowed. */
function handleRejection(
  requester: Requester,
  open: OpenOperation,
  status: 'refused' | 'unknown',
  hint: Address | undefined,
  env: RaftEnv,
): RequestUpdate {
  const elsewhere = open.pinnedTo === undefined ? (hint ?? getNextServer(open.to, env)) : requester.preferred;
  const moved = withPreferred(requester, elsewhere);
  const isOnce = open.delivery === 'atMostOnce' || open.pinnedTo !== undefined;
  if (isOnce && status === 'unknown') return giveUp(moved, open, 'leadershipLost');
  const refusals = open.refusals + 1;
  const canRedirect = open.pinnedTo === undefined && hint !== undefined && refusals <= env.parameters.servers;
  if (isOnce && !canRedirect) return endAsRefused(moved, open);
  const next = copyOperation(open);
  next.refusals = refusals;
  // The client follows the first hint at once. After that it backs off, or two servers that name each other would stop time.
  if (hint !== undefined && refusals === 1) return retryNow(moved, next, env);
  return backOff(moved, next, refusals, env);
}

function endAsRefused(requester: Requester, open: OpenOperation): RequestUpdate {
  const { number, operation, tries } = open;
  const ended: EndedOperation = { operation, number, status: 'refused' };
  return close(requester, ended, { kind: 'operationReturned', number, status: 'refused', tries });
}

function close(requester: Requester, ended: EndedOperation, fact: RequestFact): RequestUpdate {
  const { number } = ended;
  const next = copyRequester(requester);
  next.open = requester.open.filter((request) => request.number !== number);
  const effects: readonly RequestEffect[] = [
    { kind: 'cancelTimer', name: `answer:${number}` },
    { kind: 'cancelTimer', name: `again:${number}` },
    { kind: 'note', fact },
  ];
  return { asker: next, effects, ended };
}

/** Changes which server it takes for the leader. */
function withPreferred(requester: Requester, server: Address): Requester {
  const next = copyRequester(requester);
  next.preferred = server;
  return next;
}

function retryNow(requester: Requester, open: OpenOperation, env: RaftEnv): RequestUpdate {
  const { number } = open;
  const next = copyOperation(open);
  next.to = requester.preferred;
  next.tries += 1;
  next.isPausing = false;
  const asked = withOpen(requester, next);
  const fact: RequestFact = { kind: 'operationRetried', number, to: next.to, tries: next.tries };
  return { asker: asked, effects: [{ kind: 'note', fact }, ...sendRequest(asked, next, env)] };
}

function backOff(requester: Requester, open: OpenOperation, times: number, env: RaftEnv): RequestUpdate {
  const { number } = open;
  const paused = copyOperation(open);
  paused.isPausing = true;
  return {
    asker: withOpen(requester, paused),
    effects: [
      { kind: 'cancelTimer', name: `answer:${number}` },
      { kind: 'startTimer', name: `again:${number}`, afterMicros: msToMicros(getBackoffMs(times, env)) },
    ],
  };
}

/** Doubles with each attempt, up to a limit. Half of it is random, so that clients don't retry together. */
function getBackoffMs(times: number, env: RaftEnv): number {
  let ms = INITIAL_BACKOFF_MS;
  for (let n = 1; n < times && ms < MAX_BACKOFF_MS; n += 1) ms *= 2;
  return Math.min(ms, MAX_BACKOFF_MS) * (0.5 + 0.5 * env.random('pause'));
}

function sendRequest(requester: Requester, open: OpenOperation, env: RaftEnv): readonly RequestEffect[] {
  const { number, operation, session, to, tries } = open;
  const firstOpenNumber = requester.open[0]!.number;
  const message: ClientRequest = {
    kind: 'request',
    key: `${number}.${tries}`,
    number,
    session,
    firstOpenNumber,
    operation,
  };
  const timeoutMs = Math.max(MIN_TIMEOUT_MS, env.parameters.clientTimeoutMs);
  return [
    { kind: 'send', to, message },
    { kind: 'startTimer', name: `answer:${number}`, afterMicros: msToMicros(timeoutMs) },
  ];
}

function withOpen(requester: Requester, changed: OpenOperation): Requester {
  const next = copyRequester(requester);
  next.open = requester.open.map((request) => (request.number === changed.number ? changed : request));
  return next;
}

/** The next server in the order in which the cluster started. A hint may have led to a server that is not among them. */
function getNextServer(server: Address, { parameters }: RaftEnv): Address {
  return createAddress('server', (parseAddress(server).number! % parameters.servers) + 1);
}
