import { render } from '@testing-library/react';
import type { ReactNode } from 'react';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { SessionContext } from '#page/features/session/useSession.ts';
import { createSession, type Session } from '#runs/playback/session.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

export function preset(id: string): Scenario {
  const found = catalogue.presets.find((candidate) => candidate.preset === id);
  if (found === undefined) throw new Error(`the library has no scenario ${id}`);
  return found;
}

/**
 * Creates a session for a preset. No player drives it, so the test controls time. The default clock is frozen, so every
 * seek completes synchronously.
 */
export function createTestSession(id: string, changes: Partial<Scenario> = {}, now = () => 0): Session {
  const scenario = { ...preset(id), ...changes };
  const world = getWorld(scenario.world);
  if (world === undefined) throw new Error(`there is no world ${scenario.world}`);
  return createSession({ world, scenario, worldOf: getWorld, now });
}

export function renderWithSession(session: Session, panel: ReactNode) {
  return render(<SessionContext value={session}>{panel}</SessionContext>);
}
