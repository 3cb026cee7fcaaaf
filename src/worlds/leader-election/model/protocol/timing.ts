import type { Env } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../parameters.ts';

/** Durations in milliseconds on which the lock service and the coordinators have to agree. */
export type LeaseTiming = {
  /** How long a grant or session lasts without being renewed. */
  readonly durationMs: number;
  /** The holder steps down this long after it sent the last renewal that was answered. */
  readonly deadlineMs: number;
  readonly renewEveryMs: number;
};

/**
 * The timing of each strategy with a lock service.
 * - `lease`: as configured (client-go `LeaseDuration`, `RenewDeadline`, `RetryPeriod`). client-go counts the deadline
 *   from the start of the first try that fails, one retry period after the last success at most; here it counts from
 *   the sending of the last success, which is never later.
 * - `session`: a ZooKeeper client pings after a third of the timeout and takes the connection for lost after two thirds.
 * - `lockDelay`: Consul's API renews after half of the TTL, and gives up when the TTL has passed since the last success.
 *
 * The lock service may keep a session for longer than the clients count on (Consul: `SessionTTLMultiplier`).
 */
export function getLeaseTiming(parameters: Params): LeaseTiming {
  const sessionMs = parameters.sessionTimeoutMs;
  const durationMs = sessionMs * parameters.sessionGraceFactor;
  switch (parameters.strategy) {
    case 'session':
      return { durationMs, deadlineMs: (sessionMs * 2) / 3, renewEveryMs: sessionMs / 3 };
    case 'lockDelay':
      return { durationMs, deadlineMs: sessionMs, renewEveryMs: sessionMs / 2 };
    default:
      return {
        durationMs: parameters.leaseDurationMs,
        deadlineMs: parameters.renewDeadlineMs,
        renewEveryMs: parameters.retryPeriodMs,
      };
  }
}

/** Whether the lock service ends a lease by its own clock. Otherwise each standby decides by its own. */
export function isJudgedByService(parameters: Params): boolean {
  return parameters.strategy !== 'lease' || parameters.expiryJudgedBy === 'service';
}

/** How long a standby waits before its next try: retry × (1 + jitter × U) (client-go, `JitterUntil`). */
export function drawRetryMs(env: Env<Params>): number {
  const { retryPeriodMs, retryJitterFactor } = env.parameters;
  return retryPeriodMs * (1 + retryJitterFactor * env.random('retry'));
}

/** The upper bound of `drawRetryMs`. */
export function getMaxRetryMs({ retryPeriodMs, retryJitterFactor }: Params): number {
  return retryPeriodMs * (1 + retryJitterFactor);
}

/**
 * The delay of a coordinator's first request after a boot. The delays differ by more than the network jitter, so that
 * coordinator 1 leads at the start of every run.
 */
export function getStartDelayMs(number: number, parameters: Params): number {
  return (number - 1) * (parameters.linkJitterMs + 10);
}

/** The longest time until a reply arrives if no fault delays it, including the recipient's disk write. */
export function getRoundTripMs(diskMs: number, parameters: Params): number {
  return 2 * (parameters.linkMs + parameters.linkJitterMs) + diskMs;
}

/** How long to wait for an answer before the message is sent again. */
export function getReplyTimeoutMs(diskMs: number, parameters: Params): number {
  return 1_000 + 2 * getRoundTripMs(diskMs, parameters);
}
