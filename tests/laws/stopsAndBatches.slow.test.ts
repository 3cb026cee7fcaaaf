import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { narrate } from '#runs/analysis/narrate.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { world } from '#worlds/work-queue/world.ts';
import { lawOptions } from '../support/generatedScenario.ts';
import { arbitraryUserInteraction, playUserInteraction } from '../support/userInteractions.ts';
import { findWhyProblems } from '../support/whyLaw.ts';
import { findFalseCaptions } from './claims/findFalseCaptions.ts';

/* The laws of captions and "Why?", on runs in which workers are stopped and batches fail. */

const deploy = catalogue.presets.find(({ preset }) => preset === 'signal-ignored')!;

const WORKLOADS: readonly Parameters[] = [
  { processingMs: 9_000 },
  { processingMs: 9_000, retryStrategy: 'none' },
  { fetchCount: 3, fetchAgain: 'early', maxReceiveCount: 1 },
  { fetchCount: 4, batchFailure: 'wholeBatch', poisonItems: [4], maxReceiveCount: 2, visibilityTimeoutMs: 6_000 },
  { fetchCount: 4, batchFailure: 'wholeBatch', failureProbability: 0.3, retryStrategy: 'exponential' },
];

const variants = ['finish', 'ignore', 'release'].flatMap((onTerminate) =>
  WORKLOADS.map((settings) => ({
    ...deploy,
    untilMs: 40_000,
    speed: 1,
    parameters: {
      ...deploy.parameters,
      itemCount: 10,
      arrivalRatePerSecond: 2,
      processingMs: 3_000,
      gracePeriodMs: 3_000,
      onTerminate,
      ...settings,
    },
    script: [
      { atMs: 5_000, do: 'deploy' },
      { atMs: 22_000, do: 'set', parameter: 'workers', value: 1 },
    ],
  })),
);

test('the caption on screen is true at every instant', async () => {
  const problems = (await fc.sample(arbitraryUserInteraction(variants), lawOptions(40))).flatMap((interaction) => {
    const scenario = playUserInteraction(interaction, world);
    return findFalseCaptions(scenario, narrate(scenario, world, { speed: 1, isAuto: true }).captions);
  });
  expect(problems).toEqual([]);
});

test('answers to “Why?” are true, and their fixes work', async () => {
  const interactions = await fc.sample(arbitraryUserInteraction(variants), lawOptions(40));
  expect(interactions.flatMap((interaction) => findWhyProblems(interaction, world))).toEqual([]);
});

test('the queue explains its waiting jobs, even if another copy of the first is on its way to a worker', () => {
  const prefetching = variants.find(({ parameters }) => (parameters as Parameters).fetchAgain === 'early')!;
  // With this timeout, the producer sends each job several times.
  const script = [{ atMs: 917.88, do: 'set', parameter: 'submitTimeoutMs', value: 233 }, ...prefetching.script];
  const scenario = { ...prefetching, seed: 269, script, compare: undefined };
  expect(findWhyProblems({ scenario, actions: [], asked: 8_717 / scenario.untilMs }, world)).toEqual([]);
});
