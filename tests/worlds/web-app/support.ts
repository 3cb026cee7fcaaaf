import { createSimulation } from '#engine/simulation/kernel/simulation.ts';
import type { Command, Parameters } from '#engine/simulation/kernel/types.ts';
import { readMetrics } from '#runs/playback/metricSamples.ts';
import { library } from '#worlds/web-app/library/index.ts';
import type { AnyEntry, View } from '#worlds/web-app/model/types.ts';
import { world } from '#worlds/web-app/world.ts';

export type Step = readonly [second: number, command: Command];

export const set = (second: number, changes: Parameters): Step[] =>
  Object.entries(changes).map(([parameter, value]) => [second, { do: 'set', parameter, value }]);

/** The playground's faults, each at 10 s. */
export const FAULTS = {
  payments: [[10, { do: 'slow', target: 'payments', factor: 100 }]],
  stall: [[10, { do: 'pause', target: 'database', forMs: 12_000 }]],
  cache: [[10, { do: 'restartCache', forMs: 8_000 }]],
  import: [[10, { do: 'import', count: 200 }]],
  spike: [...set(10, { arrivalRatePerSecond: 48 }), ...set(20, { arrivalRatePerSecond: 16 })],
} satisfies Record<string, Step[]>;

const DEFAULTS = Object.fromEntries(world.parameters.map((parameter) => [parameter.name, parameter.default]));

export function startSite(
  steps: readonly Step[],
  parameters: Parameters = {},
  seed = library[0]!.seed,
  onEntry?: (entry: AnyEntry) => void,
) {
  const simulation = createSimulation({
    world: world.kernel,
    parameters: { ...DEFAULTS, ...parameters },
    seed,
    folds: world.metrics,
    script: steps.toSorted(([a], [b]) => a - b).map(([second, command]) => ({ atMicros: second * 1e6, command })),
    ...(onEntry && { onEntry: (entry) => onEntry(entry as AnyEntry) }),
  });
  /** Runs on to a second, and returns the moment with its metrics. */
  function at(second: number) {
    simulation.runUntil(second * 1e6);
    const metrics = Object.fromEntries(readMetrics(world, simulation));
    return { metrics, view: simulation.view as unknown as View, fold: <S>(id: string) => simulation.foldState<S>(id) };
  }
  /** How much each metric rises between two seconds. */
  function between(from: number, to: number) {
    const before = at(from).metrics;
    const after = at(to).metrics;
    return Object.fromEntries(Object.keys(after).map((id) => [id, after[id]! - before[id]!]));
  }
  return { at, between, simulation };
}
