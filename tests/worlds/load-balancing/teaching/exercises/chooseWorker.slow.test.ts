import { expect, it } from 'vitest';
import type { Json } from '#engine/simulation/kernel/types.ts';
import { decideWith, gradeTestCase } from '#runs/grader/grade.ts';
import { CHOOSE_WORKER } from '#worlds/load-balancing/model/protocol/rules.ts';
import { chooseWorker } from '#worlds/load-balancing/teaching/exercises/chooseWorker/index.ts';
import { world as distribution } from '#worlds/load-balancing/world.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { testExercise } from '../../../../support/exercises.ts';

testExercise(chooseWorker, distribution, catalogue.presets, {
  starter: ['short-waits', 'few-failures'],
  solution: [],
  'shortest-queue': ['few-failures'],
  'at-random': ['short-waits', 'few-failures'],
  'healthy-at-random': ['short-waits'],
  'first-idle': ['short-waits'],
});

it('an invalid return value is reported with the allowed values', () => {
  const worker = { name: 'worker-2', waiting: 1, failed: 0 };
  const refused: readonly Json[] = [null, 2, [worker], { waiting: 1 }, 'dispatcher', 'worker-0', 'worker-99999'];
  for (const answer of refused) expect(CHOOSE_WORKER.validate(answer)).toBe('one of the workers');
  for (const answer of [worker, 'worker-2']) expect(CHOOSE_WORKER.validate(answer)).toBeUndefined();
});

it('the rule returns a worker, and the recorded run stores its name', () => {
  const { solution, testCases } = chooseWorker;
  const place = { world: distribution, library: catalogue.presets };
  const { scenario } = gradeTestCase(chooseWorker, testCases[0]!, decideWith(solution), place);
  for (const decision of scenario.rule!.decisions) expect(decision).toMatch(/^worker-[1-4]$/);
});
