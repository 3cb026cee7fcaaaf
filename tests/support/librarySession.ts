import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { createSession, type Session, type SessionOptions } from '#runs/playback/session.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

export const getPreset = (id: string | undefined) => catalogue.presets.find(({ preset }) => preset === id);

/** A session that knows the library, as the page's does. Its clock stands still, so every seek ends at once. */
export function openSession(run: string | Scenario, options: Partial<SessionOptions> = {}): Session {
  const scenario = typeof run === 'string' ? getPreset(run)! : run;
  return createSession({ world: getWorld(scenario.world)!, scenario, getPreset, now: () => 0, ...options });
}

/** Plays for some seconds of viewing, a frame each second. */
export function watch(session: Session, seconds: number): void {
  session.getState().play();
  for (let second = 0; second < seconds; second++) session.getState().advance(1_000);
}
