import { expect, test } from 'vitest';
import { fitPoisonModel, type JobOutcome } from '../../src/log-parser/poisonModel.ts';

const jobs = (count: number, failures: number, isDone: boolean): readonly JobOutcome[] =>
  Array(count).fill({ failures, isDone });

test.each<[string, readonly JobOutcome[], number, number, number]>([
  [
    'of 27 that failed, seven failed at all three attempts',
    [...jobs(353, 0, true), ...jobs(20, 1, true), ...jobs(7, 3, false)],
    3,
    0.95,
    1,
  ],
  ['six of 21 failed again', [...jobs(293, 0, true), ...jobs(15, 1, true), ...jobs(6, 2, false)], 2, 0.8, 1],
  ['nobody tried again', [...jobs(91, 0, true), ...jobs(9, 1, false)], 1, 0, 0],
  ['whoever tried often enough succeeded', [...jobs(50, 0, true), ...jobs(25, 1, true), ...jobs(13, 2, true)], 2, 0, 0],
  [
    'half of all attempts fail',
    [...jobs(160, 0, true), ...jobs(80, 1, true), ...jobs(40, 2, true), ...jobs(40, 3, false)],
    3,
    0,
    0.25,
  ],
  ['nothing is known', [], 1, 0, 0],
])('%s', (_, record, failures, min, max) => {
  const probability = fitPoisonModel(record)(failures);
  expect(probability).toBeGreaterThanOrEqual(min);
  expect(probability).toBeLessThanOrEqual(max);
});
