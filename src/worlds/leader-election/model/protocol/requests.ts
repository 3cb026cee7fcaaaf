import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { EventOf } from '#engine/simulation/machines/typedMachine.ts';
import { LOCK_SERVICE } from './addresses.ts';
import { cancelTimer, type Effect, type Env, type Event, type Result, send, startTimer } from './coordinator.ts';
import type { LeaseGrant, LockRequest, RequestId } from './messages.ts';
import type { CoordinatorSpec } from './specs.ts';
import { getLeaseTiming } from './timing.ts';
import type { Coordinator } from './types.ts';

/*
 * A coordinator's requests to the lock service. A request that would extend the lease starts a deadline timer when it is sent,
 * and the coordinator leads while the timer of the last answered request runs. It uses timers instead of clock readings, so
 * that setting the clock doesn't make a lease longer.
 */

type DeadlineEvent = EventOf<CoordinatorSpec, 'timer.deadline'>;

const DEADLINE_PREFIX = 'deadline:';
const deadlineTimer = (number: number) => `${DEADLINE_PREFIX}${number}` as const;
const getRequestNumber = ({ name }: DeadlineEvent): number => Number(name.slice(DEADLINE_PREFIX.length));

function extendsLease(kind: LockRequest['kind']): boolean {
  return kind === 'acquire' || kind === 'renew' || kind === 'join' || kind === 'ping';
}

export function getNextRequestId({ nextNumber }: Coordinator, { address }: Env): RequestId {
  return { key: `${address}.${nextNumber}`, number: nextNumber };
}

/** Sends a request after `effects`. Of the requests that don't extend the lease, only the latest of each kind still counts. */
export function sendRequest(coordinator: Coordinator, request: LockRequest, env: Env, effects: Effect[] = []): Result {
  const { kind, number } = request;
  effects.push(send(LOCK_SERVICE, request));
  if (extendsLease(kind)) effects.push(startTimer(deadlineTimer(number), getLeaseTiming(env.parameters).deadlineMs));
  const others = extendsLease(kind)
    ? coordinator.requests
    : coordinator.requests.filter((pending) => pending.kind !== kind);
  const requests = [...others, { number, kind, sentMicros: env.nowMicros }];
  return { next: { ...coordinator, nextNumber: number + 1, requests }, effects };
}

/** Whether a reply belongs to a request that still counts. */
export function isPending({ requests }: Coordinator, { number }: RequestId): boolean {
  return requests.some((request) => request.number === number);
}

/** For a reply that doesn't extend the lease. */
export function closeRequest(coordinator: Coordinator, { number }: RequestId, effects: Effect[]): Coordinator {
  const request = coordinator.requests.find((pending) => pending.number === number);
  if (request === undefined) return coordinator;
  if (extendsLease(request.kind)) effects.push(cancelTimer(deadlineTimer(number)));
  return { ...coordinator, requests: coordinator.requests.filter((pending) => pending !== request) };
}

/** For a reply that extends the lease. Older requests that would have extended it are closed. */
export function extendLease(
  coordinator: Coordinator,
  { number, endsAt }: RequestId & Pick<LeaseGrant, 'endsAt'>,
  env: Env,
  effects: Effect[],
): Coordinator {
  const { requests, renewedBy } = coordinator;
  const request = requests.find((pending) => pending.number === number);
  if (request === undefined || (renewedBy !== undefined && renewedBy > number)) return coordinator;
  if (renewedBy !== undefined) effects.push(cancelTimer(deadlineTimer(renewedBy)));
  for (const older of requests) {
    if (older.number < number && extendsLease(older.kind)) effects.push(cancelTimer(deadlineTimer(older.number)));
  }
  const { durationMs, deadlineMs } = getLeaseTiming(env.parameters);
  const lease =
    endsAt === undefined
      ? undefined
      : { askedAt: microsToMs(request.sentMicros), answeredAt: microsToMs(env.nowMicros), length: durationMs, endsAt };
  return {
    ...coordinator,
    lease,
    renewedBy: number,
    requests: requests.filter((pending) => pending.number > number || !extendsLease(pending.kind)),
    lastRenewedMicros: request.sentMicros,
    leaseEndMicros: request.sentMicros + msToMicros(deadlineMs),
  };
}

/** Forgets the lease and all open requests. */
export function forgetLease(coordinator: Coordinator, effects: Effect[]): Coordinator {
  const { requests, renewedBy } = coordinator;
  if (renewedBy !== undefined) effects.push(cancelTimer(deadlineTimer(renewedBy)));
  for (const { number, kind } of requests) if (extendsLease(kind)) effects.push(cancelTimer(deadlineTimer(number)));
  return { ...coordinator, renewedBy: undefined, requests: [], leaseEndMicros: undefined, lease: undefined };
}

/**
 * At the deadline of the last request that extended its lease, a leader steps down, even if the lock service still counts the
 * lease as valid (client-go stops at `RenewDeadline`). A learner's rule replaces the deadline.
 */
export function mustStepDown(coordinator: Coordinator, event: DeadlineEvent): boolean {
  return coordinator.renewedBy === getRequestNumber(event) && obeysDeadline(coordinator, event.env);
}

/** A leader has no `renewedBy` only if it has ignored its deadline. It steps down as soon as the setting tells it to. */
export function mustStepDownLate(coordinator: Coordinator, { env }: Event): boolean {
  return coordinator.renewedBy === undefined && obeysDeadline(coordinator, env);
}

function obeysDeadline({ lease }: Coordinator, { parameters }: Env): boolean {
  const hasRule = lease !== undefined;
  return parameters.leaderStopsAtDeadline && !hasRule;
}

/** The request's deadline has passed, so a reply would now come too late. */
export function expireRequest({ requests, renewedBy }: Coordinator, event: DeadlineEvent): Result {
  const number = getRequestNumber(event);
  return {
    data: {
      requests: requests.filter((request) => request.number !== number),
      renewedBy: renewedBy === number ? undefined : renewedBy,
    },
  };
}
