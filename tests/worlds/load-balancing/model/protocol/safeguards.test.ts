import { describe, expect, it } from 'vitest';
import { DistributionRun, set, uploads } from '../../../../support/distribution.ts';

const quiet = { arrivalRatePerSecond: 0, processingMs: 1_000, linkMs: 100, submitLinkMs: 0 };

describe('the circuit breaker of a worker', () => {
  const parameters = { ...quiet, workers: 2, dispatchPolicy: 'roundRobin', brokenWorkers: [1], breakerFailures: 2 };
  const every = (ms: number, from: number, until: number) =>
    Array.from({ length: (until - from) / ms }, (_, k) => ({ atMs: from + k * ms, do: 'submit' }));

  it('opens after the configured consecutive failures, and lets one probe job through', () => {
    const run = new DistributionRun(parameters, every(500, 1_000, 9_000)).runUntil(9_000);
    const toBroken = run.facts('jobDispatched', { to: 'worker-1' }).map(({ atMs }) => atMs);
    // Two failures: sent at 1.0 and 2.0 s, reported 0.4 s later. Then one probe every 4 seconds.
    expect(toBroken).toEqual([1_000, 2_000, 6_500]);
    expect(run.times('breakerOpened')).toEqual([2_400, 6_900]);
  });

  it('closes after a successful probe', () => {
    const script = [...every(500, 1_000, 3_000), set(3_000, 'brokenWorkers', []), ...every(500, 3_000, 12_000)];
    const run = new DistributionRun(parameters, script);
    expect(run.runUntil(12_000).times('breakerClosed')).toHaveLength(1);
    expect(run.facts('jobDispatched', { to: 'worker-1' }).length).toBeGreaterThan(6);
  });

  it('probes again if the probe is lost', () => {
    const script = [
      { atMs: 5_000, do: 'crash', target: 'worker-1' },
      { atMs: 9_000, do: 'restart', target: 'worker-1' },
      set(9_000, 'brokenWorkers', []),
    ];
    const run = new DistributionRun(parameters, [...every(500, 1_000, 5_000), ...script, ...every(500, 6_000, 20_000)]);
    expect(run.runUntil(20_000).times('breakerClosed')).toHaveLength(1);
  });

  it('queues jobs at the dispatcher if all breakers are open, and resets when switched off', () => {
    const run = new DistributionRun({ ...parameters, workers: 1 }, [
      ...uploads(2, 1_000),
      ...uploads(3, 3_000),
      set(4_000, 'breakerFailures', 0),
    ]);
    expect(run.runUntil(3_900).dispatcher.waiting.size).toBe(3);
    expect(run.runUntil(4_000).dispatcher.waiting.size).toBe(0);
  });
});

describe('health checks', () => {
  const parameters = {
    ...quiet,
    workers: 2,
    healthCheckMs: 2_000,
    healthTimeoutMs: 500,
    unhealthyAfter: 2,
    healthyAfter: 2,
  };

  it('probe the workers in turn, evenly spaced', () => {
    const run = new DistributionRun(parameters).runUntil(4_500);
    const asked = run.entries.filter(
      ({ kind, data }) => kind === 'messageSent' && (data.message as { kind: string }).kind === 'checkHealth',
    );
    expect(asked.map(({ atMicros, data }) => [atMicros / 1_000, data.to])).toEqual([
      [0, 'worker-1'],
      [1_000, 'worker-2'],
      [2_000, 'worker-1'],
      [3_000, 'worker-2'],
      [4_000, 'worker-1'],
    ]);
  });

  it('remove a crashed worker after enough failures, and restore it after enough passes', () => {
    const run = new DistributionRun(parameters, [
      { atMs: 500, do: 'crash', target: 'worker-2' },
      { atMs: 5_500, do: 'restart', target: 'worker-2' },
    ]).runUntil(12_000);
    // Probed at 1 and 3 s; then, after its restart, at 7 and 9 s.
    expect(run.times('workerTakenOut')).toEqual([3_500]);
    expect(run.times('workerTakenBack')).toEqual([9_200]);
    expect(run.verdict('takenOutGetsNothing').kind).toBe('kept');
  });

  it('are answered by a busy worker only after its current job', () => {
    const script = [
      { atMs: 700, do: 'submit' },
      { atMs: 700, do: 'submit' },
    ];
    const run = new DistributionRun({ ...parameters, processingMs: 5_000 }, script).runUntil(9_000);
    expect(run.facts('workerTakenOut').map(({ worker }) => worker)).toEqual(['worker-2', 'worker-1']);
  });
});

describe('the autoscaler', () => {
  const parameters = { ...quiet, workers: 2, processingMs: 60_000, scaleEveryMs: 2_000, workerStartMs: 3_000 };

  it('adds workers for the backlog; they get no jobs until they are ready', () => {
    const run = new DistributionRun(parameters, [...uploads(6, 1_000), ...uploads(1, 4_500), ...uploads(2, 5_500)]);
    run.runUntil(9_000);
    expect(run.facts('scaled').map(({ atMs, from, to }) => [atMs, from, to])).toEqual([
      [2_000, 2, 4],
      [6_000, 4, 6],
    ]);
    expect(run.times('workerReady')).toEqual([5_000, 5_000, 9_000, 9_000]);
    expect(run.sentTo.slice(6)).toEqual(['worker-1', 'worker-2', 'worker-3']);
  });

  it('removes surplus workers after a delay, highest numbers first', () => {
    const run = new DistributionRun(
      { ...parameters, workers: 6, scaleDownAfterMs: 5_000, processingMs: 1_000 },
      uploads(9, 1_000),
    );
    run.runUntil(20_000);
    // Nine jobs need six workers; that last holds at 2 s.
    expect(run.facts('scaled').map(({ atMs, to }) => [atMs, to])).toEqual([[8_000, 2]]);
    expect(run.simulation.view.addresses().filter((address) => address.startsWith('worker'))).toEqual([
      'worker-1',
      'worker-2',
    ]);
  });
});
