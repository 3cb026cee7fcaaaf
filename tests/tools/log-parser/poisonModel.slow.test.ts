import { expect, test } from 'vitest';
import { fitPoisonModel, type JobOutcome } from '#engine/simulation/log-evidence/poisonModel.ts';

const jobs = (count: number, failures: number, isDone: boolean): readonly JobOutcome[] =>
  Array(count).fill({ failures, isDone });

test.each([
  [
    'of 27 that failed, seven failed at all three attempts',
    { record: [...jobs(353, 0, true), ...jobs(20, 1, true), ...jobs(7, 3, false)], failures: 3, min: 0.95, max: 1 },
  ],
  [
    'six of 21 failed again',
    { record: [...jobs(293, 0, true), ...jobs(15, 1, true), ...jobs(6, 2, false)], failures: 2, min: 0.8, max: 1 },
  ],
  ['nobody tried again', { record: [...jobs(91, 0, true), ...jobs(9, 1, false)], failures: 1, min: 0, max: 0 }],
  [
    'whoever tried often enough succeeded',
    { record: [...jobs(50, 0, true), ...jobs(25, 1, true), ...jobs(13, 2, true)], failures: 2, min: 0, max: 0 },
  ],
  [
    'half of all attempts fail',
    {
      record: [...jobs(160, 0, true), ...jobs(80, 1, true), ...jobs(40, 2, true), ...jobs(40, 3, false)],
      failures: 3,
      min: 0,
      max: 0.25,
    },
  ],
  ['nothing is known', { record: [], failures: 1, min: 0, max: 0 }],
])('%s', (_, { record, failures, min, max }) => {
  const probability = fitPoisonModel(record)(failures);
  expect(probability).toBeGreaterThanOrEqual(min);
  expect(probability).toBeLessThanOrEqual(max);
});
