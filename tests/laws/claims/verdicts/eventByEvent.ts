import type { Simulation } from '#engine/simulation/kernel/simulation.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { startRun } from '#runs/analysis/run.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { GroundTruth } from '../groundTruth.ts';

/** A trace entry with its process's in-memory state at that point. One event can change the state several times. */
export type EntryWithState = TraceEntry & { readonly held: unknown };

type Step = { readonly truth: GroundTruth; readonly news: readonly EntryWithState[]; readonly simulation: Simulation };

/** Steps through a run. Yields the ground truth and the new entries after each event, and once more at the end. */
export function* eventByEvent(scenario: Scenario): Generator<Step> {
  const early: TraceEntry[] = [];
  let handleEntry = (entry: TraceEntry): unknown => early.push(entry);
  const world = { ...getWorld(scenario.world)!, metrics: [] };
  const simulation = startRun(scenario, world, { onEntry: (entry) => handleEntry(entry) });
  const truth = new GroundTruth(simulation.view);
  let news: EntryWithState[] = [];
  handleEntry = (entry) => {
    truth.add(entry);
    news.push({ ...entry, held: truth.view.process(entry.address)?.data });
  };
  early.forEach(handleEntry);
  const endMicros = msToMicros(scenario.untilMs);
  for (let isOver = false; !isOver;) {
    isOver = (simulation.nextAtMicros() ?? Number.POSITIVE_INFINITY) > endMicros;
    if (isOver) simulation.runUntil(endMicros);
    else simulation.step();
    truth.nowMs = microsToMs(simulation.nowMicros);
    yield { truth, news, simulation };
    news = [];
  }
}
