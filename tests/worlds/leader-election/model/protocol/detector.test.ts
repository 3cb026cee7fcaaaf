import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Env } from '#engine/simulation/kernel/types.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import type { Params } from '#worlds/leader-election/model/parameters.ts';
import {
  createDetector,
  getPhi,
  getSuspicionMs,
  NEW_DETECTOR,
  recordHeartbeat,
} from '#worlds/leader-election/model/protocol/detector.ts';
import { logNormalTail, phiAt, silenceFor } from '#worlds/leader-election/model/protocol/phi.ts';
import { world as leaderElection } from '#worlds/leader-election/world.ts';
import { WorldRun } from '../../../../support/worldRun.ts';

/** P(Z > z) by Simpson's rule over 40 standard deviations: slow, but independent of our implementation. */
function tailBySimpson(z: number): number {
  const density = (x: number) => Math.exp(-(x * x) / 2) / Math.sqrt(2 * Math.PI);
  const steps = 40_000;
  const h = 40 / steps;
  let sum = density(z) + density(z + 40);
  for (let k = 1; k < steps; k++) sum += density(z + k * h) * (k % 2 === 0 ? 2 : 4);
  return (sum * h) / 3;
}

describe('φ (Hayashibara et al. 2004, §4.2)', () => {
  test.each([-3, -1, 0, 0.3, 1, 2, 2.49, 2.51, 4, 6])('the tail of the normal distribution at %f', (z) => {
    expect(logNormalTail(z)).toBeCloseTo(Math.log(tailBySimpson(z)), 9);
  });

  test('φ still grows where the probability underflows a double', () => {
    expect(phiAt(50, 0, 1)).toBeGreaterThan(phiAt(49, 0, 1));
    expect(Number.isFinite(phiAt(1_000, 0, 1))).toBe(true);
  });

  test('at the mean, half of the heartbeats are later: φ = log₁₀ 2', () => {
    expect(phiAt(1_000, 1_000, 200)).toBeCloseTo(Math.log10(2), 9);
  });

  test('φ = 1 means one in ten, φ = 2 one in a hundred', () => {
    for (const phi of [1, 2, 5]) {
      expect(tailBySimpson(silenceFor(phi, 0, 1)) * 10 ** phi).toBeCloseTo(1, 4);
    }
  });

  test('the silence for a given φ is the inverse of φ, and φ never falls with silence', async () => {
    const positive = fc.double({ min: 1, max: 1_000, noNaN: true });
    await fc.assert(
      fc.property(fc.double({ min: 0.5, max: 16, noNaN: true }), positive, positive, (phi, mean, deviation) => {
        const silence = silenceFor(phi, mean + 10 * deviation, deviation);
        expect(phiAt(silence, mean + 10 * deviation, deviation)).toBeCloseTo(phi, 3);
        expect(phiAt(silence + deviation, mean, deviation)).toBeGreaterThan(phiAt(silence, mean, deviation));
      }),
    );
  });
});

describe('the detector', () => {
  const parameters: Params = { ...(getDefaultParameters(leaderElection) as Params), detector: 'phiAccrual' };
  const at = (ms: number): Env<Params> => ({
    address: 'coordinator-2',
    nowMicros: ms * 1_000,
    elapsedMicros: ms * 1_000,
    parameters,
    initialParameters: parameters,
    random: () => 0,
    fate: () => 0,
  });
  const heardAt = (...ms: readonly number[]) =>
    ms.reduce((detector, one) => recordHeartbeat(detector, at(one)), createDetector('coordinator-1', at(0)));

  test('suspects sooner after regular heartbeats than after irregular ones', () => {
    const even = heardAt(1_000, 2_000, 3_000, 4_000);
    const uneven = heardAt(400, 2_000, 2_500, 4_000);
    expect(getSuspicionMs(even, parameters)).toBeLessThan(getSuspicionMs(uneven, parameters));
  });

  test('the wait for the first heartbeat is no sample', () => {
    expect(heardAt(5, 1_005).intervalsMicros).toEqual([1_000_000]);
  });

  test('one early heartbeat doesn’t make a punctual one suspicious', () => {
    expect(getSuspicionMs(heardAt(1_000, 1_100), parameters)).toBeGreaterThan(parameters.heartbeatIntervalMs);
  });

  describe.each(['heartbeat', 'bully'])('with the strategy %s on a healthy network', (strategy) => {
    const settings = { strategy, detector: 'phiAccrual', coordinators: 3 };

    test('suspects nobody at the start', () => {
      expect(new WorldRun(leaderElection, settings).runUntil(10_000).facts('leaderSuspected')).toEqual([]);
    });

    test('suspects a crashed leader, but not its successor', () => {
      const run = new WorldRun(leaderElection, settings, [{ atMs: 5_000, do: 'crash', target: 'leader' }]);
      const suspects = run.runUntil(20_000).facts('leaderSuspected');
      expect(new Set(suspects.map(({ who }) => who))).toEqual(new Set([run.facts('crashed')[0]!.address]));
    });
  });

  test('a fixed timeout ignores regularity', () => {
    expect(getSuspicionMs(heardAt(400, 2_000), { ...parameters, detector: 'fixed' })).toBe(parameters.failureTimeoutMs);
  });

  test('φ is at the threshold exactly when it suspects', () => {
    const detector = heardAt(900, 2_000, 3_100, 4_000);
    const dueMicros = 4_000_000 + Math.round(getSuspicionMs(detector, parameters) * 1_000);
    expect(getPhi(detector, dueMicros, parameters)).toBeCloseTo(parameters.phiThreshold as number, 2);
  });

  test('keeps only the latest intervals, and none caused by a clock that was set back', () => {
    const many = heardAt(...Array.from({ length: 300 }, (_, k) => (k + 1) * 10));
    expect(many.intervalsMicros).toHaveLength(100);
    expect(heardAt(0, 1_000, 500).intervalsMicros).toEqual([1_000_000]);
  });

  test('suspects nothing while it monitors nobody', () => {
    expect(getPhi(NEW_DETECTOR, 1e9, parameters)).toBe(0);
  });
});
