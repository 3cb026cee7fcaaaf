import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { applyPolicy, describePolicy, getPolicy } from '#tools/log-parser/replay/settings/policy.ts';
import { inferQueue } from '#tools/log-parser/replay/settings/settings.ts';
import { at, parse } from './parsedLog.ts';

/** Each job always fails, and has these waits in seconds between its attempts. */
function inferFromWaits(...jobs: readonly (readonly number[])[]) {
  const rows = jobs.flatMap((waits, job) => {
    let endMs = job * 7_301 + 1;
    return [0, ...waits].map((seconds) => {
      endMs += seconds * 1_000 + 50;
      return [job, at(endMs - 50), at(endMs), 'failed'].join();
    });
  });
  return inferQueue(parse(['job,started_at,finished_at,status', ...rows].join('\n')).log);
}

test('fits Sidekiq’s polynomial backoff to all its waits, and marks the factor as assumed', () => {
  const file = readFileSync(new URL('logs/sidekiq-backoff-a.log', import.meta.url), 'utf8');
  const { settings, assumed } = inferQueue(parse(file).log);
  expect(settings.backoffFactor).toBeCloseTo(2, 0);
  expect(settings.backoffCapMs).toBeGreaterThan(21 * 60_000);
  expect(assumed.factor).toBe(true);
});

test.each([
  { waits: [10, 10, 10, 10, 10], factor: 1, maxDelayMs: undefined },
  { waits: [2, 6, 18, 54, 162, 486, 1_458], factor: 3, maxDelayMs: undefined },
  { waits: [1, 2, 4, 8, 16, 30, 30, 30, 30], factor: 2, maxDelayMs: 30_000 },
  { waits: [10, 60, 60, 60], factor: 6, maxDelayMs: 60_000 },
])('the waits $waits prove the factor $factor', ({ waits, factor, maxDelayMs }) => {
  const inferred = inferFromWaits(waits, waits, waits);
  expect(inferred).toMatchObject({ maxDelayMs, assumed: { delayMs: false, factor: false } });
  expect(getPolicy(inferred.settings).factor).toBe(factor);
  expect(inferred.settings.backoffCapMs).toBeGreaterThanOrEqual(waits.at(-1)! * 1_000);
});

test.each([
  ['grow linearly', [[10, 20, 30, 40, 50, 60, 70, 80]]],
  ['jump after a while', [[5, 5, 5, 300, 300, 3_600]]],
  ['shrink', [[60, 30, 10]]],
  ['begin late', [[0, 0, 0, 60, 120]]],
  ['begin without a delay', [[0, 10, 20, 40]]],
  [
    'differ between jobs',
    [
      [3, 50],
      [20, 8],
      [45, 100],
    ],
  ],
])('waits that %s are marked as assumed', (_, jobs) => {
  const { settings, assumed, maxDelayMs } = inferFromWaits(...jobs);
  expect(describePolicy(settings, assumed, maxDelayMs)).toMatch(/(between them|the last) \(assumed\)|couldn’t measure/);
});

test('a cap is named, and survives a correction of the workers', () => {
  const { settings, assumed, maxDelayMs } = inferFromWaits([1, 2, 4, 8, 10, 10]);
  expect(describePolicy(settings, assumed, maxDelayMs)).toMatch(/each wait twice the last, up to 10 s$/);
  expect(applyPolicy(settings, { workers: 4 })).toMatchObject({ workers: 4, backoffCapMs: 10_000 });
});
