import type { EventOf } from '#engine/simulation/machines/typedMachine.ts';
import { getNumber, LOCK_SERVICE } from '../addresses.ts';
import { type Effect, type Event, type Result, send, startTimer } from '../coordinator.ts';
import { closeRequest, extendLease, forgetLease, getNextRequestId, isPending, sendRequest } from '../requests.ts';
import type { CoordinatorSpec } from '../specs.ts';
import { getLeaseTiming, getStartDelayMs } from '../timing.ts';
import type { Coordinator } from '../types.ts';

/** Both replies have the candidate's position, so it leads even if a watch notification got lost. */
type PositionEvent = EventOf<CoordinatorSpec, 'standing' | 'pong'>;

/** A reply to `join` or `ping` proves that the session is alive. A reply to `look` doesn't. */
function extendsSession({ requests }: Coordinator, { message }: PositionEvent): boolean {
  return message.kind === 'pong' || requests.some(({ number, kind }) => number === message.number && kind === 'join');
}

export function isSessionGone(coordinator: Coordinator, { message }: PositionEvent): boolean {
  return message.node === null && isPending(coordinator, message);
}

export function isNotFirst(coordinator: Coordinator, { message }: PositionEvent): boolean {
  return message.node !== null && !message.isFirst && isPending(coordinator, message);
}

/** Having the lowest number is not enough: it must also know that its session is alive. */
export function mayLead(coordinator: Coordinator, event: PositionEvent): boolean {
  const { message } = event;
  if (message.node === null || !message.isFirst || !isPending(coordinator, message)) return false;
  return coordinator.renewedBy !== undefined || extendsSession(coordinator, event);
}

export function scheduleFirstPing(_: Coordinator, { env }: Event): Result {
  return { effects: [startTimer('ping', getStartDelayMs(getNumber(env.address), env.parameters))] };
}

export function pingOrJoin(coordinator: Coordinator, { env }: Event): Result {
  const kind = coordinator.node === undefined ? 'join' : 'ping';
  const timer = startTimer('ping', getLeaseTiming(env.parameters).renewEveryMs);
  return sendRequest(coordinator, { kind, ...getNextRequestId(coordinator, env) }, env, [timer]);
}

export function fetchPosition(coordinator: Coordinator, { env }: Event): Result {
  return sendRequest(coordinator, { kind: 'look', ...getNextRequestId(coordinator, env) }, env);
}

export function updatePosition(coordinator: Coordinator, event: PositionEvent): Result {
  const { message, env } = event;
  if (message.node === null || !isPending(coordinator, message)) return {};
  const effects: Effect[] = [];
  const answered = extendsSession(coordinator, event)
    ? extendLease(coordinator, message, env, effects)
    : closeRequest(coordinator, message, effects);
  const node = message.kind === 'standing' ? message.node : coordinator.node;
  return { next: { ...answered, node, leader: message.leader }, effects };
}

export function takeNodeToken(_: Coordinator, { message }: PositionEvent): Result {
  return message.node === null ? {} : { data: { token: message.token, grantRevision: message.revision } };
}

/** Its node is gone. It joins again at once, and gets the highest number. */
export function resetSession(coordinator: Coordinator): Result {
  const effects = [startTimer('ping', 0)];
  return { next: { ...forgetLease(coordinator, effects), node: undefined, leader: undefined }, effects };
}

/** Closing the session removes its node at once. */
export function closeSession(_: Coordinator, { env }: Event): Result {
  return env.parameters.releasesOnStop ? { effects: [send(LOCK_SERVICE, { kind: 'leave' })] } : {};
}
