import { maxPlausibleStreak } from '#engine/simulation/invariants/probability.ts';
import type { Params } from '../parameters.ts';
import { hasLockService } from '../protocol/addresses.ts';
import { getMaxSilenceMs } from '../protocol/detector.ts';
import { getLeaseTiming, getMaxRetryMs, getRoundTripMs, isJudgedByService } from '../protocol/timing.ts';

/* The time limit for electing a new leader. This world's README has the derivation. */

/**
 * The configured time limit. With random message loss, it is raised to the longest time for which losses can plausibly
 * prevent an election.
 */
export function getElectionTimeLimitMs(parameters: Params): number {
  const configuredMs = parameters.someoneLeadsWithinMs;
  const loss = parameters.messageLossProbability;
  if (loss === 0) return configuredMs;
  return Math.max(configuredMs, Math.ceil(getMaxFailovers(loss, parameters) * getMaxFailoverMs(loss, parameters)));
}

/**
 * How many consecutive failovers may fail. With a lock service, each failover has time for one unanswered request, so
 * it fails only if two go unanswered. Without a lock service, message loss never keeps a coordinator from leading.
 */
function getMaxFailovers(loss: number, { strategy }: Params): number {
  if (!hasLockService(strategy)) return 1;
  const roundTripLoss = 1 - (1 - loss) * (1 - loss);
  return maxPlausibleStreak(roundTripLoss * roundTripLoss);
}

/**
 * The longest failover, from one leader's last action until the next leader starts, allowing for one unanswered
 * request.
 */
function getMaxFailoverMs(loss: number, parameters: Params): number {
  const latencyMs = parameters.linkMs + parameters.linkJitterMs;
  const roundTripMs = getRoundTripMs(parameters.lockServiceDiskSyncMs, parameters);
  const attemptMs = roundTripMs + getMaxRetryMs(parameters);
  const { durationMs, renewEveryMs } = getLeaseTiming(parameters);
  switch (parameters.strategy) {
    case 'lockDelay':
      return latencyMs + durationMs + parameters.lockServiceDiskSyncMs + parameters.lockDelayMs + 2 * attemptMs;
    case 'session':
      return latencyMs + durationMs + 2 * renewEveryMs + roundTripMs;
    case 'bully':
      // A higher-numbered coordinator may have answered and then crashed: two answer timeouts to wait for its victory
      // message, and one for another election.
      return latencyMs + getMaxWaitMs(loss, parameters) + 3 * parameters.answerTimeoutMs;
    case 'heartbeat':
      // The standbys' timeouts are staggered by half a heartbeat interval.
      return (
        latencyMs +
        getMaxWaitMs(loss, parameters) +
        ((parameters.coordinators - 1) * parameters.heartbeatIntervalMs) / 2
      );
    case 'static':
      return 0;
    default:
      // A standby that uses its own clock has to read the lease record, read it again a whole lease later, and then
      // acquire the lease.
      return latencyMs + durationMs + (isJudgedByService(parameters) ? 2 : 4) * attemptMs;
  }
}

/** The longest silence that a standby tolerates. It is longer if the standby may have missed earlier heartbeats. */
function getMaxWaitMs(loss: number, parameters: Params): number {
  const { heartbeatIntervalMs, linkJitterMs } = parameters;
  const longestMs = heartbeatIntervalMs * (1 + maxPlausibleStreak(loss)) + linkJitterMs;
  return getMaxSilenceMs(parameters, longestMs);
}
