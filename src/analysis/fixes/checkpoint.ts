import { UNRECORDED_KINDS } from '../../failures/evidence.ts';
import type { Simulation, SimulationSnapshot } from '../../simulation/kernel/simulation.ts';
import { msToMicros } from '../../simulation/kernel/time.ts';
import type { TraceEntry } from '../../simulation/kernel/types.ts';
import type { Band, MetricValue } from '../../simulation/metrics/metric.ts';
import { toKernelScript } from '../../simulation/scenarios/scenario.ts';
import type { Scenario, World } from '../../simulation/scenarios/types.ts';
import { getBands, getMetricValues, startRun } from '../run.ts';

/** A run just before a moment. All replays that change nothing earlier continue from it. */
export type Checkpoint = {
  readonly snapshot: SimulationSnapshot;
  readonly trace: readonly TraceEntry[];
  readonly metrics: readonly MetricValue[];
  readonly bands: readonly Band[];
  readonly events: number;
};

/** A simulation, and the list to which it adds its entries, except for the `UNRECORDED_KINDS`. */
type TracedRun = { readonly simulation: Simulation; readonly trace: readonly TraceEntry[] };

/** A question's period may be widened once, and a fix that needs a restart has a past of its own. */
const CACHE_SIZE = 3;

/** Most recently used first. */
let cache: readonly { readonly key: string; readonly world: World; readonly checkpoint: Checkpoint }[] = [];

/** Creates a simulation at its start, or else at a checkpoint. */
export function startTracedRun(scenario: Scenario, world: World, maxEvents: number, from?: Checkpoint): TracedRun {
  const trace: TraceEntry[] = [];
  const onEntry = (entry: TraceEntry) => {
    if (!UNRECORDED_KINDS.has(entry.kind)) trace.push(entry);
  };
  const simulation = startRun(scenario, world, { maxEvents, onEntry });
  if (from !== undefined) {
    simulation.restore(from.snapshot, toKernelScript(scenario, world));
    trace.length = 0;
    for (const entry of from.trace) trace.push(entry);
  }
  return { simulation, trace };
}

/** The run just before `atMs`, from an LRU cache. */
export function getCheckpoint(scenario: Scenario, world: World, atMs: number, maxEvents: number): Checkpoint {
  const past = { ...scenario, untilMs: atMs, script: scenario.script.filter((entry) => entry.atMs < atMs) };
  const key = JSON.stringify(past);
  const cached = cache.find((entry) => entry.key === key && entry.world === world);
  const latest = cached ?? { key, world, checkpoint: createCheckpoint(past, world, maxEvents) };
  cache = [latest, ...cache.filter((entry) => entry !== latest)].slice(0, CACHE_SIZE);
  return latest.checkpoint;
}

function createCheckpoint(past: Scenario, world: World, maxEvents: number): Checkpoint {
  const { simulation, trace } = startTracedRun(past, world, maxEvents);
  simulation.runUntil(msToMicros(past.untilMs) - 1);
  return {
    snapshot: simulation.snapshot(),
    trace,
    metrics: getMetricValues(simulation, world),
    bands: getBands(simulation, world),
    events: simulation.eventCount,
  };
}
