import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import type { Level, Program } from './program.ts';

/** One of a level's runs, without code or tape. */
export function createLevelScenario(world: World, program: Program, level: Level, seed: number): Scenario {
  return {
    format: 1,
    world: program.world,
    title: `${program.title}: ${level.title}`,
    seed,
    speed: program.speed ?? 1,
    untilMs: level.untilMs,
    parameters: { ...getDefaultParameters(world), ...level.parameters, ...level.getParameters?.(seed) },
    script: level.getScript(seed),
  };
}
