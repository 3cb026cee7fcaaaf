import { expect, it } from 'vitest';
import { type GradingState, getNextHint } from '#page/features/exercises/useGrading.ts';
import type { GradedTestCase } from '#runs/grader/gradeVersion.ts';
import type { Hint } from '#worlds/common/exercises/exercise.ts';
import { exercises } from '#worlds/registry/exercises.ts';

it.each(exercises.map((exercise) => [exercise.id, exercise] as const))(
  '%s: hints for a passing check come last',
  (_, exercise) => {
    const { checks, hints } = exercise;
    for (const passing of checks) {
      const about = checks.filter(({ id }) => id !== passing.id);
      const testCases = new Map(
        exercise.testCases.map(({ id }) => [
          id,
          { checks: about.map((check) => ({ id: check.id, fault: { atMicros: 0, because: 'It broke.' } })) },
        ]),
      ) as unknown as ReadonlyMap<string, GradedTestCase>;
      const grading: GradingState = { testCases, isFinished: true };
      const given: Hint[] = [];
      for (let next = getNextHint(exercise, given, grading); next; next = getNextHint(exercise, given, grading))
        given.push(next);
      expect(new Set(given)).toEqual(new Set(hints));
      const isAboutPassing = given.map(({ checkId: about }) => about === passing.id);
      expect(isAboutPassing).toEqual(isAboutPassing.toSorted());
    }
  },
);
