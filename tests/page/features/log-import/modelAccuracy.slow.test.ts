import { expect, test } from 'vitest';
import { isModelAccurate, measureModelAccuracy } from '#page/features/log-import/modelAccuracy.ts';
import { readLog } from '#tools/log-parser/index.ts';

test.each([
  { observedMs: 10_400, simulatedMs: 8_850, precisionMs: 1, isAccurate: true },
  { observedMs: 4_000, simulatedMs: 900, precisionMs: 1, isAccurate: false },
  // Half a second is within tolerance if the log has only whole seconds.
  { observedMs: 580, simulatedMs: 170, precisionMs: 1_000, isAccurate: true },
  { observedMs: 580, simulatedMs: 170, precisionMs: 1, isAccurate: false },
])(
  '$simulatedMs ms simulated for $observedMs ms observed to $precisionMs ms is accurate: $isAccurate',
  ({ isAccurate, ...waits }) => {
    expect(isModelAccurate(waits)).toBe(isAccurate);
  },
);

test('there is nothing to compare without arrival times', async () => {
  const rows = [1, 2, 3].map((job) => `${job},2026-12-23 10:00:0${job}.1,2026-12-23 10:00:0${job}.9`);
  const reading = readLog(['job,started,ended', ...rows].join('\n'));
  const { log } = reading as Extract<typeof reading, { ok: true }>;
  expect(await measureModelAccuracy({ played: log, givenUpCount: 0 }, {} as never, () => false)).toBeUndefined();
});
