import type { Scenario } from '../../scenarios/types.ts';
import { dodgeTest } from './dodge.ts';
import { helpsOthers, runsAlike } from './luck.ts';
import { playedWith, type Row } from './row.ts';
import type { LostRun, Question } from './trial.ts';

/**
 * Returns a test of whether a fix is robust: it works for other seeds, and doesn't merely shift the timing. The data
 * that all fixes share is computed lazily, once.
 */
export function cureTest(question: Question, failing: LostRun): (fix: Row) => boolean {
  let similarRuns: readonly LostRun[] | undefined;
  let onlyShiftsTiming: ReturnType<typeof dodgeTest> | undefined;
  const { parameters, seed } = failing.scenario;
  const hasRandomFaults = (question.world.randomFaults?.(parameters, seed) ?? []).length > 0;
  return (fix) => {
    const { change, isCostly } = fix;
    const changed = (scenario: Scenario) => playedWith(fix, scenario);
    // Other seeds put random faults at other times, so a timed action doesn't carry over.
    if (change.kind === 'setting' || !hasRandomFaults) {
      similarRuns ??= runsAlike(question, failing);
      if (!helpsOthers(question, similarRuns, changed, isCostly)) return false;
    }
    // An action on a specific fault or its target is meaningless once that fault is moved.
    if (change.kind === 'action' && change.commands.some(({ target, id }) => (target ?? id) !== undefined)) return true;
    onlyShiftsTiming ??= dodgeTest(question, failing);
    return !onlyShiftsTiming(changed);
  };
}
