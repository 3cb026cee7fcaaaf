import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { MAX_ANALYSED_EVENTS } from '#engine/simulation/scenarios/eventLimit.ts';
import { toKernelScript } from '#engine/simulation/scenarios/scenario.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { startRun } from '../run.ts';
import { runUntilViolation } from '../violations.ts';
import { type FaultInjection, trialEndMs, withFault } from './singleFault.ts';
import { recordSnapshots } from './snapshots.ts';

/** The first invariant violation that a fault causes. */
export type FaultViolation = {
  /** The id of the violated invariant. */
  readonly invariantId: string;
  /** When the invariant is violated. */
  readonly violationMicros: Micros;
  /** The scenario with the fault, long enough to show the violation. */
  readonly scenario: Scenario;
};

/** Injects one fault, and checks the invariants that the original run keeps. */
export type FaultTrial = (fault: FaultInjection) => FaultViolation | undefined;

/** Runs the scenario once, past its end, as a baseline. Returns undefined if it keeps no invariant. */
export function createFaultTrial(scenario: Scenario, world: World, forMs: number): FaultTrial | undefined {
  const endMs = trialEndMs(scenario, forMs);
  const simulation = startRun(scenario, { ...world, metrics: [] }, { maxEvents: MAX_ANALYSED_EVENTS });
  const rewind = recordSnapshots(simulation, msToMicros(scenario.untilMs));
  simulation.runUntil(msToMicros(endMs));
  const ending = { atMicros: simulation.nowMicros, view: simulation.view };
  const passingCheckers = world.checkers.filter(
    ({ id, verdict }) => verdict(simulation.foldState(id), ending).kind === 'kept',
  );
  if (passingCheckers.length === 0) return undefined;
  return (fault) => {
    rewind(fault.atMicros, toKernelScript(withFault(scenario, fault, endMs), world));
    const violation = runUntilViolation(simulation, passingCheckers, msToMicros(endMs));
    if (violation === undefined) return undefined;
    const seenMs = Math.ceil(simulation.nowMicros / 1_000);
    return {
      invariantId: violation.promise,
      violationMicros: msToMicros(violation.atMs),
      scenario: withFault(scenario, fault, Math.max(scenario.untilMs, seenMs)),
    };
  };
}
