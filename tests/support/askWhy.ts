import { formatAnswer, type WhySubject } from '#engine/narration/why.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { explain } from '#runs/analysis/explain.ts';
import { catalogue } from '#worlds/registry/library.ts';

/** A world's default settings with changes and a script. */
export function createScenario(
  worldId: string,
  parameters: Scenario['parameters'],
  script: Scenario['script'],
  seed = 1,
): Scenario {
  const world = catalogue.worlds.find(({ id }) => id === worldId)!;
  const defaults = Object.fromEntries(world.parameters.map((parameter) => [parameter.name, parameter.default]));
  const preset = catalogue.presets.find((candidate) => candidate.world === worldId)!;
  return { ...preset, seed, untilMs: 90_000, script, parameters: { ...defaults, ...parameters } };
}

/** The sentences of the answer from the trace alone, without any replay. */
export function askWhy(scenario: Scenario, about: WhySubject, atMs: number, knownMs = atMs): readonly string[] {
  const world = catalogue.worlds.find(({ id }) => id === scenario.world)!;
  const [answer] = explain(scenario, world, { about, atMicros: atMs * 1_000, knownMicros: knownMs * 1_000 });
  return formatAnswer(answer!).slice(1);
}
