import { expect, it } from 'vitest';
import { runScenario } from '#runs/analysis/run.ts';
import { decideWith, gradeTestCase } from '#runs/grader/grade.ts';
import type { RuleVersion } from '#worlds/common/exercises/exercise.ts';
import { admit } from '#worlds/load-balancing/teaching/exercises/admit/index.ts';
import { world as distribution } from '#worlds/load-balancing/world.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { testExercise } from '../../../../support/exercises.ts';

testExercise(admit, distribution, catalogue.presets, {
  starter: ['many-in-time', 'none-for-nothing'],
  solution: [],
  'up-to-hundred': ['many-in-time', 'none-for-nothing'],
  'without-room': ['many-in-time', 'none-for-nothing'],
  'starts-in-time': ['many-in-time', 'none-for-nothing'],
  'only-without-queue': ['many-in-time', 'calm'],
});

it('load shedding serves three times as many jobs in time', () => {
  const [world, [testCase]] = [distribution, admit.testCases];
  const inTime = (version: RuleVersion) => {
    const { scenario } = gradeTestCase(admit, testCase!, decideWith(version), { world, library: catalogue.presets });
    return runScenario(scenario, world).measures.inTime as number;
  };
  expect(inTime(admit.solution)).toBeGreaterThan(3 * inTime(admit.starter));
});
