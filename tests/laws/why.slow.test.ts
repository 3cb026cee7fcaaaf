import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { checkCauses, toSmallest } from '../support/causeLaw.ts';
import { lawOptions } from '../support/generatedScenario.ts';
import { arbitraryUserInteraction } from '../support/userInteractions.ts';
import { findWhyProblems } from '../support/whyLaw.ts';

describe.each(catalogue.worlds.map((world) => [world.id, world] as const))('answers to “Why?” in %s', (id, world) => {
  it('are true and complete under random user actions, and their suggested fixes work', async () => {
    const interactions = arbitraryUserInteraction(catalogue.presets.filter((preset) => preset.world === id));
    const property = fc.property(interactions, (interaction) => {
      expect(findWhyProblems(interaction, world)).toEqual([]);
    });
    await fc.assert(property, { ...lawOptions(12, 400), endOnFailure: true });
  });

  it.each([
    ['the library', (preset: Scenario) => preset],
    ['one process of each kind and empty lists', (preset: Scenario) => toSmallest(preset, world)],
  ])('are whole sentences, and name only causes that were in force and did the harm: %s', async (_, adapt) => {
    const presets = catalogue.presets.filter((preset) => preset.world === id && preset.start === undefined);
    const interactions = arbitraryUserInteraction(presets.map((preset) => adapt(getSideScenario(preset, 'first'))));
    const options = lawOptions(6, 401);
    // In fewer runs, nothing may go wrong.
    const samples = await fc.sample(interactions, { ...options, numRuns: Math.max(6, options.numRuns) });
    const results = samples.flatMap((interaction) => checkCauses(interaction, world));
    expect(results.flatMap(({ problems }) => problems)).toEqual([]);
    expect(results.length).toBeGreaterThan(0);
  });
});

it('a job that storage has sent out before its slow disk has the write is no longer on the job board', () => {
  const preset = catalogue.presets.find(({ preset }) => preset === 'lock-delay-clean-stop')!;
  const script = [
    { atMs: 1_940, do: 'set', parameter: 'storageDiskSyncMs', value: 4_530 },
    ...preset.script,
    { atMs: 9_156, do: 'crash', target: 'coordinator-3' },
    { atMs: 10_189, do: 'set', parameter: 'arrivalRatePerSecond', value: 12 },
  ];
  const world = catalogue.worlds.find(({ id }) => id === preset.world)!;
  const interaction = { scenario: { ...preset, seed: 330, script }, actions: [], asked: 0.94536 };
  expect(findWhyProblems(interaction, world)).toEqual([]);
});
