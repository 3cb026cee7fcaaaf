import { expect, test } from 'vitest';
import { computeAttemptStatistics, type RecordedJob, sampleJobOutcomes } from '#worlds/common/model/recordedJobs.ts';

/** Jobs that fail `failures` times, and then succeed or are given up. */
const jobs = (count: number, failures: number, isDone: boolean): readonly RecordedJob[] =>
  Array.from({ length: count }, () => ({
    arrivedMicros: 0,
    attempts: Array.from({ length: failures + (isDone ? 1 : 0) }, (_, place) => ({
      worker: 1,
      startMicros: 0,
      workMicros: 1_000,
      end: place < failures ? ('failed' as const) : ('done' as const),
    })),
  }));

const successesAfter = (record: readonly RecordedJob[], job: RecordedJob): number => {
  const odds = computeAttemptStatistics(record);
  const fates = Array.from({ length: 50 }, (_, id) =>
    sampleJobOutcomes(id, job, odds, { fate: (key) => (key.length * 0.37 + id * 0.61) % 1 }),
  );
  return fates.filter(({ own }) => !own.at(-1)!.fails).length;
};

test('more attempts save nothing if the failed jobs are probably poison jobs', () => {
  const record = [...jobs(300, 0, true), ...jobs(20, 1, true), ...jobs(7, 3, false)];
  expect(successesAfter(record, record.at(-1)!)).toBe(0);
});

test('without retries in the log, an extra attempt has the ordinary success rate', () => {
  const record = [...jobs(300, 0, true), ...jobs(9, 1, false)];
  expect(successesAfter(record, record.at(-1)!)).toBe(50);
});
