import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { Actors } from '#runs/live-protocol/messages.ts';
import { getEntryMicros } from '#runs/playback/editableScenario.ts';
import type { SessionState } from '#runs/playback/types.ts';

/* A link doesn't say who performed its actions, so the presenter sends that beside it. */

export const PRESENTER_NAME = 'The presenter';

/** The participants who have acted on the presenter's current run. */
export function packActors({ scenario, otherActors }: SessionState): Actors {
  const times = new Map<string, Micros[]>();
  for (const micros of new Set(scenario.script.map(getEntryMicros))) {
    const name = otherActors?.get(micros);
    if (name !== undefined) times.set(name, [...(times.get(name) ?? []), micros]);
  }
  return [...times];
}

export const unpackActors = (actors: Actors): ReadonlyMap<Micros, string> =>
  new Map(actors.flatMap(([name, times]) => times.map((micros) => [micros, name] as const)));

/** The `otherActors` of a participant's session. What no participant did is the presenter's. */
export function getOtherActors({ script }: Scenario, actors: Actors, ownName: string): ReadonlyMap<Micros, string> {
  const names = unpackActors(actors);
  const times = script.map(getEntryMicros).filter((micros) => names.get(micros) !== ownName);
  return new Map(times.map((micros) => [micros, names.get(micros) ?? PRESENTER_NAME]));
}
