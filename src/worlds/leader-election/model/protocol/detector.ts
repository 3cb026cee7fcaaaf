import { sum, sumBy } from '#common/utils/math.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Env, Micros } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../parameters.ts';
import { appendBounded } from './boundedList.ts';
import { phiAt, silenceFor } from './phi.ts';
import type { Detector } from './types.ts';

/*
 * The failure detector: a coordinator suspects the leader by a fixed timeout, or by a suspicion that grows
 * (Hayashibara, Défago, Yared and Katayama, "The φ Accrual Failure Detector", SRDS 2004). It can be wrong either way.
 */

export const NEW_DETECTOR: Detector = {
  watched: undefined,
  lastHeardMicros: undefined,
  lastHeartbeatMicros: undefined,
  intervalsMicros: [],
  isSuspected: false,
};

/** The window of arrival intervals (the paper's WS is 1,000; here the state stays small). */
const MAX_INTERVALS = 100;

/** The smallest deviation. Without it, the even intervals of a simulation would make any delay infinitely suspicious (100 ms, as in Akka). */
const MIN_DEVIATION_MS = 100;

/** Watches another leader, without any heartbeats from it yet. Its silence counts from now. */
export function createDetector(who: Address | undefined, env: Env): Detector {
  return { ...NEW_DETECTOR, watched: who, lastHeardMicros: env.elapsedMicros };
}

/** Any message of the watched leader ends the silence. */
export function recordContact(detector: Detector, env: Env): Detector {
  return { ...detector, lastHeardMicros: env.elapsedMicros, isSuspected: false };
}

/** Only the time between two heartbeats is a sample. The wait for the first one can be almost zero. */
export function recordHeartbeat(detector: Detector, env: Env): Detector {
  const { lastHeartbeatMicros, intervalsMicros } = detector;
  const interval = lastHeartbeatMicros === undefined ? undefined : env.elapsedMicros - lastHeartbeatMicros;
  return {
    ...recordContact(detector, env),
    lastHeartbeatMicros: env.elapsedMicros,
    // After the clock was set back, the interval says nothing about the network.
    intervalsMicros:
      interval === undefined || interval < 0
        ? intervalsMicros
        : appendBounded(intervalsMicros, interval, MAX_INTERVALS),
  };
}

/**
 * Mean and deviation of the intervals, in milliseconds. The window starts with two estimates, a quarter below and above
 * the configured interval, so that one early heartbeat doesn't make the next one look late.
 */
function getIntervalStats({ intervalsMicros }: Detector, { heartbeatIntervalMs }: Params) {
  const estimatesMs = [0.75 * heartbeatIntervalMs, 1.25 * heartbeatIntervalMs];
  const samplesMs = [...estimatesMs, ...intervalsMicros.map(microsToMs)].slice(-MAX_INTERVALS);
  const meanMs = sum(samplesMs) / samplesMs.length;
  const variance = sumBy(samplesMs, (ms) => (ms - meanMs) * (ms - meanMs)) / samplesMs.length;
  return { meanMs, deviationMs: Math.max(MIN_DEVIATION_MS, Math.sqrt(variance)) };
}

/** How much silence after the last heartbeat leads to a suspicion, in milliseconds. */
export function getSuspicionMs(detector: Detector, parameters: Params): number {
  if (parameters.detector !== 'phiAccrual') return parameters.failureTimeoutMs;
  const { meanMs, deviationMs } = getIntervalStats(detector, parameters);
  return silenceFor(parameters.phiThreshold, meanMs, deviationMs);
}

/**
 * The longest silence before a suspicion, after intervals between 0 and `longestMs`: their mean is at most the longest of them,
 * and their deviation half of it.
 */
export function getMaxSilenceMs(parameters: Params, longestMs: number): number {
  if (parameters.detector !== 'phiAccrual') return parameters.failureTimeoutMs;
  return silenceFor(parameters.phiThreshold, longestMs, Math.max(MIN_DEVIATION_MS, longestMs / 2));
}

/** The suspicion level φ at an instant of the own clock; 0 if no leader is watched. */
export function getPhi(detector: Detector, nowMicros: Micros, parameters: Params): number {
  const { watched, lastHeardMicros } = detector;
  if (watched === undefined || lastHeardMicros === undefined) return 0;
  const { meanMs, deviationMs } = getIntervalStats(detector, parameters);
  return phiAt(Math.max(0, microsToMs(nowMicros - lastHeardMicros)), meanMs, deviationMs);
}

/** The timer until the suspicion, counted from this heartbeat. */
export function getSuspicionMicros(detector: Detector, parameters: Params): Micros {
  return msToMicros(getSuspicionMs(detector, parameters));
}
