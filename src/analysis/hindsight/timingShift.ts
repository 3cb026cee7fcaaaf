import { msToMicros } from '../../simulation/kernel/time.ts';
import type { Address } from '../../simulation/kernel/types.ts';
import { mergeScripts } from '../../simulation/scenarios/compare.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { findViolation } from '../violations.ts';
import { collectProcessMoments } from './moments.ts';
import type { FailingRun, FixQuery } from './trial.ts';
import { findTriggerFault, type TriggerFault } from './triggerFault.ts';

const MAX_TRIALS = 8;
/** Trials run this many times longer, so that late faults have time to cause a violation. */
const RUN_LENGTH_FACTOR = 2;

/**
 * Returns a test of whether a change avoids the violation only through timing. A crash that must hit a 100 ms window is
 * "fixed" by anything that shifts the run slightly. So the fault is injected again wherever the changed run has a
 * process in the same situation.
 */
export function createTimingShiftTest(
  query: FixQuery,
  failing: FailingRun,
): (changed: (scenario: Scenario) => Scenario) => boolean {
  const trigger = findTriggerFault(query, failing);
  const before = trigger && getViolationRate(query, failing.scenario, trigger);
  return (changed) => {
    // No baseline: the fault alone can't be shown to cause the violation.
    if (trigger === undefined || before === undefined || before === 0) return false;
    const after = getViolationRate(query, changed(failing.scenario), trigger);
    return after !== undefined && after >= before / 2;
  };
}

/**
 * The fraction of trials that violate the invariant when the fault hits a process in the same situation. Undefined if
 * that situation never occurs, or if the invariant is violated even without the fault.
 */
function getViolationRate(
  { world, invariantId }: FixQuery,
  scenario: Scenario,
  trigger: TriggerFault,
): number | undefined {
  const withoutFault = { ...scenario, script: scenario.script.filter((entry) => !trigger.entries.includes(entry)) };
  if (findViolation(withoutFault, world, invariantId) !== undefined) return undefined;
  const { moments } = collectProcessMoments(withoutFault, world);
  const endMicros = msToMicros(scenario.untilMs);
  const similar = moments.filter(({ situation, atMicros }) => situation === trigger.situation && atMicros > 0);
  const chosen = similar.filter((_, index) => index % Math.ceil(similar.length / MAX_TRIALS) === 0);
  if (chosen.length === 0) return undefined;
  const harmful = chosen.filter((moment) => {
    const next = moments.find(({ address, atMicros }) => address === moment.address && atMicros > moment.atMicros);
    const stayMicros = (next?.atMicros ?? endMicros) - moment.atMicros;
    // Script entries run first within an instant, so the situation still holds at its end.
    const sinceMicros = trigger.sinceMicros <= stayMicros ? trigger.sinceMicros : Math.floor(stayMicros / 2);
    const atMicros = moment.atMicros + sinceMicros;
    const isPresent = (address: Address) => {
      const last = moments.findLast((moment) => moment.address === address && moment.atMicros <= atMicros);
      return last !== undefined && last.kind !== 'left';
    };
    const script = mergeScripts(withoutFault.script, trigger.replayAt(moment.address, atMicros, isPresent));
    return (
      findViolation({ ...withoutFault, untilMs: RUN_LENGTH_FACTOR * scenario.untilMs, script }, world, invariantId) !==
      undefined
    );
  });
  return harmful.length / chosen.length;
}
