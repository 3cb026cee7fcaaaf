import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { askLearnerRule } from '#engine/simulation/machines/ruleHook.ts';
import type { EventOf } from '#engine/simulation/machines/typedMachine.ts';
import { getNumber, LOCK_SERVICE } from '../addresses.ts';
import { cancelTimer, type Effect, type Env, type Event, note, type Result, send, startTimer } from '../coordinator.ts';
import type { LockRequest } from '../messages.ts';
import { closeRequest, extendLease, forgetLease, getNextRequestId, isPending, sendRequest } from '../requests.ts';
import { MAY_STILL_ACT, type MayStillActQuestion } from '../rules.ts';
import type { CoordinatorSpec } from '../specs.ts';
import { drawRetryMs, getLeaseTiming, getRoundTripMs, getStartDelayMs, isJudgedByService } from '../timing.ts';
import type { Coordinator } from '../types.ts';

const RULE_INTERVAL_MS = 100;

// ————— on standby —————

/** The next try comes a random period after the last one ended (client-go: `JitterUntil`, sliding). */
export function resetLease(coordinator: Coordinator, { type, env }: Event): Result {
  const ms = type === 'boot' ? getStartDelayMs(getNumber(env.address), env.parameters) : drawRetryMs(env);
  const effects = [cancelTimer('renew'), startTimer('retry', ms)];
  return { next: { ...forgetLease(coordinator, effects), token: undefined }, effects };
}

export function scheduleRetry(_: Coordinator, { env }: Event): Result {
  return { effects: [startTimer('retry', drawRetryMs(env))] };
}

/** Any request can get lost, so each starts the retry timer. It leaves enough time for a slow reply. */
function sendWithRetry(coordinator: Coordinator, request: LockRequest, env: Env): Result {
  const replyMs = getRoundTripMs(env.parameters.lockServiceDiskSyncMs, env.parameters);
  return sendRequest(coordinator, request, env, [startTimer('retry', replyMs + drawRetryMs(env))]);
}

export function fetchRecord(coordinator: Coordinator, { env }: Event): Result {
  return sendWithRetry(coordinator, { kind: 'observe', ...getNextRequestId(coordinator, env) }, env);
}

/** The lease is free, is its own, or has not changed for a whole lease. */
export function isLeaseAvailable(
  { observed }: Coordinator,
  { message, env }: EventOf<CoordinatorSpec, 'record'>,
): boolean {
  const isUnchanged = observed?.revision === message.revision;
  const holder = isUnchanged ? observed.holder : (message.holder ?? undefined);
  return holder === undefined || holder === env.address || (isUnchanged && observed.isExpired);
}

export function acceptReply(
  coordinator: Coordinator,
  { message }: EventOf<CoordinatorSpec, 'record' | 'denied'>,
): Result {
  const effects: Effect[] = [];
  return { next: closeRequest(coordinator, message, effects), effects };
}

/**
 * A standby measures from the moment at which it saw a change, never from times in the record. So a clock that is an hour off
 * does no harm (client-go: `observedTime`).
 */
export function observeRecord(
  { observed, detector }: Coordinator,
  { message, env }: EventOf<CoordinatorSpec, 'record' | 'denied' | 'lost'>,
): Result {
  const { revision, leaseToken: token } = message;
  if (observed?.revision === revision) return {};
  const holder = message.holder ?? undefined;
  const effects = [startTimer('observed', getLeaseTiming(env.parameters).durationMs)];
  if (detector.isSuspected && holder !== undefined && detector.watched === holder) {
    effects.push(note({ kind: 'suspicionWrong', who: holder }));
  }
  return {
    data: {
      observed: { holder, token, revision, sinceMicros: env.nowMicros, isExpired: false },
      leader: holder,
      detector: { ...detector, watched: holder, isSuspected: false },
    },
    effects,
  };
}

/** No change for a whole lease: for this standby the lease has run out. */
export function expireRecord({ observed, detector }: Coordinator, { env }: Event): Result {
  const holder = observed?.holder;
  if (observed === undefined || holder === undefined || holder === env.address || isJudgedByService(env.parameters)) {
    return {};
  }
  return {
    data: { observed: { ...observed, isExpired: true }, detector: { ...detector, watched: holder, isSuspected: true } },
    effects: [
      note({ kind: 'leaderSuspected', who: holder }),
      note({ kind: 'leaseExpired', holder, judgedBy: 'standby' }),
    ],
  };
}

// ————— campaigning —————

export function requestLease(coordinator: Coordinator, { env }: Event): Result {
  const id = getNextRequestId(coordinator, env);
  if (isJudgedByService(env.parameters)) return sendWithRetry(coordinator, { kind: 'acquire', ...id }, env);
  const expectedRevision = coordinator.observed?.revision ?? 0;
  return sendWithRetry(coordinator, { kind: 'acquire', ...id, expectedRevision }, env);
}

export function acceptGrant(coordinator: Coordinator, { message, env }: EventOf<CoordinatorSpec, 'granted'>): Result {
  const effects: Effect[] = [];
  const extended = extendLease(coordinator, message, env, effects);
  effects.push(cancelTimer('retry'), cancelTimer('observed'), startRenewTimer(env));
  return { next: { ...extended, observed: undefined, token: message.token, grantRevision: message.revision }, effects };
}

// ————— holding the lease —————

function startRenewTimer({ parameters }: Env): Effect {
  return startTimer('renew', getLeaseTiming(parameters).renewEveryMs);
}

export function renewLease(coordinator: Coordinator, { env }: Event): Result {
  const request: LockRequest = { kind: 'renew', ...getNextRequestId(coordinator, env), token: coordinator.token! };
  return sendRequest(coordinator, request, env, [startRenewTimer(env)]);
}

export function isValidRenewal(coordinator: Coordinator, { message }: EventOf<CoordinatorSpec, 'renewed'>): boolean {
  return isPending(coordinator, message) && message.token === coordinator.token;
}

export function acceptRenewal(coordinator: Coordinator, { message, env }: EventOf<CoordinatorSpec, 'renewed'>): Result {
  const effects: Effect[] = [];
  return { next: extendLease(coordinator, message, env, effects), effects };
}

/** client-go: `ReleaseOnCancel`. */
export function releaseLease({ token }: Coordinator, { env }: Event): Result {
  return env.parameters.releasesOnStop ? { effects: [send(LOCK_SERVICE, { kind: 'release', token: token! })] } : {};
}

/** A learner's rule, if the run has one, is polled by the leader's own clock. */
export function scheduleRule({ lease }: Coordinator): Result {
  return lease === undefined ? {} : { effects: [startTimer('rule', RULE_INTERVAL_MS)] };
}

/** An action, not a guard: guards may be evaluated twice, and recorded decisions are replayed in order. */
export function askRule(coordinator: Coordinator, { env }: Event): Result {
  const lease = coordinator.lease!;
  const mayAct = askLearnerRule(
    env,
    MAY_STILL_ACT,
    (): MayStillActQuestion => ({ now: microsToMs(env.nowMicros), lease }),
  );
  return mayAct === false ? { data: { isStoppedByRule: true } } : scheduleRule(coordinator);
}
