import type { Scenario } from '../../simulation/scenarios/types.ts';
import { applyFix, type Fix } from './fix.ts';
import { findSimilarRuns, fixesSimilarRuns } from './similarRuns.ts';
import { createTimingShiftTest } from './timingShift.ts';
import type { FailingRun, FixQuery } from './trial.ts';

/**
 * Returns a test of whether a fix is robust: it works for other seeds, and doesn't merely shift the timing. The data
 * that all fixes share is computed lazily, once.
 */
export function createRobustnessTest(question: FixQuery, failing: FailingRun): (fix: Fix) => boolean {
  let similarRuns: readonly FailingRun[] | undefined;
  let onlyShiftsTiming: ReturnType<typeof createTimingShiftTest> | undefined;
  const { parameters, seed } = failing.scenario;
  const hasRandomFaults = (question.world.randomFaults?.(parameters, seed) ?? []).length > 0;
  return (fix) => {
    const { change, isCostly } = fix;
    const changed = (scenario: Scenario) => applyFix(fix, scenario);
    // Other seeds put random faults at other times, so a timed action doesn't carry over.
    if (change.kind === 'setting' || !hasRandomFaults) {
      similarRuns ??= findSimilarRuns(question, failing);
      if (!fixesSimilarRuns(question, similarRuns, changed, isCostly)) return false;
    }
    // An action on a specific fault or its target is meaningless once that fault is moved.
    if (change.kind === 'action' && change.commands.some(({ target, id }) => (target ?? id) !== undefined)) return true;
    onlyShiftsTiming ??= createTimingShiftTest(question, failing);
    return !onlyShiftsTiming(changed);
  };
}
