import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { EMPTY_STORY } from '#engine/simulation/scenarios/authorsText.ts';
import type { Run } from '#runs/forks/gestures.ts';
import { selectPlayground } from '#runs/playback/selectPlayground.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { PLAYGROUNDS } from '#worlds/registry/playgrounds.ts';
import { getPlaygrounds } from '#worlds/registry/setups.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

export const SETUPS = Object.values(PLAYGROUNDS).flatMap(({ setups }) => setups.map(({ preset }) => preset));

/** An invented incident in “Slow store”: the store slows down, the team adds workers, and the store recovers. */
export const INVOICES = {
  parameters: {
    arrivalRatePerSecond: 2,
    processingMs: 100,
    dependencyMs: 1_000,
    workers: 4,
    visibilityTimeoutMs: 30_000,
    maxAttempts: 1,
    maxReceiveCount: 5,
  },
  script: [
    { atMs: 30_000, do: 'set', parameter: 'dependencyMs', value: 40_000 },
    { atMs: 120_000, do: 'set', parameter: 'workers', value: 12 },
    { atMs: 330_000, do: 'set', parameter: 'dependencyMs', value: 1_000 },
  ],
};

export function startIncident(setup: string, numbers: Parameters = {}): Run {
  const preset = catalogue.presets.find((one) => one.preset === setup)!;
  const scenario = { ...preset, parameters: { ...preset.parameters, ...numbers }, story: EMPTY_STORY };
  return {
    scenario,
    world: getWorld(scenario.world)!,
    playground: selectPlayground(getPlaygrounds(scenario.world), scenario),
  };
}
