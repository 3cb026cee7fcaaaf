import { describe, expect, it } from 'vitest';
import type { Message } from '#engine/simulation/kernel/types.ts';
import { DistributionRun, set, uploads } from '../../../../support/distribution.ts';

const quiet = { arrivalRatePerSecond: 0, processingMs: 1_000, linkMs: 100, submitLinkMs: 0 };

describe('a worker', () => {
  it('does one job at a time, oldest first', () => {
    const run = new DistributionRun({ ...quiet, workers: 1 }, uploads(3, 1_000)).runUntil(9_000);
    expect(run.facts('workStarted').map(({ itemId, atMs }) => [itemId, atMs])).toEqual([
      [9_001, 1_100],
      [9_002, 2_100],
      [9_003, 3_100],
    ]);
  });

  it('fixes a job’s size when it starts; a slowdown stretches only the remaining work', () => {
    const run = new DistributionRun({ ...quiet, workers: 1, bigJobEvery: 9_002, bigJobFactor: 3 }, [
      ...uploads(3, 1_000),
      set(1_500, 'processingMs', 2_000),
      { atMs: 7_100, do: 'slow', target: 'worker-1', factor: 4 },
    ]).runUntil(30_000);
    // 1 s, fixed before the change; a video of 3 × 2 s, whose last second takes four; a photo of 2 s, four times as
    // slow.
    expect(run.times('workFinished')).toEqual([2_100, 11_100, 19_100]);
  });

  it('that is broken fails each job after 0.2 s, and reports it to the client', () => {
    const run = new DistributionRun({ ...quiet, workers: 1, brokenWorkers: [1] }, uploads(2, 1_000)).runUntil(9_000);
    expect(run.times('workFailed')).toEqual([1_300, 1_500]);
    expect(run.facts('clientAnswered').map(({ isDone }) => isDone)).toEqual([false, false]);
    expect(run.dispatcher.open.size).toBe(0);
  });
});

describe('a worker that leaves', () => {
  it('finishes its jobs, gets no more, and then exits', () => {
    const run = new DistributionRun({ ...quiet, workers: 2 }, [
      ...uploads(6, 1_000),
      set(1_500, 'workers', 1),
      ...uploads(2, 1_600),
    ]).runUntil(4_099);
    expect(run.process('worker-2')).toBeDefined();
    run.runUntil(9_100);
    expect(run.times('workFinished').length).toBe(8);
    expect(run.facts('workFinished').filter(({ address }) => address === 'worker-2')).toHaveLength(3);
    expect(run.times('left')).toEqual([4_100]);
    expect(run.verdict('noJobLost').kind).toBe('kept');
  });

  it('waits for an in-flight job, even if the links were slower when it was sent', () => {
    const run = new DistributionRun({ ...quiet, workers: 2, linkMs: 5_000 }, [
      ...uploads(2, 1_000),
      set(1_100, 'linkMs', 0),
      set(1_200, 'workers', 1),
    ]).runUntil(20_000);
    expect(run.facts('workFinished')).toHaveLength(2);
    expect(run.verdict('noJobLost').kind).toBe('kept');
  });

  it('starts afresh if it is added again', () => {
    const script = [...uploads(4, 1_000), set(1_500, 'workers', 1), set(1_600, 'workers', 2), ...uploads(4, 3_090)];
    const run = new DistributionRun({ ...quiet, workers: 2 }, script).runUntil(20_000);
    expect(run.facts('workFinished')).toHaveLength(8);
    expect(run.verdict('noJobLost').kind).toBe('kept');
  });
});

describe('a worker that steals', () => {
  const stealing = { ...quiet, processingMs: 60_000, workers: 2, dispatchPolicy: 'workStealing' };

  /** The times at which worker 1 sent steal requests. */
  const asked = (run: DistributionRun) =>
    run.entries
      .filter(({ kind, address }) => kind === 'messageSent' && address === 'worker-1')
      .filter(({ data }) => (data.message as Message).kind === 'mayITake')
      .map(({ atMicros }) => atMicros / 1_000);

  it('waits 400 ms after finding nothing, and then tries again', () => {
    const run = new DistributionRun({ ...stealing, linkMs: 100 }).runUntil(1_500);
    // The answer is back after two link delays.
    expect(asked(run)).toEqual([0, 600, 1_200]);
  });

  it('tries the next worker after three link delays without a reply', () => {
    const run = new DistributionRun({ ...stealing, workers: 3, linkMs: 100 }, [
      { atMs: 0, do: 'crash', target: 'worker-2' },
      { atMs: 0, do: 'crash', target: 'worker-3' },
    ]).runUntil(1_100);
    // Two timeouts, then the pause.
    expect(asked(run)).toEqual([0, 300, 1_000]);
  });

  it('keeps waiting for the current victim when an earlier one replies late', () => {
    // Of two paused workers, the first answers at 450, when the second has been asked for 150 ms.
    const pauses = ['worker-2', 'worker-3'].map((target) => ({ atMs: 0, do: 'pause', target }));
    const resumes = ['worker-2', 'worker-3'].map((target) => ({ atMs: 350, do: 'resume', target }));
    const run = new DistributionRun({ ...stealing, workers: 3 }, [...pauses, ...resumes]).runUntil(1_000);
    expect(asked(run)).toEqual([0, 300, 900]);
  });

  it('updates the dispatcher’s counts, and never steals a running job', () => {
    const script = [
      ...uploads(5, 1_000),
      ...Array.from({ length: 5 }, () => ({ atMs: 1_000, do: 'assign', target: 'worker-1' })),
      set(2_000, 'dispatchPolicy', 'workStealing'),
    ];
    const run = new DistributionRun({ ...stealing, dispatchPolicy: 'byHand' }, script).runUntil(2_200);
    expect(run.facts('jobStolen').map(({ itemId, from }) => [itemId, from])).toEqual([
      [9_002, 'worker-1'],
      [9_003, 'worker-1'],
    ]);
    expect([run.worker(1).working?.id, ...run.queueOf(1)]).toEqual([9_001, 9_004, 9_005]);
    expect([run.worker(2).working?.id, ...run.queueOf(2)]).toEqual([9_002, 9_003]);
    expect(run.dispatcher.unfinished).toEqual([5]);
    expect(run.runUntil(2_300).dispatcher.unfinished).toEqual([3, 2]);
  });
  it('is counted correctly if its reply overtakes the steal notification', () => {
    const script = [
      ...uploads(3, 1_000),
      ...Array.from({ length: 3 }, () => ({ atMs: 1_000, do: 'assign', target: 'worker-1' })),
      set(2_000, 'dispatchPolicy', 'workStealing'),
      // The steal notification is in flight from 3,000 to 3,500; the first stolen job is done at 3,100.
      set(3_050, 'linkMs', 0),
      set(3_060, 'workers', 1),
    ];
    const parameters = { ...quiet, dispatchPolicy: 'byHand', workers: 2, linkMs: 500, processingMs: 100_000 };
    const run = new DistributionRun(parameters, [
      ...script.slice(0, -2),
      set(2_900, 'processingMs', 100),
      ...script.slice(-2),
    ]);
    expect(run.runUntil(3_200).dispatcher.unfinished).toEqual([2]);
    expect(run.runUntil(3_600).dispatcher.unfinished).toEqual([2]);
  });
});
