import type { Json } from '#engine/simulation/kernel/types.ts';
import { gradeTestCase } from '#runs/grader/grade.ts';
import { getGradingContext } from '#runs/grader/gradeVersion.ts';
import type { Exercise } from '#worlds/common/exercises/exercise.ts';

/** The first explanation of each check that a rule fails, by the check's id. */
export function getFailures<Question>(exercise: Exercise, rule: (question: Question) => Json): Record<string, string> {
  const failures: Record<string, string> = {};
  const decide = (question: Json) => rule(question as Question);
  for (const testCase of exercise.testCases)
    for (const { check, fault } of gradeTestCase(exercise, testCase, decide, getGradingContext(testCase)).checks)
      if (fault) failures[check.id] ??= fault.because;
  return failures;
}
