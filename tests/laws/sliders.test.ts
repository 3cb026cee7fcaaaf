import { describe, expect, it } from 'vitest';
import { runScenario } from '../../src/analysis/run.ts';
import { draw } from '../../src/simulation/kernel/random.ts';
import type { Json } from '../../src/simulation/kernel/types.ts';
import { getDefaultParameters } from '../../src/simulation/scenarios/parameters.ts';
import type { ParameterDescription, Scenario, ScenarioEntry, World } from '../../src/simulation/scenarios/types.ts';
import { catalogue } from '../../src/worlds/released.ts';

/*
 * A person may move any slider to its ends and back while the run plays. That never stops a run, and it breaks no promise but
 * those that the parameter itself names (`mayBreak`). Every world of the catalogue is held by this.
 */

const SEEDS = 40;
const MOVES = 6;
const UNTIL_MS = 20_000;

/** The values that a person would try: both ends of a slider, or every choice. */
function extremesOf(parameter: ParameterDescription): readonly Json[] {
  switch (parameter.kind) {
    case 'number':
      return [parameter.min, parameter.max];
    case 'boolean':
      return [true, false];
    case 'choice':
      return parameter.choices.map(({ value }) => value);
    case 'numbers':
      return [[], [parameter.min]];
  }
}

/** A run of the world's defaults in which some sliders are moved, each to an end and back. */
function movedAbout(world: World, seed: number): { scenario: Scenario; moved: readonly ParameterDescription[] } {
  let draws = 0;
  const chance = () => draw(seed, `sliders:${world.id}`, draws++);
  const pick = <T>(from: readonly T[]): T => from[Math.floor(chance() * from.length)]!;
  const movable = world.parameters.filter(({ changes }) => changes !== 'restart');
  const moved = Array.from({ length: MOVES }, () => pick(movable));
  const script: ScenarioEntry[] = moved.flatMap((parameter) => {
    const atMs = Math.round(chance() * UNTIL_MS * 0.7);
    const backMs = atMs + Math.round(chance() * UNTIL_MS * 0.25);
    const set = { do: 'set', parameter: parameter.name };
    return [
      { ...set, atMs, value: pick(extremesOf(parameter)) },
      { ...set, atMs: backMs, value: parameter.default },
    ];
  });
  script.sort((a, b) => a.atMs - b.atMs);
  const parameters = getDefaultParameters(world);
  const scenario: Scenario = {
    ...{ format: 1, world: world.id, title: '', seed, untilMs: UNTIL_MS, speed: 1, panels: [] },
    ...{ parameters, script },
  };
  return { scenario, moved };
}

describe.each(catalogue.worlds.map((world) => [world.id, world] as const))('sliders of the world %s', (_, world) => {
  it.each(Array.from({ length: SEEDS }, (_, k) => k + 1))('harm nothing that they do not name, seed %i', (seed) => {
    const { scenario, moved } = movedAbout(world, seed);
    const { promises } = runScenario(scenario, world);
    const excused = moved.flatMap(({ mayBreak = [] }) => mayBreak);
    const broken = promises.filter(({ id, kept }) => kept === false && !excused.includes(id));
    expect(broken, JSON.stringify(scenario.script)).toEqual([]);
  });
});
