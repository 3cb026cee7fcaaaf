import type { Parameters } from '../../../kernel/types.ts';
import { mostInARow } from '../../../promises/chance.ts';
import { hasLockService } from '../protocol/addresses.ts';
import { getMaxSilenceMs } from '../protocol/detector.ts';
import { getLeaseTiming, getMaxRetryMs, getRoundTripMs, isJudgedByService } from '../protocol/timing.ts';

/*
 * The time limit for a new leader. The README of this world has the reasons.
 */

/** The time limit that was set. If messages get lost at random, it is at least as long as such losses can prevent a leader. */
export function leadsWithinMs(parameters: Parameters): number {
  const setMs = parameters.someoneLeadsWithinMs as number;
  const loss = parameters.messageLossProbability as number;
  if (loss === 0) return setMs;
  return Math.max(setMs, Math.ceil(failoversMost(loss, parameters) * failoverMs(loss, parameters)));
}

/**
 * How many failovers in a row may fail. With a lock service each failover has time for one question that gets no answer, so it
 * fails only if two do. Without a lock service no lost message keeps a coordinator from leading.
 */
function failoversMost(loss: number, { strategy }: Parameters): number {
  if (!hasLockService(strategy)) return 1;
  const failing = 1 - (1 - loss) * (1 - loss);
  return mostInARow(failing * failing);
}

/** The longest failover, from the last action of one leader to the next leader, with one question that gets no answer. */
function failoverMs(loss: number, parameters: Parameters): number {
  const ms = (name: string) => parameters[name] as number;
  const wayMs = ms('linkMs') + ms('linkJitterMs');
  const answerMs = getRoundTripMs(ms('lockServiceDiskSyncMs'), parameters);
  const tryMs = answerMs + getMaxRetryMs(parameters);
  const { durationMs, renewEveryMs } = getLeaseTiming(parameters);
  switch (parameters.strategy) {
    case 'lockDelay':
      return wayMs + durationMs + ms('lockServiceDiskSyncMs') + ms('lockDelayMs') + 2 * tryMs;
    case 'session':
      return wayMs + durationMs + 2 * renewEveryMs + answerMs;
    case 'bully':
      // A higher number may have answered and then crashed: two answer timeouts for its victory, and one for another election.
      return wayMs + silenceMs(loss, parameters) + 3 * ms('answerTimeoutMs');
    case 'heartbeat':
      // The standbys take over one after another, half a heartbeat apart.
      return wayMs + silenceMs(loss, parameters) + ((ms('coordinators') - 1) * ms('heartbeatIntervalMs')) / 2;
    case 'static':
      return 0;
    default:
      // A standby that uses its own clock has to see the record, see it again after a whole lease, and ask for the lease.
      return wayMs + durationMs + (isJudgedByService(parameters) ? 2 : 4) * tryMs;
  }
}

/** How long a standby waits in silence. It waits longer if it may have missed heartbeats before. */
function silenceMs(loss: number, parameters: Parameters): number {
  const { heartbeatIntervalMs, linkJitterMs } = parameters;
  const longestMs = (heartbeatIntervalMs as number) * (1 + mostInARow(loss)) + (linkJitterMs as number);
  return getMaxSilenceMs(parameters, longestMs);
}
