import type { HarmRules } from '#engine/failures/harmRules.ts';
import type { Address, Command, Micros } from '#engine/simulation/kernel/types.ts';
import { DAY_MS } from '#engine/simulation/scenarios/commands.ts';
import { mergeScripts } from '#engine/simulation/scenarios/compare.ts';
import { createRecovery } from '#engine/simulation/scenarios/recoveries.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';

/** One fault of one process: it crashes and restarts, it pauses, or it is cut off from all others for a while. */
export type SingleFault = 'crash' | 'pause' | 'cut';
export const SINGLE_FAULTS: readonly SingleFault[] = ['crash', 'pause', 'cut'];

/** Faults last this multiple of the failure-detection timeout, because shorter ones often have no effect. */
const TIMEOUT_FACTOR = 1.5;
/** The minimum fault duration, as a fraction of the run. */
const MIN_DURATION_FRACTION = 0.025;
/**
 * Trials continue past the run's end for this multiple of the fault duration, so that a late fault has time to cause a
 * violation.
 */
const RUN_EXTENSION_FACTOR = 3;

export const getFaultDurationMs = ({ parameters, untilMs }: Scenario, { waitMs }: HarmRules): number =>
  Math.ceil(Math.max(TIMEOUT_FACTOR * waitMs(parameters), MIN_DURATION_FRACTION * untilMs));

export const trialEndMs = ({ untilMs }: Scenario, forMs: number): number =>
  Math.min(DAY_MS, untilMs + RUN_EXTENSION_FACTOR * forMs);

export type FaultInjection = {
  readonly fault: SingleFault;
  readonly target: Address;
  readonly atMicros: Micros;
  readonly forMs: number;
};

/** Adds one fault to the scenario, which then ends at `untilMs` or when the fault ends, whichever is later. */
export function withFault(
  scenario: Scenario,
  { fault, target, atMicros, forMs }: FaultInjection,
  untilMs: number,
): Scenario {
  const atMs = atMicros / 1_000;
  const endMs = (atMicros + 1_000 * forMs) / 1_000;
  // The script length makes the partition id unique.
  const start = getFaultCommand(fault, target, forMs, `cut-off-${scenario.script.length}`);
  const end = start.forMs === undefined ? createRecovery(start) : undefined;
  const entries = [{ atMs, ...start }, ...(end === undefined || endMs > DAY_MS ? [] : [{ atMs: endMs, ...end }])];
  return {
    ...scenario,
    untilMs: Math.min(DAY_MS, Math.max(untilMs, Math.ceil(endMs))),
    script: mergeScripts(scenario.script, entries),
  };
}

function getFaultCommand(fault: SingleFault, target: Address, forMs: number, id: string): Command {
  switch (fault) {
    case 'pause':
      return { do: 'pause', target, forMs };
    case 'crash':
      return { do: 'crash', target };
    case 'cut':
      return { do: 'partition', id, sides: [[target], ['rest']] };
  }
}
