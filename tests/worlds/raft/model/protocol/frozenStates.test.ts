import { describe, expect, it } from 'vitest';
import { createSimulation, msToMicros } from '#engine/simulation/kernel/index.ts';
import type { Fold } from '#engine/simulation/kernel/types.ts';
import { toKernelScript } from '#engine/simulation/scenarios/scenario.ts';
import { world as replicatedQueue } from '#worlds/raft/world.ts';
import { catalogue } from '#worlds/registry/library.ts';

/** Deep-freezes plain data. An already frozen value is assumed to be deeply frozen. */
function freeze(value: unknown): void {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return;
  Object.freeze(value);
  for (const part of Object.values(value)) freeze(part);
}

/** Freezes each process's state after every event, so that a later mutation throws, and counts the frozen states. */
const FREEZER: Fold<number> = {
  id: 'freezer',
  entryKinds: 'everything',
  start: 0,
  step: (count, { address }, view) => {
    const data = view.process(address)?.data;
    freeze(data);
    return data === undefined ? count : count + 1;
  },
};

const presets = catalogue.presets.filter(({ world }) => world === replicatedQueue.id);

/*
 * A step mutates only its own event's copy of the server. Anything shared with an earlier state may only be replaced,
 * because snapshots, checkers and other servers keep references to it.
 */
describe('a server’s state after its event', () => {
  it.each(presets.map((preset) => [preset.preset, preset] as const))('is never mutated: %s', (_, scenario) => {
    const simulation = createSimulation({
      world: replicatedQueue.kernel,
      parameters: scenario.parameters,
      seed: scenario.seed,
      script: toKernelScript(scenario, replicatedQueue),
      start: scenario.start,
      folds: [FREEZER],
    });
    simulation.runUntil(msToMicros(Math.min(scenario.untilMs, 10_000)));
    expect(simulation.foldState(FREEZER.id)).toBeGreaterThan(0);
  });
});
