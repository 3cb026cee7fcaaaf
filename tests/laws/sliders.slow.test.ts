import { describe, expect, it } from 'vitest';
import { draw } from '#engine/simulation/kernel/random.ts';
import type { Json } from '#engine/simulation/kernel/types.ts';
import { getDefaultParameters, getSliderMax } from '#engine/simulation/scenarios/parameters.ts';
import type { ParameterDescription, Scenario, ScenarioEntry, World } from '#engine/simulation/scenarios/types.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { catalogue } from '#worlds/registry/library.ts';

/*
 * In every world, a user may move any slider to its extremes and back during a run. That must never abort the run, nor
 * violate any invariant except those in the parameter's `mayBreak`.
 */

const SEEDS = 40;
const MOVES = 6;
const UNTIL_MS = 20_000;

/** Both ends of a slider, or every choice. */
function getExtremes(parameter: ParameterDescription): readonly Json[] {
  switch (parameter.kind) {
    case 'number':
      return [parameter.min, getSliderMax(parameter)];
    case 'boolean':
      return [true, false];
    case 'choice':
      return parameter.choices.map(({ value }) => value);
    case 'numbers':
      return [[], [parameter.min]];
  }
}

/** A scenario with default parameters, in which random sliders move to an extreme and back. */
function createSliderScenario(
  world: World,
  seed: number,
): { scenario: Scenario; moved: readonly ParameterDescription[] } {
  let draws = 0;
  const random = () => draw(seed, `sliders:${world.id}`, draws++);
  const pick = <T>(from: readonly T[]): T => from[Math.floor(random() * from.length)]!;
  const movable = world.parameters.filter(({ changes }) => changes !== 'restart');
  const moved = Array.from({ length: MOVES }, () => pick(movable));
  const script: ScenarioEntry[] = moved.flatMap((parameter) => {
    const atMs = Math.round(random() * UNTIL_MS * 0.7);
    const backMs = atMs + Math.round(random() * UNTIL_MS * 0.25);
    const set = { do: 'set', parameter: parameter.name };
    return [
      { ...set, atMs, value: pick(getExtremes(parameter)) },
      { ...set, atMs: backMs, value: parameter.default },
    ];
  });
  script.sort((a, b) => a.atMs - b.atMs);
  const parameters = getDefaultParameters(world);
  const scenario: Scenario = {
    ...{ format: 1, world: world.id, title: '', seed, untilMs: UNTIL_MS, speed: 1 },
    ...{ parameters, script },
  };
  return { scenario, moved };
}

describe.each(catalogue.worlds.map((world) => [world.id, world] as const))('sliders in %s', (_, world) => {
  it.each(Array.from({ length: SEEDS }, (_, k) => k + 1))('violate no invariant outside mayBreak, seed %i', (seed) => {
    const { scenario, moved } = createSliderScenario(world, seed);
    const { promises } = runScenario(scenario, world);
    const allowed = moved.flatMap(({ mayBreak = [] }) => mayBreak);
    const broken = promises.filter(({ id, kept }) => kept === false && !allowed.includes(id));
    expect(broken, JSON.stringify(scenario.script)).toEqual([]);
  });
});
