import { invariant } from '../simulation/kernel/invariant.ts';
import { createSimulation, type Simulation, type SimulationSnapshot } from '../simulation/kernel/simulation.ts';
import { microsToMs, msToMicros } from '../simulation/kernel/time.ts';
import type { Command, Micros } from '../simulation/kernel/types.ts';
import { toKernelScript } from '../simulation/scenarios/scenario.ts';
import type { Scenario } from '../simulation/scenarios/types.ts';
import type { Instant, Start } from './tour.ts';

/** A run that stands still. Going on from it leaves it as it is, so a tour can look ahead, and return to it. */
export type Moment = {
  readonly start: Start;
  /** The start's scenario, with every command so far. */
  readonly scenario: Scenario;
  readonly micros: Micros;
  readonly instant: Instant;
  readonly snapshot: SimulationSnapshot;
};

/** A condition that hasn't held after this many events never will. */
const MAX_EVENTS_AHEAD = 5_000;

function simulate({ world }: Start, scenario: Scenario): Simulation {
  const { parameters, seed, start } = scenario;
  const folds = [...world.checkers, ...world.metrics];
  return createSimulation({
    world: world.kernel,
    parameters,
    seed,
    start,
    folds,
    script: toKernelScript(scenario, world),
  });
}

const toInstant = (simulation: Simulation): Instant => ({
  view: simulation.view,
  fold: (id) => simulation.foldState(id),
});

/** The moment takes over the simulation, which must not run any further. */
const freeze = (start: Start, scenario: Scenario, simulation: Simulation): Moment => ({
  start,
  scenario,
  micros: simulation.nowMicros,
  instant: toInstant(simulation),
  snapshot: simulation.snapshot(),
});

export function openMoment(start: Start): Moment {
  const simulation = simulate(start, start.scenario);
  simulation.runUntil(msToMicros(start.scenario.opensAtMs ?? 0));
  return freeze(start, start.scenario, simulation);
}

type Continuation = {
  readonly commands: readonly Command[];
  readonly until: ((instant: Instant) => boolean) | undefined;
  readonly lingerMs: number | undefined;
};

/** Issues commands just after a moment, and runs until a condition holds. Throws if it never does. */
export function continueFrom(moment: Moment, { commands, until, lingerMs = 0 }: Continuation): Moment {
  const { start } = moment;
  const atMicros = moment.micros + (commands.length > 0 ? 1 : 0);
  const entries = commands.map((command) => ({ atMs: microsToMs(atMicros), ...command }));
  const script = [...moment.scenario.script, ...entries].sort((a, b) => a.atMs - b.atMs);
  const scenario = { ...moment.scenario, script };
  const simulation = simulate(start, scenario);
  simulation.restore(moment.snapshot);
  simulation.runUntil(atMicros);
  const instant = toInstant(simulation);
  const maxEventCount = simulation.eventCount + MAX_EVENTS_AHEAD;
  while (until !== undefined && !until(instant)) {
    const nextMicros = simulation.nextAtMicros();
    invariant(
      nextMicros !== undefined && simulation.eventCount < maxEventCount,
      'a beat waits for something that never happens',
    );
    // A time alone must identify the moment, so it never lies between two simultaneous events.
    simulation.runUntil(nextMicros);
  }
  simulation.runUntil(simulation.nowMicros + msToMicros(lingerMs));
  return freeze(start, scenario, simulation);
}
