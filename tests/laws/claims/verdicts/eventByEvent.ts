import { startRun } from '../../../../src/analysis/run.ts';
import type { Simulation } from '../../../../src/simulation/kernel/simulation.ts';
import { microsToMs, msToMicros } from '../../../../src/simulation/kernel/time.ts';
import type { TraceEntry } from '../../../../src/simulation/kernel/types.ts';
import type { Scenario } from '../../../../src/simulation/scenarios/types.ts';
import { worldOf } from '../../../../src/worlds/index.ts';
import { Truth } from '../truth.ts';

/** An entry of the trace, with what its process had in memory at that moment. One event can change it several times. */
export type Noted = TraceEntry & { readonly held: unknown };

type Moment = { readonly truth: Truth; readonly news: readonly Noted[]; readonly simulation: Simulation };

/** Plays a run: what is true after each event, with all that the event brought, and at last the end of the run. */
export function* eventByEvent(scenario: Scenario): Generator<Moment> {
  const early: TraceEntry[] = [];
  let hear = (entry: TraceEntry): unknown => early.push(entry);
  const world = { ...worldOf(scenario.world)!, measures: [] };
  const simulation = startRun(scenario, world, { onEntry: (entry) => hear(entry) });
  const truth = new Truth(simulation.view);
  let news: Noted[] = [];
  hear = (entry) => {
    truth.add(entry);
    news.push({ ...entry, held: truth.view.process(entry.address)?.data });
  };
  early.forEach(hear);
  const endMicros = msToMicros(scenario.untilMs);
  for (let isOver = false; !isOver; ) {
    isOver = (simulation.nextAtMicros() ?? Number.POSITIVE_INFINITY) > endMicros;
    if (isOver) simulation.runUntil(endMicros);
    else simulation.step();
    truth.nowMs = microsToMs(simulation.nowMicros);
    yield { truth, news, simulation };
    news = [];
  }
}
