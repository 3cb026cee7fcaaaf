import { describe, expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

/* The expected values were observed with the real software that each title names. */

describe('as kube-scheduler 1.34 with three nodes of 4 CPUs', () => {
  // Six pods of 1 CPU, then one of 4, then one of 1. None ends.
  const place = (nodeScoring: string) => {
    const parameters = {
      workers: 3,
      nodeCpus: 4,
      videoCpus: 4,
      bigJobEvery: 7,
      itemCount: 8,
      processingMs: 600_000,
      nodeScoring,
    };
    const run = play('distribution', parameters, 10_000);
    const used = [1, 2, 3].map((node) =>
      run.all('workStarted', `worker-${node}`).reduce((cpus, { data }) => cpus + Number(data.cpus), 0),
    );
    return { used, pending: run.all('podPending').map(({ data }) => data.free), run };
  };

  test('spreading leaves the large pod Pending, and the last pod overtakes it', () => {
    expect(place('leastAllocated')).toMatchObject({ used: [3, 2, 2], pending: [[2, 2, 2]] });
  });

  test('packing places it at once', () => {
    expect(place('mostAllocated')).toMatchObject({ used: [4, 3, 4], pending: [] });
  });
});

describe('a node', () => {
  const NODE = { workers: 1, nodeCpus: 4, itemCount: 2, arrivalRatePerSecond: 100, linkMs: 0, submitLinkMs: 0 };

  test('is as busy as the share of its CPUs that is requested', () => {
    expect(play('distribution', { ...NODE, processingMs: 60_000 }, 50_000).measures['busy:worker-1']).toBeCloseTo(
      0.5,
      2,
    );
  });

  test('that is broken fails its pods, and frees their CPUs', () => {
    const { measures } = play('distribution', { ...NODE, itemCount: 9, brokenWorkers: [1] }, 5_000);
    expect(measures).toMatchObject({ failures: 9, completions: 0, openJobs: 0 });
  });

  test.each(['byHand', 'workStealing', 'sharedQueue'])('ignores the policy %s, and connections', (dispatchPolicy) => {
    const parameters = { workers: 3, nodeCpus: 2, bigJobEvery: 3 };
    const other = play('distribution', { ...parameters, dispatchPolicy, connections: 1 }, 20_000);
    expect(other.measures).toEqual(play('distribution', parameters, 20_000).measures);
  });
});

describe('as HAProxy 2.6, with a script that restarts what it marks as down', () => {
  test('a 9 s request that is tried three times gets its server killed each time, 6 to 8 s apart', () => {
    const run = play('liveness-kills-busy@first');
    const failures = run.all('connectionFailed');
    expect(failures.map(({ data }) => data.itemId)).toEqual([2, 2, 2]);
    for (const [index, { atMicros }] of failures.slice(1).entries())
      expect(atMicros - failures[index]!.atMicros).toSatisfy((micros: number) => micros > 6e6 && micros < 8e6);
    expect(run.measures).toMatchObject({ restarts: 3, failures: 3, stopErrors: 0 });
  });

  test('a frozen server is restarted within one interval of 9.8 s, and is back 3 s later', () => {
    const run = play('hung-worker@second');
    const [restartMs, readyMs] = ['workerReplaced', 'workerReady'].map((kind) => run.all(kind)[0]!.atMicros / 1_000);
    expect(Math.abs(restartMs! - 9_800)).toBeLessThan(2_000);
    expect(readyMs! - restartMs!).toBe(3_000);
    expect(run.measures).toMatchObject({ failures: 3, stopErrors: 0, openJobs: 2 });
  });

  test('four connections that stay open leave the new servers without requests', () => {
    const getGiven = (id: string) => [1, 2, 3, 4].map((worker) => play(id).measures[`given:worker-${worker}`] ?? 0);
    expect(getGiven('sticky-connections@first')).toEqual([45, 44, 0, 0]);
    for (const [index, given] of getGiven('sticky-connections@second').entries())
      expect(Math.abs(given - [27, 26, 18, 18][index]!)).toBeLessThanOrEqual(1);
  });
});

describe('a restart', () => {
  const LIVENESS = {
    workers: 2,
    dispatchPolicy: 'leastBusy',
    healthCheckMs: 1_000,
    whenUnhealthy: 'restart',
    workerStartMs: 1_000,
    arrivalRatePerSecond: 1,
  };

  test('starts a crashed worker, whose lost jobs no longer count against it', () => {
    const run = play('distribution', LIVENESS, 30_000, [{ atMs: 2_500, do: 'crash', target: 'worker-2' }]);
    expect(run.measures).toMatchObject({ restarts: 1 });
    expect(run.all('jobDispatched').findLast(({ data }) => data.to === 'worker-2')!.data.had).toBe(0);
  });

  test('waits for the grace period, but for no routing delay', () => {
    const parameters = { ...LIVENESS, gracePeriodMs: 5_000, routingDelayMs: 9_000 };
    const run = play('distribution', parameters, 30_000, [{ atMs: 2_500, do: 'pause', target: 'worker-2' }]);
    const [replaced, killed] = [run.all('workerReplaced')[0]!, run.all('crashed')[0]!];
    expect(killed.atMicros - replaced.atMicros).toBe(5_000_000);
    expect(
      run.all('jobDispatched').filter(({ id, data }) => id > replaced.id && id < killed.id && data.to === 'worker-2'),
    ).toEqual([]);
    expect(run.measures.stopErrors).toBe(0);
  });
});

test('without a ready worker only new jobs fail, whatever happens when the load balancer is full', () => {
  const { measures } = play(
    'distribution',
    { workers: 1, healthCheckMs: 1_000, whenNoWorker: 'fail', whenFull: 'wait', arrivalRatePerSecond: 0.5 },
    20_000,
    [{ atMs: 100, do: 'pause', target: 'worker-1' }],
  );
  expect(measures.refused! + measures.openJobs!).toBe(measures.arrivals);
  expect(measures.refused).toBeGreaterThan(5);
  expect(measures['given:worker-1']).toBeGreaterThan(0);
});
