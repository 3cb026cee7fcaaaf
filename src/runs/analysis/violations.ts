import type { Checker } from '#engine/simulation/invariants/checker.ts';
import { createSimulation, type Simulation } from '#engine/simulation/kernel/simulation.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { MAX_ANALYSED_EVENTS } from '#engine/simulation/scenarios/eventLimit.ts';
import { getRecordedDecider } from '#engine/simulation/scenarios/recordedRule.ts';
import { toKernelScript } from '#engine/simulation/scenarios/scenario.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { reportProgressOf } from './runObserver.ts';

/** Which invariant was violated (`promise` is its id), when and why. */
export type InvariantViolation = { readonly promise: string; readonly atMs: number; readonly because: string };

/** How many times the verdicts are polled during a run. */
const VERDICT_POLLS = 40;

/**
 * Runs a scenario with only the given invariants' checkers, and stops at the first violation. Returns undefined if
 * there is none.
 */
export function findViolation(
  scenario: Scenario,
  world: World,
  ...invariantIds: readonly string[]
): InvariantViolation | undefined {
  const checkers = world.checkers.filter(({ id }) => invariantIds.includes(id));
  if (checkers.length === 0) return undefined;
  const simulation = createSimulation({
    world: world.kernel,
    parameters: scenario.parameters,
    seed: scenario.seed,
    script: toKernelScript(scenario, world),
    start: scenario.start,
    decider: getRecordedDecider(scenario),
    folds: checkers,
    maxEvents: MAX_ANALYSED_EVENTS,
    onProgress: reportProgressOf(scenario),
  });
  return runUntilViolation(simulation, checkers, msToMicros(scenario.untilMs));
}

/** Continues a simulation until a checker reports a violation, and returns the earliest one. */
export function runUntilViolation(
  simulation: Simulation,
  checkers: readonly Checker[],
  untilMicros: Micros,
): InvariantViolation | undefined {
  const fromMicros = simulation.nowMicros;
  for (let poll = 1; poll <= VERDICT_POLLS; poll++) {
    simulation.runUntil(fromMicros + Math.round(((untilMicros - fromMicros) * poll) / VERDICT_POLLS));
    const ending = { atMicros: simulation.nowMicros, view: simulation.view };
    const violations = checkers.flatMap(({ id, verdict }) => {
      const result = verdict(simulation.foldState(id), ending);
      return result.kind === 'broken'
        ? [{ promise: id, atMs: microsToMs(result.atMicros), because: result.because }]
        : [];
    });
    if (violations.length > 0) return violations.reduce((a, b) => (b.atMs < a.atMs ? b : a));
  }
  return undefined;
}
