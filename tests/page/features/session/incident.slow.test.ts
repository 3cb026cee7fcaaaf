import { expect, it } from 'vitest';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { findDifferingOutcome } from '#page/features/session/comparisonHeadline.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { createSession } from '#runs/playback/session.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import incident from './incident.json' with { type: 'json' };

await loadCatalogue('work-queue');

function play(parameters: Scenario['parameters']) {
  const scenario = { ...incident, parameters: { ...incident.parameters, ...parameters } } as Scenario;
  const session = createSession({ world: getWorld('work-queue')!, scenario, now: () => 0 });
  session.getState().seek(65_000_000);
  return session.getState();
}

it.each([
  { change: { idempotent: true }, id: 'duplicates' },
  { change: {}, id: undefined },
  // The headline counts finished jobs, so it already tells these runs apart.
  { change: { workers: 1 }, id: undefined },
])('a comparison with $change names $id in place of its headline', ({ change, id }) => {
  expect(findDifferingOutcome(play({}), play(change as Scenario['parameters']))?.id).toBe(id);
});
