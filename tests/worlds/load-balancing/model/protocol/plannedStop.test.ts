import { describe, expect, test } from 'vitest';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { policies } from '#worlds/load-balancing/model/protocol/index.ts';
import { DistributionRun, set, uploads } from '../../../../support/distribution.ts';

/** No job arrives on its own. A job that is uploaded at t is dispatched at t, and reaches its worker at t + 100. */
const MANUAL = { arrivalRatePerSecond: 0, workers: 1, linkMs: 100, submitLinkMs: 0, processingMs: 1_000 };
const BUSY = { arrivalRatePerSecond: 10, itemCount: 200, workers: 3, linkMs: 100, processingMs: 150 };
const AUTOMATIC_POLICIES = policies.map(({ id }) => id).filter((id) => id !== 'byHand');

const terminate = (atMs: number, forMs?: number, target = 'worker-1'): ScenarioEntry => ({
  atMs,
  do: 'terminate',
  target,
  ...(forMs !== undefined && { forMs }),
});

const play = (parameters: Record<string, unknown>, ...script: (ScenarioEntry | readonly ScenarioEntry[])[]) =>
  new DistributionRun(
    { ...MANUAL, ...parameters },
    script.flat().toSorted((a, b) => a.atMs - b.atMs),
  ).runUntil(40_000);

const getErrors = (run: DistributionRun) => run.facts('connectionFailed').map(({ itemId, reason }) => [itemId, reason]);

describe('without a routing delay', () => {
  test('a worker finishes its queue and the job on the wire, then exits', () => {
    const run = play({}, uploads(2, 100), uploads(1, 499), terminate(500));
    expect(run.metric('inTime')).toBe(3);
    expect(run.times('crashed', { stop: 'exited' })).toEqual([3_200]);
  });

  test('jobs wait at the dispatcher while the only worker is away', () => {
    const run = play({}, terminate(500, 2_000), uploads(1, 500));
    expect(run.times('workerDeregistered')).toEqual([500]);
    expect(run.times('workerRegistered')).toEqual([2_500]);
    expect(run.times('jobDispatched')).toEqual([2_500]);
    expect(run.metric('inTime')).toBe(1);
  });

  test.each(AUTOMATIC_POLICIES)('a deploy fails no job with %s', (dispatchPolicy) => {
    const run = play({ ...BUSY, dispatchPolicy }, { atMs: 1_000, do: 'deploy', downMs: 0, gapMs: 0 });
    expect(run.facts('restarted')).toHaveLength(3);
    expect(run.metric('inTime')).toBe(200);
  });

  test('a scale-in is not announced', () => {
    const run = play(BUSY, set(1_000, 'workers', 2));
    expect(run.facts('left')).toHaveLength(1);
    expect(run.facts('notified')).toEqual([]);
  });
});

describe('with a routing delay', () => {
  const DELAYED = { routingDelayMs: 3_000 };

  test('a draining worker fails new jobs at once, but not the one on the wire', () => {
    const run = play(DELAYED, uploads(1, 499), terminate(500), uploads(1, 501));
    expect(getErrors(run)).toEqual([[9_002, 'refusing']]);
    expect(run.times('clientAnswered', { isDone: false })).toEqual([601]);
    expect(run.times('clientAnswered', { isDone: true })).toEqual([1_599]);
  });

  test('a job for a worker that has exited fails, and is not lost', () => {
    const run = play(DELAYED, terminate(500), uploads(1, 2_000), uploads(1, 3_501));
    expect(getErrors(run)).toEqual([[9_001, 'down']]);
    expect(run.times('clientAnswered', { isDone: false })).toEqual([2_100]);
    expect(run.times('workerDeregistered')).toEqual([3_500]);
    expect(['failures', 'stopErrors', 'lost', 'openJobs'].map((id) => run.metric(id))).toEqual([1, 1, 0, 1]);
    expect(run.verdict('stopFailsNoJob')).toMatchObject({ kind: 'broken', atMicros: 2_100_000 });
  });

  test('a crash stays silent, also after an earlier planned stop', () => {
    const run = play(DELAYED, terminate(100, 500), { atMs: 5_000, do: 'crash', target: 'worker-1' }, uploads(1, 6_000));
    expect([run.metric('failures'), run.metric('lost')]).toEqual([0, 1]);
  });

  test('a worker that is back within the delay stays in rotation', () => {
    const run = play(DELAYED, terminate(500, 1_000), uploads(1, 5_000));
    expect(run.facts('workerDeregistered')).toEqual([]);
    expect(run.metric('inTime')).toBe(1);
  });

  test('the dispatcher learns of the stop of a paused worker', () => {
    const run = play(DELAYED, { atMs: 100, do: 'pause', target: 'worker-1' }, terminate(500));
    expect(run.times('workerDeregistered')).toEqual([3_500]);
  });

  test.each(AUTOMATIC_POLICIES)('a preStop hook of the same length prevents all errors with %s', (dispatchPolicy) => {
    const deploy = (preStopMs: number) =>
      play({ ...BUSY, ...DELAYED, dispatchPolicy, preStopMs }, { atMs: 1_000, do: 'deploy' });
    expect(deploy(0).metric('stopErrors')).toBeGreaterThan(0);
    expect(deploy(3_000).metric('inTime')).toBe(200);
  });

  test('a scale-in fails jobs in the same way, and has the same fix', () => {
    const scaleIn = (preStopMs: number) => play({ ...BUSY, ...DELAYED, preStopMs }, set(1_000, 'workers', 2));
    const run = scaleIn(0);
    expect(run.metric('stopErrors')).toBe(10);
    expect(run.metric('inTime')).toBe(190);
    expect(scaleIn(3_000).metric('inTime')).toBe(200);
  });

  test('a worker that was taken out gets no jobs when it is scaled in', () => {
    const parameters = { ...BUSY, ...DELAYED, healthCheckMs: 500, unhealthyAfter: 1 };
    const run = play(parameters, { atMs: 1, do: 'pause', target: 'worker-3' }, set(5_000, 'workers', 2));
    expect(run.times('workerDeregistered')).toEqual([8_000]);
    expect(run.times('jobDispatched', { to: 'worker-3' }).at(-1)).toBeLessThan(run.times('workerTakenOut')[0]!);
  });

  // https://github.com/kubernetes-sigs/aws-load-balancer-controller/issues/1064. The report gives no routing delay.
  test('as reported for an ALB, a preStop hook of 5 s leaves errors, and one of 25 s none', () => {
    const parameters = { ...BUSY, arrivalRatePerSecond: 6, routingDelayMs: 8_000 };
    const stop = (preStopMs: number, gracePeriodMs: number) =>
      play({ ...parameters, preStopMs, gracePeriodMs }, terminate(1_000, 30_000));
    const tooShort = stop(5_000, 30_000).times('connectionFailed');
    expect(tooShort).toHaveLength(6);
    expect(tooShort.filter((atMs) => atMs < 6_100 || atMs > 9_100)).toEqual([]);
    expect(stop(25_000, 60_000).metric('inTime')).toBe(200);
  });

  test('a retry reaches another worker', () => {
    const run = play({ ...DELAYED, workers: 2, maxAttempts: 2 }, terminate(500), uploads(1, 1_000));
    expect(run.sentTo).toEqual(['worker-1', 'worker-2']);
    expect([run.metric('stopErrors'), run.metric('inTime')]).toEqual([1, 1]);
  });

  test('the errors open the circuit breaker', () => {
    const run = play({ ...BUSY, ...DELAYED, breakerFailures: 2 }, terminate(1_000));
    expect(run.facts('breakerOpened')).toMatchObject([{ worker: 'worker-1' }]);
    expect(run.metric('stopErrors')).toBeLessThan(4);
  });

  test('health checks take the worker out before a long delay ends', () => {
    const checks = { healthCheckMs: 500, healthTimeoutMs: 500, unhealthyAfter: 1 };
    const run = play({ ...BUSY, ...checks, routingDelayMs: 15_000 }, terminate(1_000));
    expect(run.facts('workerTakenOut')).toMatchObject([{ worker: 'worker-1' }]);
    expect(run.times('connectionFailed').at(-1)).toBeLessThan(2_500);
  });
});

describe('the grace period', () => {
  test('includes the preStop hook, and its end fails the job in work and the queue', () => {
    const run = play({ gracePeriodMs: 1_500, preStopMs: 1_000 }, uploads(3, 100), terminate(200));
    expect(run.times('crashed', { stop: 'killed' })).toEqual([1_700]);
    expect(getErrors(run)).toEqual([
      [9_002, 'killed'],
      [9_003, 'killed'],
    ]);
    expect(run.times('clientAnswered', { isDone: false })).toEqual([1_700, 1_700]);
    expect([run.metric('lost'), run.metric('openJobs')]).toEqual([0, 0]);
  });

  test('a killed worker gets jobs from the shared queue again after its restart', () => {
    const run = play({ gracePeriodMs: 500, dispatchPolicy: 'sharedQueue' }, uploads(2, 100), terminate(200, 1_000));
    expect(getErrors(run)).toEqual([[9_001, 'killed']]);
    expect(run.metric('inTime')).toBe(1);
  });

  test('the jobs in the mailbox of a paused worker fail when it is killed', () => {
    const run = play(
      { gracePeriodMs: 500 },
      { atMs: 1, do: 'pause', target: 'worker-1' },
      uploads(1, 100),
      terminate(300),
    );
    expect(run.times('clientAnswered', { isDone: false })).toEqual([800]);
  });

  test('stolen jobs that reach the thief after its restart wait for its warm-up', () => {
    const parameters = { workers: 2, dispatchPolicy: 'workStealing', gracePeriodMs: 10, scaleEveryMs: 30_000 };
    const script = [uploads(7, 1), { atMs: 1, do: 'slow', target: 'worker-1', factor: 4 }];
    const [stolenAtMs] = play(parameters, ...script).times('jobStolen');
    const run = play(parameters, ...script, terminate(stolenAtMs! - 50, 20, 'worker-2'));
    expect(run.times('jobStolen')[0]).toBe(stolenAtMs);
    expect(run.metric('inTime')).toBe(7);
  });

  test('the jobs are lost if the dispatcher is down too', () => {
    const run = play({ gracePeriodMs: 500 }, uploads(1, 100), terminate(200), {
      atMs: 300,
      do: 'crash',
      target: 'dispatcher',
    });
    expect([run.metric('failures'), run.metric('lost')]).toEqual([0, 1]);
  });
});

describe('a deregistered worker', () => {
  test('gets no health checks, so it has jobs as soon as it is back', () => {
    const run = play({ healthCheckMs: 200, unhealthyAfter: 1 }, terminate(500, 5_000), uploads(1, 1_000));
    expect(run.facts('checkFailed')).toEqual([]);
    expect(run.times('jobDispatched')).toEqual([5_500]);
  });

  test('gets jobs only after its warm-up', () => {
    const autoscaler = { scaleEveryMs: 30_000, workerStartMs: 2_000 };
    const run = play(autoscaler, terminate(500, 1_000), uploads(1, 1_000));
    expect(run.times('jobDispatched')).toEqual([3_600]);
  });

  test('stays deregistered when the dispatcher restarts', () => {
    const run = play(
      { workers: 2, routingDelayMs: 1_000 },
      terminate(100),
      { atMs: 2_000, do: 'crash', target: 'dispatcher' },
      { atMs: 2_100, do: 'restart', target: 'dispatcher' },
      uploads(2, 2_200),
    );
    expect(run.sentTo).toEqual(['worker-2', 'worker-2']);
  });

  test('can’t be picked by hand, and loses the picks that it had', () => {
    const assign = (atMs: number, target: string): ScenarioEntry => ({ atMs, do: 'assign', target });
    const run = play(
      { workers: 2, dispatchPolicy: 'byHand' },
      assign(50, 'worker-1'),
      terminate(100),
      uploads(1, 150),
      assign(200, 'worker-1'),
      assign(300, 'worker-2'),
    );
    expect(run.facts('commandMissed')).toMatchObject([{ reason: 'worker-1 was told to stop' }]);
    expect(run.sentTo).toEqual(['worker-2']);
  });

  test('that is wanted again while it drains gets jobs only once it has been replaced', () => {
    const run = play({ ...BUSY, preStopMs: 2_000 }, set(1_000, 'workers', 2), set(1_500, 'workers', 3));
    const [back] = run.times('workerRegistered');
    expect(run.times('jobDispatched', { to: 'worker-3' }).find((atMs) => atMs > 1_000)).toBeGreaterThanOrEqual(back!);
    expect(run.metric('inTime')).toBe(200);
  });
});
