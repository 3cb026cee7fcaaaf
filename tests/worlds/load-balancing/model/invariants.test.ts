import { describe, expect, it } from 'vitest';
import { DistributionRun, set, uploads } from '../../../support/distribution.ts';

const quiet = { arrivalRatePerSecond: 0, processingMs: 10_000, linkMs: 100, submitLinkMs: 0, workers: 2 };

describe('noIdleBesideQueue', () => {
  const unfair = { ...quiet, dispatchPolicy: 'byHand' };
  const twoForOne = [...uploads(2, 1_000), ...[1, 2].map(() => ({ atMs: 1_000, do: 'assign', target: 'worker-1' }))];

  it('is violated once a worker has been idle for 3 seconds while jobs are queued', () => {
    const run = new DistributionRun(unfair, twoForOne);
    expect(run.runUntil(4_099).verdict('noIdleBesideQueue').kind).toBe('kept');
    expect(run.runUntil(4_100).verdict('noIdleBesideQueue')).toMatchObject({
      kind: 'broken',
      atMicros: 4_100_000,
      because: expect.stringContaining('first worker-2, while jobs waited for worker-1'),
    });
  });

  it.each([
    ['is paused', { atMs: 2_000, do: 'pause', target: 'worker-2' }],
    ['has crashed', { atMs: 2_000, do: 'crash', target: 'worker-2' }],
    ['is leaving', set(2_000, 'workers', 1)],
  ])('ignores a worker that %s', (_, entry) => {
    const run = new DistributionRun(unfair, [...twoForOne, entry]).runUntil(9_000);
    expect(run.verdict('noIdleBesideQueue').kind).toBe('kept');
  });

  it('ignores a worker that is starting or out of rotation', () => {
    const long = { ...quiet, workers: 1, processingMs: 60_000, minWorkers: 2, workerStartMs: 30_000 };
    const scaled = new DistributionRun({ ...long, scaleEveryMs: 2_000 }, uploads(2, 1_000)).runUntil(20_000);
    expect(scaled.process('worker-2').state).toBe('starting');
    expect(scaled.verdict('noIdleBesideQueue').kind).toBe('kept');
    const checks = { healthCheckMs: 1_000, healthTimeoutMs: 150, unhealthyAfter: 1 };
    // Each answer takes 0.2 seconds.
    const out = new DistributionRun({ ...unfair, ...checks }, twoForOne).runUntil(20_000);
    expect(out.verdict('noIdleBesideQueue').kind).toBe('kept');
  });
});
