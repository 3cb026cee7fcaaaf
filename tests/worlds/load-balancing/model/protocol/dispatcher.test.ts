import { describe, expect, it } from 'vitest';
import { DistributionRun, set, uploads } from '../../../../support/distribution.ts';

/** No automatic arrivals, and slow jobs. */
const quiet = { arrivalRatePerSecond: 0, processingMs: 60_000, linkMs: 100, submitLinkMs: 50 };
const assign = (atMs: number, target: string) => ({ atMs, do: 'assign', target }) as const;

describe('the dispatcher’s load counts', () => {
  it('rise when a job is sent, and fall when its reply arrives', () => {
    const run = new DistributionRun({ ...quiet, workers: 2, processingMs: 1_000 }, uploads(3, 1_000));
    expect(run.runUntil(1_050).dispatcher.unfinished).toEqual([2, 1]);
    // Sent at 1,050, started at 1,150, done at 2,150, reply received at 2,250.
    expect(run.runUntil(2_249).dispatcher.unfinished).toEqual([2, 1]);
    expect(run.runUntil(2_250).dispatcher.unfinished).toEqual([1, 0]);
    expect(run.runUntil(9_000).dispatcher).toMatchObject({ unfinished: [0, 0], open: { size: 0 } });
  });

  it('ignore crashes: a crashed worker still gets its turn', () => {
    const run = new DistributionRun({ ...quiet, workers: 2 }, [
      { atMs: 500, do: 'crash', target: 'worker-1' },
      ...uploads(1, 1_000),
    ]);
    expect(run.runUntil(2_000).sentTo).toEqual(['worker-1']);
  });

  it('are updated after each job when several are sent at once', () => {
    const run = new DistributionRun({ ...quiet, workers: 2, dispatchPolicy: 'byHand' }, [
      ...uploads(3, 1_000),
      set(2_000, 'dispatchPolicy', 'twoChoices'),
    ]).runUntil(2_000);
    const looked = run.facts('jobDispatched').map((fact) => fact.looked as readonly { unfinished: number }[]);
    expect(looked.map((two) => two.reduce((sum, { unfinished }) => sum + unfinished, 0))).toEqual([0, 1, 2]);
  });
});

describe('a dispatcher after a crash', () => {
  const restarts = (atMs: number) => [
    { atMs, do: 'crash', target: 'dispatcher' },
    { atMs: atMs + 100, do: 'restart', target: 'dispatcher' },
  ];

  it('forgets earlier jobs, and does not mistake their replies for those to later jobs', () => {
    const script = [...uploads(2, 1_000), ...restarts(1_500), ...uploads(2, 2_000)];
    const run = new DistributionRun({ ...quiet, workers: 2, processingMs: 1_000 }, script);
    // The answers to the first two arrive at 2,250.
    expect(run.runUntil(2_300).dispatcher).toMatchObject({ unfinished: [1, 1], open: { size: 2 } });
    expect(run.runUntil(9_000).dispatcher).toMatchObject({ unfinished: [0, 0], open: { size: 0 } });
    expect(run.verdict('noJobLost').kind).toBe('kept');
  });

  it('loses its queued jobs, but none that were still in flight', () => {
    const script = [...uploads(3, 1_000), ...restarts(1_500), ...uploads(1, 1_580)];
    const run = new DistributionRun({ ...quiet, workers: 1, dispatchPolicy: 'sharedQueue' }, script).runUntil(3_000);
    expect(run.metric('lost')).toBe(2);
    expect(run.verdict('noJobLost')).toMatchObject({ kind: 'broken', because: expect.stringContaining('Job 9002') });
  });
});

describe('the admission limit', () => {
  const full = { ...quiet, workers: 1, openJobsLimit: 2, processingMs: 1_000 };

  it('counts running and queued jobs; the next client is rejected after one link delay', () => {
    const run = new DistributionRun(full, uploads(4, 1_000)).runUntil(1_100);
    expect(run.facts('jobRefused').map(({ itemId, open, limit }) => [itemId, open, limit])).toEqual([
      [9_003, 2, 2],
      [9_004, 2, 2],
    ]);
    expect(run.times('clientRefused')).toEqual([1_100, 1_100]);
    expect(run.clients.waiting.size).toBe(2);
  });

  it('queues the excess jobs, and admits them in upload order', () => {
    const run = new DistributionRun({ ...full, whenFull: 'wait' }, uploads(5, 1_000)).runUntil(1_100);
    expect([...run.dispatcher.outside].map(({ id }) => id)).toEqual([9_003, 9_004, 9_005]);
    run.runUntil(10_000);
    expect(run.facts('workFinished').map(({ itemId }) => itemId)).toEqual([9_001, 9_002, 9_003, 9_004, 9_005]);
    expect(run.facts('jobRefused')).toEqual([]);
    expect(run.verdict('openJobsBounded').kind).toBe('kept');
  });

  it('does not let a new job overtake queued ones', () => {
    // The limit is lifted while the dispatcher is paused, so it receives the fourth job first.
    const run = new DistributionRun({ ...full, whenFull: 'wait' }, [
      ...uploads(3, 1_000),
      { atMs: 1_100, do: 'pause', target: 'dispatcher', forMs: 300 },
      ...uploads(1, 1_200),
      set(1_300, 'openJobsLimit', 0),
    ]).runUntil(10_000);
    expect(run.facts('workStarted').map(({ itemId }) => itemId)).toEqual([9_001, 9_002, 9_003, 9_004]);
  });

  it('admits as many jobs as fit when it is raised', () => {
    const run = new DistributionRun({ ...full, whenFull: 'wait' }, [
      ...uploads(5, 1_000),
      set(1_200, 'openJobsLimit', 4),
    ]).runUntil(1_200);
    expect(run.dispatcher.open.size).toBe(4);
    expect([...run.dispatcher.outside].map(({ id }) => id)).toEqual([9_005]);
  });
});

describe('a policy change', () => {
  it('affects only new decisions: dispatched jobs stay with their worker', () => {
    const run = new DistributionRun({ ...quiet, workers: 2 }, [
      ...uploads(6, 1_000),
      set(2_000, 'dispatchPolicy', 'sharedQueue'),
      ...uploads(2, 2_000),
    ]).runUntil(5_000);
    expect([run.queueOf(1), run.queueOf(2)]).toEqual([
      [9_003, 9_005],
      [9_004, 9_006],
    ]);
    expect([...run.dispatcher.waiting].map(({ id }) => id)).toEqual([9_007, 9_008]);
  });

  it('applies to the jobs queued at the dispatcher', () => {
    const script = [...uploads(3, 1_000), set(2_000, 'dispatchPolicy', 'roundRobin')];
    const run = new DistributionRun({ ...quiet, workers: 2, dispatchPolicy: 'byHand' }, script);
    expect(run.runUntil(1_999).sentTo).toEqual([]);
    expect(run.runUntil(2_000).sentTo).toEqual(['worker-1', 'worker-2', 'worker-1']);
  });
});

describe('manual dispatch', () => {
  const byHand = { ...quiet, dispatchPolicy: 'byHand', submitLinkMs: 500 };

  it('applies picks made before the jobs arrive, in order', () => {
    const script = [...uploads(2, 1_000), assign(1_100, 'worker-3'), assign(1_200, 'worker-2')];
    const run = new DistributionRun(byHand, script).runUntil(1_499);
    expect(run.sentTo).toEqual([]);
    expect(run.runUntil(1_500).sentTo).toEqual(['worker-3', 'worker-2']);
    expect(run.dispatcher.picked).toEqual([]);
  });

  it('discards pending picks after a policy change', () => {
    const script = [
      assign(1_000, 'worker-3'),
      set(1_100, 'dispatchPolicy', 'roundRobin'),
      set(1_200, 'dispatchPolicy', 'byHand'),
      ...uploads(1, 1_300),
    ];
    expect(new DistributionRun(byHand, script).runUntil(5_000).sentTo).toEqual([]);
  });

  it('cannot give a job to a worker that is leaving', () => {
    const script = [...uploads(1, 900), assign(1_000, 'worker-4'), set(1_100, 'workers', 3), assign(1_200, 'worker-4')];
    const run = new DistributionRun(byHand, script).runUntil(5_000);
    expect(run.sentTo).toEqual([]);
    expect([...run.dispatcher.waiting].map(({ id }) => id)).toEqual([9_001]);
  });
});
