import { type Exercise, getAllChecks } from '#worlds/common/exercises/exercise.ts';
import { deltaDebug } from '../analysis/deltaDebug.ts';
import { groupWithRecoveries } from '../analysis/shrink.ts';
import { type Decide, decideWith, gradeScenario, gradeTestCase, type WithRule } from './grade.ts';
import { getGradingContext } from './gradeVersion.ts';
import type { BrokenRun, StressTestCheck, StressTestProgress } from './messages.ts';
import { RuleCodeError } from './ruleCodeError.ts';

/** Limit on the runs spent shrinking one failing scenario. */
const MAX_SHRINK_ATTEMPTS = 60;

/**
 * Stress-tests a rule `runs` times in every test case, plus one with random faults: first with the default seed, then
 * with other seeds and rough conditions. Yields progress after each round. Stops early if the rule throws.
 */
export async function* stressTestRule(
  exercise: Exercise,
  withRule: WithRule,
  runs: number,
): AsyncGenerator<StressTestProgress, void> {
  const { randomFaults } = exercise;
  let checks: readonly StressTestCheck[] = getAllChecks(exercise).map(({ id, title }) => ({ id, title, held: 0 }));
  let passedRuns = 0;
  yield { runs: 0, held: passedRuns, checks, broken: [] };
  for (let run = 0; run < runs; run++) {
    const broken = new Map<string, BrokenRun>();
    let hasStopped = false;
    for (const testCase of [...exercise.testCases, randomFaults.testCase]) {
      const context = { ...getGradingContext(testCase), ...(run > 0 && { seed: run }) };
      const graded = await withRule((decide) => gradeTestCase(exercise, testCase, decide, context));
      const { scenario, mistake } = graded;
      for (const { check, fault } of graded.checks)
        if (fault && !broken.has(check.id)) broken.set(check.id, { scenario, fault, ...(mistake && { mistake }) });
      hasStopped = mistake !== undefined;
      if (hasStopped) break;
    }
    if (broken.size === 0) passedRuns++;
    checks = checks.map((check) => {
      const first = check.first ?? broken.get(check.id);
      return { ...check, held: check.held + (hasStopped || broken.has(check.id) ? 0 : 1), ...(first && { first }) };
    });
    yield {
      runs: run + 1,
      held: passedRuns,
      checks,
      broken: [...broken.values()].slice(0, 1).map((brokenRun) => [run, brokenRun]),
    };
    if (hasStopped) return;
  }
  const first = checks.find(({ id }) => id === randomFaults.check.id)?.first;
  if (first === undefined) return;
  const shrunk = await withRule((decide) => shrinkBrokenRun(exercise, first, decide));
  yield {
    runs,
    held: passedRuns,
    checks: checks.map((check) => (check.first === first ? { ...check, first: shrunk } : check)),
    broken: [],
  };
}

/** Throws the rule's own error, if it had one: it is more useful than the counts. */
export function throwIfRuleFailed({ checks }: StressTestProgress): void {
  const mistake = checks.find(({ first }) => first?.mistake)?.first?.mistake;
  if (mistake) throw new RuleCodeError(mistake.sentence, mistake.line);
}

/**
 * Shrinks a failing run to the faults needed to break the rule. The reference solution must still pass: a run that no
 * rule survives teaches nothing.
 */
function shrinkBrokenRun(exercise: Exercise, original: BrokenRun, decide: Decide): BrokenRun {
  const { testCase } = exercise.randomFaults;
  const { world } = getGradingContext(testCase);
  const { rule: _, ...plain } = original.scenario;
  let best = original;
  let attempts = 0;
  // Faults after the failure can't have caused it.
  const earlier = groupWithRecoveries(plain.script, world).filter(
    ([first]) => first!.atMs * 1_000 <= original.fault.atMicros,
  );
  const stillFails = (units: readonly (typeof earlier)[number][]): boolean => {
    if (++attempts > MAX_SHRINK_ATTEMPTS) return false;
    const reduced = { ...plain, script: units.flat().sort((a, b) => a.atMs - b.atMs) };
    const findFault = (by: Decide) => {
      const { scenario, checks, mistake } = gradeScenario(exercise, testCase, reduced, by, world);
      const fault = checks[0]?.fault;
      return fault && !mistake && { scenario, fault };
    };
    const broken = findFault(decide);
    if (!broken || findFault(decideWith(exercise.solution))) return false;
    best = broken;
    return true;
  };
  if (stillFails(earlier)) deltaDebug(earlier, stillFails);
  return best;
}
