import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { PLAYGROUNDS } from '#worlds/registry/playgrounds.ts';

export const HERO_WORLD = 'replicated-queue';

/** Keeps the picture clear of the hero's frame. */
export const HERO_INSETS = { top: 8, bottom: 0 };

/** Ten times slower than real time. */
const SPEED = 0.1;

/** The run in the front page's hero: the Raft playground, at its own speed. */
export function getHeroScenario(presets: readonly Scenario[]): Scenario {
  return { ...presets.find(({ preset }) => preset === PLAYGROUNDS[HERO_WORLD].preset)!, speed: SPEED };
}
