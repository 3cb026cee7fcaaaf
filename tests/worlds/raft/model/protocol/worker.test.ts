import { describe, expect, it } from 'vitest';
import { getLeaves } from '#engine/simulation/machines/flatMachine.ts';
import { queueCounts } from '#worlds/raft/model/protocol/stateMachine.ts';
import { workerMachine } from '#worlds/raft/model/protocol/worker.machine.ts';
import { FakeClusterRun, respondAsLeader } from '../../../../support/fakeCluster.ts';

const one = { servers: 1, workers: 1, delivery: 'atLeastOnce' } as const;
const submit = (atMs: number) => ({ atMs, do: 'submit' });

/** Two jobs; the reply that delivers the first one is lost. */
function runThatLosesTheFirstJob(delivery: string): FakeClusterRun {
  let isLost = false;
  const run: FakeClusterRun = new FakeClusterRun({
    servers: {
      'server-1': (_, { operation }) => {
        if (operation.op !== 'receive' || isLost || queueCounts(run.machine).waiting === 0) return 'apply';
        isLost = true;
        return 'applySilently';
      },
    },
    parameters: { ...one, delivery },
    script: [submit(0), submit(1)],
  });
  return run;
}

describe('a worker of the replicated queue', () => {
  it('waits while the queue is empty, then receives, processes and completes a job', () => {
    const run = new FakeClusterRun({ servers: { 'server-1': respondAsLeader }, parameters: one, script: [submit(0)] });
    expect(run.runUntil(30).stateOf('worker-1')).toBe('resting');
    run.runUntil(80);
    expect(run.stateOf('worker-1')).toBe('asking');
    expect(run.runUntil(100).stateOf('worker-1')).toBe('working');
    expect(run.runUntil(200).stateOf('worker-1')).toBe('settling');
    run.runUntil(1_000);
    expect(run.facts('workStarted')).toMatchObject([{ atMs: 90, jobId: 9_001, receiveCount: 1 }]);
    expect(run.facts('workSucceeded')).toMatchObject([{ atMs: 190, jobId: 9_001 }]);
    expect(queueCounts(run.machine)).toEqual({ waiting: 0, inFlight: 0, done: 1, deadLetters: 0 });
  });

  it('returns a job whose attempt fails, until it is dead-lettered', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': respondAsLeader },
      parameters: { ...one, failureProbability: 1 },
      script: [submit(0)],
    }).runUntil(5_000);
    expect(run.facts('workFailed').map((fact) => fact.receiveCount)).toEqual([1, 2, 3]);
    expect(run.machine.queue.deadLetters.toArray()).toMatchObject([
      { jobId: 9_001, receiveCount: 3, reason: 'the attempt failed by chance' },
    ]);
  });

  it('takes some time for a redelivered job, even if processing takes none', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': respondAsLeader },
      parameters: { ...one, processingMs: 0, failureProbability: 1 },
      script: [submit(0)],
    }).runUntil(5_000);
    const starts = run.facts('workStarted').map(({ atMs }) => atMs as number);
    expect(run.facts('workFailed').map(({ atMs }, n) => (atMs as number) - starts[n]!)).toEqual([0, 1, 1]);
  });

  it('an attempt’s outcome depends on the job, not on the worker', () => {
    const fatesWith = (workers: number) => {
      const run = new FakeClusterRun({
        servers: { 'server-1': respondAsLeader },
        parameters: { ...one, workers, failureProbability: 0.5, workload: 'jobs', operationCount: 12 },
      }).runUntil(6_000);
      return run
        .facts('workFailed')
        .map((fact) => `${fact.jobId}.${fact.receiveCount}`)
        .sort();
    };
    expect(fatesWith(1).length).toBeGreaterThan(3);
    expect(fatesWith(3)).toEqual(fatesWith(1));
  });

  it('with exactly-once, gets the same job again if the reply was lost', () => {
    const run = runThatLosesTheFirstJob('exactlyOnce').runUntil(600);
    expect(run.facts('workStarted').map((fact) => [fact.jobId, fact.receiveCount])).toEqual([
      [9_001, 1],
      [9_002, 1],
    ]);
  });

  it('with at-least-once, gets the next job, and the first returns after its visibility timeout', () => {
    const run = runThatLosesTheFirstJob('atLeastOnce').runUntil(5_000);
    expect(run.facts('workStarted').map((fact) => [fact.jobId, fact.receiveCount])).toEqual([
      [9_002, 1],
      [9_001, 2],
    ]);
  });

  it('leaves its job to be redelivered if it crashes', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': respondAsLeader },
      parameters: { ...one, workers: 2, delivery: 'exactlyOnce' },
      script: [submit(0), { atMs: 150, do: 'crash', target: 'worker-1' }],
    }).runUntil(5_000);
    expect(run.facts('workStarted').map((fact) => [fact.address, fact.receiveCount])).toEqual([
      ['worker-1', 1],
      ['worker-2', 2],
    ]);
    expect(queueCounts(run.machine).done).toBe(1);
  });

  it('opens a new session if the old one has expired, and retries', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': (nth) => (nth === 3 ? { status: 'sessionExpired' } : 'apply') },
      parameters: { ...one, delivery: 'exactlyOnce', clients: 0 },
    }).runUntil(400);
    expect(
      run
        .sent()
        .slice(0, 5)
        .map(({ message }) => message.operation.op),
    ).toEqual(['register', 'receive', 'receive', 'register', 'receive']);
  });

  it('finishes its job before it leaves', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': respondAsLeader },
      parameters: one,
      script: [submit(0), { atMs: 150, do: 'set', parameter: 'workers', value: 0 }],
    }).runUntil(5_000);
    expect(queueCounts(run.machine).done).toBe(1);
    expect(run.facts('left')).toMatchObject([{ address: 'worker-1', atMs: 210 }]);
  });

  it('lets time advance even if all durations are zero', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': respondAsLeader },
      parameters: { ...one, linkMs: 0, processingMs: 0, pollIntervalMs: 0, failureProbability: 1 },
      script: [submit(0), submit(0)],
    }).runUntil(100);
    expect(queueCounts(run.machine).deadLetters).toBe(2);
  });

  it('has a sentence for each state', () => {
    const states = ['asking', 'gone', 'registering', 'resting', 'settling', 'working'];
    const described = getLeaves(workerMachine.root).filter(({ description }) => description);
    expect(described.map(({ key }) => key).sort()).toEqual(states);
  });
});
