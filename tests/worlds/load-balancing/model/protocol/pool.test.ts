import { describe, expect, it } from 'vitest';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { policies } from '#worlds/load-balancing/model/protocol/index.ts';
import { set, uploads } from '../../../../support/distribution.ts';
import { play } from '../../../../support/play.ts';

const SETTINGS: readonly Parameters[] = [
  ...policies.filter(({ id }) => id !== 'byHand').map(({ id }) => ({ dispatchPolicy: id })),
  { nodeCpus: 2 },
  { connections: 2 },
  { connections: 2, routingDelayMs: 500, gracePeriodMs: 1_000 },
  { breakerFailures: 1 },
  { healthCheckMs: 1_000 },
  { healthCheckMs: 1_000, whenUnhealthy: 'restart' },
  { openJobsLimit: 1, whenFull: 'wait' },
];

describe('an empty pool', () => {
  const SERVERLESS = {
    workers: 0,
    minWorkers: 0,
    arrivalRatePerSecond: 0,
    scaleEveryMs: 500,
    scaleDownAfterMs: 1_000,
    workerStartMs: 1_000,
  };

  it.each([...SETTINGS, { dispatchPolicy: 'byHand' }])('holds its jobs with %j', (settings) => {
    const { measures } = play('distribution', { ...settings, workers: 0, itemCount: 3 }, 5_000);
    expect(measures).toMatchObject({ openJobs: 3, started: 0, lost: 0, workerSeconds: 0 });
    expect(Object.values(measures)).not.toContain(Number.NaN);
  });

  it.each(SETTINGS)('grows for a job and empties again with %j', (settings) => {
    const script = [...uploads(1, 1_000), ...uploads(1, 10_000)];
    const { measures, promises } = play('distribution', { ...SERVERLESS, ...settings }, 20_000, script);
    expect(measures).toMatchObject({ coldStarts: 2, stored: 2, workersUp: 0 });
    expect(JSON.stringify(promises)).not.toContain('broken');
  });

  it('checks the health of a worker that joins it', () => {
    const script = [set(2_000, 'workers', 1), { atMs: 3_000, do: 'crash', target: 'worker-1' }];
    expect(play('distribution', { workers: 0, healthCheckMs: 1_000 }, 10_000, script).measures.takenOut).toBe(1);
  });

  it('gets one worker from the autoscaler if jobs can’t wait', () => {
    const { measures } = play('distribution', { ...SERVERLESS, whenNoWorker: 'fail' }, 20_000, uploads(1, 10_000));
    expect(measures).toMatchObject({ refused: 0, stored: 1, workersUp: 1 });
  });
});

describe('a worker that takes 8 s to start, with checks that give up after 3 s', () => {
  const CHECKED = {
    workers: 1,
    arrivalRatePerSecond: 0,
    workerStartMs: 8_000,
    healthCheckMs: 1_000,
    healthTimeoutMs: 800,
    whenUnhealthy: 'restart',
    checksDuringStart: true,
  };
  const LAUNCH = set(10_000, 'workers', 2);

  it.each<[Parameters, number]>([
    [{}, 0],
    [{ healthGraceMs: 2_000 }, 0],
    [{ healthGraceMs: 8_000 }, 1],
    [{ checksDuringStart: false }, 1],
    [{ whenUnhealthy: 'takeOut', scaleEveryMs: 60_000 }, 1],
  ])('with %j becomes ready %i times', (settings, count) => {
    expect(play('distribution', { ...CHECKED, ...settings }, 30_000, [LAUNCH]).all('workerReady')).toHaveLength(count);
  });

  it('is spared by a grace period that is set during its last check', () => {
    const [, secondKill] = play('distribution', CHECKED, 30_000, [LAUNCH]).all('workerReplaced');
    const fix = set(secondKill!.atMicros / 1_000 - 100, 'healthGraceMs', 8_000);
    expect(play('distribution', CHECKED, 30_000, [LAUNCH, fix]).measures.startsKilled).toBe(1);
  });

  it('loses its grace period once it is ready', () => {
    const script = [LAUNCH, { atMs: 20_000, do: 'crash', target: 'worker-2' }];
    const { measures } = play('distribution', { ...CHECKED, healthGraceMs: 60_000 }, 30_000, script);
    expect(measures).toMatchObject({ restarts: 1, startsKilled: 0 });
  });
});

it('scales in down to the last protected worker, and further once its job is done', () => {
  const load = { workers: 4, itemCount: 2, processingMs: 10_000, gracePeriodMs: 1_000 };
  const autoscaler = { scaleEveryMs: 5_000, scaleDownAfterMs: 0, jobsPerWorker: 4, minWorkers: 1 };
  const run = play('distribution', { ...load, ...autoscaler, scaleInProtection: true }, 20_000);
  expect(run.all('scaled').map(({ data }) => data.to)).toEqual([2, 1]);
  expect(run.measures).toMatchObject({ stopErrors: 0, stored: 2 });
});

it('numbers a job that is submitted in sequence like a regular one', () => {
  const script = [
    { atMs: 1_200, do: 'submit', inSequence: true },
    { atMs: 1_400, do: 'submit' },
  ];
  const run = play('distribution', { arrivalRatePerSecond: 1 }, 2_500, script);
  expect(run.all('itemCreated').map(({ data }) => data.itemId)).toEqual([1, 2, 9_001, 3]);
});
