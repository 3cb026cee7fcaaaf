import { expect, test } from 'vitest';
import { createScenarioFromLog, inferSettings } from '#tools/log-parser/index.ts';
import { createLogFromRun } from '../../support/recordedRun.ts';

const BUSY = { workers: 4, arrivalRatePerSecond: 5, processingMs: 400, linkMs: 5, storeLinkMs: 0 };
const set = (atMs: number, value: number) => ({ atMs, do: 'set', parameter: 'failureProbability', value });

test.each([
  { rate: 0.95, usual: 0.05 },
  { rate: 1, usual: 0.2 },
])('detects an outage with failure rate $rate against a baseline of $usual', ({ rate, usual }) => {
  const log = createLogFromRun({ ...BUSY, failureProbability: usual, maxAttempts: 5 }, [
    set(40_000, rate),
    set(55_000, usual),
  ]);
  expect(log.outages).toHaveLength(1);
  const [{ fromMs, toMs, failureRate }] = log.outages as [(typeof log.outages)[0]];
  expect(Math.abs(fromMs - 40_000)).toBeLessThan(2_000);
  expect(Math.abs(toMs - 55_000)).toBeLessThan(2_000);
  expect(failureRate).toBeGreaterThan(0.85);
  const ends = log.jobs.flatMap(({ attempts }) => attempts.map(({ end }) => end));
  expect(ends.filter((end) => end === 'failedInOutage').length).toBeGreaterThan(50);
});

test.each([0.02, 0.2, 0.5])('random failures at rate %d are not an outage', (failureProbability) => {
  for (let seed = 1; seed <= 5; seed++)
    expect(
      createLogFromRun({ ...BUSY, failureProbability, maxAttempts: 5 }, [], 120_000, seed).outages,
      `seed ${seed}`,
    ).toEqual([]);
});

test('poison jobs are not an outage', () => {
  expect(createLogFromRun({ ...BUSY, poisonItems: [20, 21, 22], retryStrategy: 'immediate' }).outages).toEqual([]);
});

test('the outage is scripted, so it still occurs with other settings', () => {
  const log = createLogFromRun({ ...BUSY, maxAttempts: 5 }, [set(40_000, 1), set(55_000, 0)]);
  const [{ fromMs, toMs }] = log.outages as [(typeof log.outages)[0]];
  const { script } = createScenarioFromLog(log, inferSettings(log));
  const hit = log.jobs.find(({ attempts }) => attempts[0]?.startMs === fromMs)!;
  expect(script.filter(({ parameter }) => parameter === 'failureProbability')).toEqual([
    set(hit.arrivedMs - 1, 1),
    set(toMs, 0),
  ]);
});
