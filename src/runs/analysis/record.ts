import type { RecordedRun } from '#engine/narration/runHistory.ts';
import { describeCheckers } from '#engine/simulation/invariants/checker.ts';
import type { Simulation } from '#engine/simulation/kernel/simulation.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Decider, Micros, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { MAX_ANALYSED_EVENTS } from '#engine/simulation/scenarios/eventLimit.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { getBands, startRun } from './run.ts';

/** A lost job in the `noJobLost` checker's state. Worlds that use `jobId` don't record `by`. */
type Loss = {
  readonly itemId?: number;
  readonly jobId?: number;
  readonly atMicros: Micros;
  readonly entryId: number;
  readonly by?: Address;
  readonly because: string;
};

/** How many times a run checks its number of entries. */
const LIMIT_CHECKS = 100;

/**
 * Runs a scenario to its end, and records everything needed to narrate and explain it. Stops early once it has more
 * than `maxEntries`, and throws after `maxEvents`.
 */
export function recordRun(
  scenario: Scenario,
  world: World,
  decider?: Decider,
  maxEntries = Number.POSITIVE_INFINITY,
  maxEvents = MAX_ANALYSED_EVENTS,
): RecordedRun {
  const trace: TraceEntry[] = [];
  const simulation = startRun(scenario, world, { decider, maxEvents, onEntry: (entry) => trace.push(entry) });
  for (let check = 1; check <= LIMIT_CHECKS && trace.length <= maxEntries; check++)
    simulation.runUntil(Math.round((msToMicros(scenario.untilMs) * check) / LIMIT_CHECKS));
  return toRecordedRun(simulation, scenario, world, trace);
}

/** Completes the trace of a simulation that has reached its end. */
export function toRecordedRun(
  simulation: Simulation,
  scenario: Scenario,
  world: World,
  trace: readonly TraceEntry[],
): RecordedRun {
  const ending = { atMicros: simulation.nowMicros, view: simulation.view };
  const broken = describeCheckers(world, scenario.parameters).flatMap(({ id, title, verdict }) => {
    const result = verdict(simulation.foldState(id), ending);
    return result.kind === 'broken' ? [{ id, title, ...result }] : [];
  });
  // No process emits a fact when a job is lost, so synthesise entries from the `noJobLost` checker.
  const lossState = world.checkers.some(({ id }) => id === 'noJobLost')
    ? (simulation.foldState('noJobLost') as { readonly losses?: Iterable<Loss> })
    : undefined;
  const losses = [...(lossState?.losses ?? [])].map(
    ({ jobId, itemId = jobId!, atMicros, entryId, by = 'script', because }): TraceEntry => ({
      id: entryId + 0.5,
      atMicros,
      kind: 'jobLost',
      address: by,
      causeId: entryId,
      data: { itemId, because },
    }),
  );
  return {
    scenario,
    world,
    entries: losses.length === 0 ? trace.slice() : trace.concat(losses).sort((a, b) => a.id - b.id),
    broken,
    bands: getBands(simulation, world),
    end: ending.view,
    fold: getFinalFolds(simulation, world),
  };
}

/** Copies the states, so that they don't change if the simulation goes on. */
function getFinalFolds(simulation: Simulation, { metrics }: World): RecordedRun['fold'] {
  const states = new Map(metrics.map(({ id }) => [id, simulation.foldState(id)]));
  return <S>(id: string) => states.get(id) as S;
}
