import { describe, expect, test } from 'vitest';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { detect } from '#runs/analysis/fixes/matches.ts';
import { getHarmRules } from '#worlds/registry/harms.ts';
import { loadCase, summarize } from '../support/fixes.ts';

/* A cause describes the settings that did the work, which may not be those at the start. */

const set = (seconds: number, parameter: string, value: number) => ({
  atMs: seconds * 1_000,
  do: 'set',
  parameter,
  value,
});

function findBurst(scenario: Scenario, harmId: string) {
  const harm = getHarmRules(scenario.world).harms.find(({ id }) => id === harmId)!;
  return detect({ run: summarize(scenario), harm }).find(({ failure }) => failure.id === 'burst');
}

const streams = loadCase('s=sandbox-stream');
const queue = loadCase('s=naive');

/** 360 s of work. */
const BURST = { itemCount: 36, processingMs: 10_000, arrivalRatePerSecond: 10, linkMs: 10 };

describe.each([
  {
    base: {
      ...streams,
      untilMs: 400_000,
      parameters: {
        ...streams.parameters,
        ...BURST,
        partitions: 6,
        key: 'photo',
        maxPollRecords: 1,
        maxPollIntervalMs: 300_000,
        sessionTimeoutMs: 45_000,
      },
    },
    size: 'consumers',
    harmId: 'longestWaitMs',
  },
  {
    base: {
      ...queue,
      untilMs: 400_000,
      parameters: {
        ...queue.parameters,
        ...BURST,
        itemSize: 'constant',
        arrivals: 'steady',
      },
    },
    size: 'workers',
    harmId: 'timeInSystemP95Ms',
  },
])('a burst for $size', ({ base, size, harmId }) => {
  test.each([
    { name: 'a group that grows', start: 1, script: [set(12, size, 6)], seconds: 12 + 348 / 6 },
    { name: 'a group that shrinks', start: 6, script: [set(12, size, 2)], seconds: 12 + (360 - 72) / 2 },
    { name: 'a group that grows too late', start: 2, script: [set(300, size, 6)], seconds: 180 },
    { name: 'jobs that get faster', start: 2, script: [set(60, 'processingMs', 5_000)], seconds: 60 + (24 * 5) / 2 },
  ])('lasts as long as $name needs', ({ start, script, seconds }) => {
    const burst = findBurst({ ...base, parameters: { ...base.parameters, [size]: start }, script }, harmId);
    // Round trips add a few percent.
    expect(burst!.expectedDelayMs! / (seconds * 1_000)).toBeCloseTo(1, 1);
  });
});
