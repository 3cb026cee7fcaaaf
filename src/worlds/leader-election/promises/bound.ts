import { mostInARow } from '../../../promises/chance.ts';
import type { Params } from '../parameters.ts';
import { hasLockService } from '../protocol/addresses.ts';
import { getMaxSilenceMs } from '../protocol/detector.ts';
import { getLeaseTiming, getMaxRetryMs, getRoundTripMs, isJudgedByService } from '../protocol/timing.ts';

/*
 * The time limit for a new leader. The README of this world has the reasons.
 */

/** The time limit that was set. If messages get lost at random, it is at least as long as such losses can prevent a leader. */
export function leadsWithinMs(parameters: Params): number {
  const setMs = parameters.someoneLeadsWithinMs;
  const loss = parameters.messageLossProbability;
  if (loss === 0) return setMs;
  return Math.max(setMs, Math.ceil(getMaxFailovers(loss, parameters) * getMaxFailoverMs(loss, parameters)));
}

/**
 * How many failovers in a row may fail. With a lock service each failover has time for one question that gets no answer, so it
 * fails only if two do. Without a lock service no lost message keeps a coordinator from leading.
 */
function getMaxFailovers(loss: number, { strategy }: Params): number {
  if (!hasLockService(strategy)) return 1;
  const failing = 1 - (1 - loss) * (1 - loss);
  return mostInARow(failing * failing);
}

/** The longest failover, from the last action of one leader to the next leader, with one question that gets no answer. */
function getMaxFailoverMs(loss: number, parameters: Params): number {
  const latencyMs = parameters.linkMs + parameters.linkJitterMs;
  const roundTripMs = getRoundTripMs(parameters.lockServiceDiskSyncMs, parameters);
  const tryMs = roundTripMs + getMaxRetryMs(parameters);
  const { durationMs, renewEveryMs } = getLeaseTiming(parameters);
  switch (parameters.strategy) {
    case 'lockDelay':
      return latencyMs + durationMs + parameters.lockServiceDiskSyncMs + parameters.lockDelayMs + 2 * tryMs;
    case 'session':
      return latencyMs + durationMs + 2 * renewEveryMs + roundTripMs;
    case 'bully':
      // A higher number may have answered and then crashed: two answer timeouts for its victory, and one for another election.
      return latencyMs + getMaxWaitMs(loss, parameters) + 3 * parameters.answerTimeoutMs;
    case 'heartbeat':
      // The standbys take over one after another, half a heartbeat apart.
      return (
        latencyMs +
        getMaxWaitMs(loss, parameters) +
        ((parameters.coordinators - 1) * parameters.heartbeatIntervalMs) / 2
      );
    case 'static':
      return 0;
    default:
      // A standby that uses its own clock has to see the record, see it again after a whole lease, and ask for the lease.
      return latencyMs + durationMs + (isJudgedByService(parameters) ? 2 : 4) * tryMs;
  }
}

/** How long a standby waits in silence. It waits longer if it may have missed heartbeats before. */
function getMaxWaitMs(loss: number, parameters: Params): number {
  const { heartbeatIntervalMs, linkJitterMs } = parameters;
  const longestMs = heartbeatIntervalMs * (1 + mostInARow(loss)) + linkJitterMs;
  return getMaxSilenceMs(parameters, longestMs);
}
