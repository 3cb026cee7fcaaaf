import { describe, expect, it } from 'vitest';
import { getLeaves } from '#engine/simulation/machines/flatMachine.ts';
import { clientMachine } from '#worlds/raft/model/protocol/client.machine.ts';
import type { ClientRequest } from '#worlds/raft/model/protocol/index.ts';
import { NEW_REQUESTER } from '#worlds/raft/model/protocol/requester.ts';
import { queueCounts } from '#worlds/raft/model/protocol/stateMachine.ts';
import { FakeClusterRun, respondAsFollower, respondAsLeader } from '../../../../support/fakeCluster.ts';

const write = (atMs: number, value = 7) => ({ atMs, do: 'write', client: 'client-1', key: 'x', value });
const submit = (atMs: number) => ({ atMs, do: 'submit' });
/** A request's number and attempt. */
const keyOf = (request: ClientRequest) => (request as ClientRequest & { readonly key: string }).key;
const once = { delivery: 'atMostOnce' };
const atLeast = { delivery: 'atLeastOnce' };

describe('an at-most-once client', () => {
  it('sends once, and reports an unanswered request as unknown', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': () => 'applySilently', 'server-2': respondAsLeader, 'server-3': respondAsLeader },
      parameters: once,
      script: [submit(100)],
    }).runUntil(5_000);
    expect(run.requests()).toEqual(['server-1 1.1']);
    expect(run.facts('operationUnknown')).toMatchObject([{ atMs: 300, number: 1, because: 'noAnswer' }]);
    expect(run.stateOf('client-1')).toBe('idle');
  });

  it('follows the leader hint of a refusal, because nothing was executed', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': respondAsFollower('server-3'), 'server-3': respondAsLeader },
      parameters: once,
      script: [submit(100)],
    }).runUntil(5_000);
    expect(run.requests()).toEqual(['server-1 1.1', 'server-3 1.2']);
    expect(run.facts('operationReturned')).toMatchObject([{ status: 'ok', tries: 2 }]);
    expect(queueCounts(run.machine).waiting).toBe(1);
  });

  it('ends as refused without a hint, and tries another server next time', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': respondAsFollower(), 'server-2': respondAsLeader },
      parameters: once,
      script: [submit(100), submit(200)],
    }).runUntil(5_000);
    expect(run.requests()).toEqual(['server-1 1.1', 'server-2 2.1']);
    expect(run.facts('operationReturned').map((fact) => fact.status)).toEqual(['refused', 'ok']);
  });

  it('does not retry if the leader lost leadership during the request', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': () => ({ status: 'unknown', leader: 'server-2' }), 'server-2': respondAsLeader },
      parameters: once,
      script: [submit(100)],
    }).runUntil(5_000);
    expect(run.requests()).toEqual(['server-1 1.1']);
    expect(run.facts('operationUnknown')).toMatchObject([{ because: 'leadershipLost' }]);
  });
});

describe('an at-least-once client', () => {
  it('retries with the same number, so a lost reply causes a duplicate', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': () => 'applySilently', 'server-2': respondAsLeader },
      parameters: atLeast,
      script: [submit(100)],
    }).runUntil(5_000);
    expect(run.requests()).toEqual(['server-1 1.1', 'server-2 1.2']);
    expect(run.sent().map(({ message }) => message.session)).toEqual([undefined, undefined]);
    expect(queueCounts(run.machine).waiting).toBe(2);
  });

  it('causes no duplicate if the request has an idempotency key', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': () => 'applySilently', 'server-2': respondAsLeader },
      parameters: { ...atLeast, idempotencyKeys: true },
      script: [submit(100)],
    }).runUntil(5_000);
    expect(queueCounts(run.machine).waiting).toBe(1);
    expect(run.facts('operationReturned')).toMatchObject([{ result: { position: 1, isDuplicate: true } }]);
  });
});

describe('an exactly-once client', () => {
  it('opens a session first, so that a retry takes effect once', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': (nth) => (nth === 1 ? 'apply' : 'applySilently'), 'server-2': respondAsLeader },
      script: [submit(100)],
    }).runUntil(5_000);
    expect(run.sent().map(({ to, message }) => [to, message.operation.op, message.number, message.session])).toEqual([
      ['server-1', 'register', 1, undefined],
      ['server-1', 'submit', 2, 1],
      ['server-2', 'submit', 2, 1],
    ]);
    expect(queueCounts(run.machine).waiting).toBe(1);
    expect(run.facts('operationReturned').at(-1)).toMatchObject({ number: 2, tries: 2, result: { position: 2 } });
  });

  it('is registering until it has its session, then waiting, then idle', () => {
    const run = new FakeClusterRun({ servers: { 'server-1': respondAsLeader }, script: [submit(100)] });
    expect(run.runUntil(100).stateOf('client-1')).toBe('registering');
    expect(run.runUntil(120).stateOf('client-1')).toBe('waiting');
    expect(run.runUntil(140).stateOf('client-1')).toBe('idle');
  });

  it('also retries if the leader lost leadership', () => {
    const run = new FakeClusterRun({
      servers: {
        'server-1': (nth) => (nth === 1 ? 'apply' : { status: 'unknown', leader: 'server-2' }),
        'server-2': respondAsLeader,
      },
      script: [submit(100)],
    }).runUntil(5_000);
    expect(run.requests()).toEqual(['server-1 2.1', 'server-2 2.2']);
  });

  it('is told when its session has expired, and opens a new one', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': (nth) => (nth === 2 ? { status: 'sessionExpired' } : 'apply') },
      script: [submit(100), submit(200)],
    }).runUntil(5_000);
    expect(run.facts('operationUnknown')).toMatchObject([{ number: 2, because: 'sessionExpired' }]);
    expect(run.sent().map(({ message }) => [message.operation.op, message.session])).toEqual([
      ['register', undefined],
      ['submit', 1],
      ['register', undefined],
      ['submit', 2],
    ]);
  });

  it('keeps its new session when an older operation later learns that the old one expired', () => {
    const run = new FakeClusterRun({
      servers: {
        'server-1': (_, request) => {
          if (request.operation.op === 'register' || request.number > 3) return 'apply';
          return request.number === 3 && keyOf(request) === '3.1' ? 'ignore' : { status: 'sessionExpired' };
        },
      },
      parameters: { servers: 1, operationsOpenMost: 2 },
      script: [submit(100), submit(101), submit(102), submit(500)],
    }).runUntil(1_000);
    expect(run.sent().map(({ message }) => [message.key, message.operation.op, message.session])).toEqual([
      ['1.1', 'register', undefined],
      ['2.1', 'submit', 1],
      ['3.1', 'submit', 1],
      ['4.1', 'register', undefined],
      ['5.1', 'submit', 2],
      ['3.2', 'submit', 1],
      ['6.1', 'submit', 2],
    ]);
  });

  it('tells the session which replies it has received', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': (_, { number }) => (number === 2 ? 'applySilently' : 'apply') },
      parameters: { servers: 1, operationsOpenMost: 2 },
      script: [submit(100), submit(130), submit(160)],
    }).runUntil(170);
    // Number 2 has no answer yet, so its reply must be kept while 3 and 4 are answered.
    expect(run.sent().map(({ message }) => [message.number, message.firstOpenNumber])).toEqual([
      [1, 1],
      [2, 2],
      [3, 2],
      [4, 2],
    ]);
  });

  it('keeps its request numbers and session across a crash', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': respondAsLeader },
      parameters: { diskSyncMs: 2 },
      script: [
        submit(100),
        submit(300),
        { atMs: 305, do: 'crash', target: 'client-1' },
        { atMs: 400, do: 'restart', target: 'client-1' },
        submit(500),
      ],
    }).runUntil(1_000);
    expect(run.sent().map(({ message }) => [message.operation.op, message.number, message.session])).toEqual([
      ['register', 1, undefined],
      ['submit', 2, 1],
      ['submit', 3, 1],
      ['submit', 4, 1],
    ]);
    expect(queueCounts(run.machine).waiting).toBe(3);
  });

  it('sends nothing before its number is durable', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': respondAsLeader },
      parameters: { diskSyncMs: 50 },
      script: [submit(100), { atMs: 140, do: 'crash', target: 'client-1' }],
    }).runUntil(1_000);
    expect(run.sent()).toEqual([]);
  });
});

describe('leader discovery', () => {
  it('starts at the client’s home server, and tries the others in order on timeouts', () => {
    const run = new FakeClusterRun({
      servers: {},
      parameters: { ...atLeast, clients: 5 },
      script: [{ atMs: 0, do: 'submit', client: 'client-5' }],
    }).runUntil(500);
    expect(run.requests()).toEqual(['server-2 1.1', 'server-3 1.2', 'server-1 1.3']);
    expect(run.facts('operationRetried')).toMatchObject([
      { atMs: 200, number: 1, to: 'server-3', tries: 2 },
      { atMs: 400, to: 'server-1', tries: 3 },
    ]);
  });

  it('remembers the server that replied', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': respondAsFollower('server-3'), 'server-3': respondAsLeader },
      parameters: atLeast,
      script: [submit(100), submit(500)],
    }).runUntil(1_000);
    expect(run.requests()).toEqual(['server-1 1.1', 'server-3 1.2', 'server-3 2.1']);
  });

  it('follows a hint to a server that joined later, and then returns to the initial servers', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': respondAsFollower('server-4') },
      parameters: { ...atLeast, servers: 4 },
      script: [submit(0)],
    }).runUntil(300);
    expect(run.requests()).toEqual(['server-1 1.1', 'server-4 1.2', 'server-1 1.3', 'server-4 1.4']);
  });

  it('follows a hint immediately, even after a timeout', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': respondAsFollower('server-2'), 'server-3': respondAsFollower('server-1') },
      parameters: atLeast,
      script: [submit(0)],
    }).runUntil(250);
    expect(run.sent().map(({ to, atMs }) => [to, atMs])).toEqual([
      ['server-1', 0],
      ['server-2', 20],
      ['server-3', 220],
      ['server-1', 240],
    ]);
  });

  it('paces its requests when servers redirect to each other, so that time advances', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': respondAsFollower('server-2'), 'server-2': respondAsFollower('server-1') },
      parameters: { ...atLeast, servers: 2, linkMs: 0 },
      script: [submit(0)],
    }).runUntil(10_000);
    const times = run.sent().map(({ atMs }) => atMs);
    const gaps = times.slice(2).map((atMs, i) => atMs - times[i + 1]!);
    expect(Math.min(...gaps)).toBeGreaterThanOrEqual(5);
    expect(Math.max(...gaps)).toBeLessThanOrEqual(1_000);
    expect(gaps.at(-1)).toBeGreaterThanOrEqual(500);
  });

  it('backs off after each round without a reply', () => {
    const run = new FakeClusterRun({ servers: {}, parameters: atLeast, script: [submit(0)] }).runUntil(60_000);
    const times = run.sent().map(({ atMs }) => atMs);
    expect(times.slice(0, 3)).toEqual([0, 200, 400]);
    expect(times.at(-1)! - times.at(-2)!).toBeGreaterThanOrEqual(700);
  });

  it('accepts a late reply to an earlier attempt, but not a late refusal', () => {
    const answered = new FakeClusterRun({
      servers: { 'server-1': respondAsLeader },
      parameters: { ...atLeast, linkMs: 150 },
      script: [submit(0)],
    }).runUntil(1_000);
    expect(answered.facts('operationReturned')).toMatchObject([{ atMs: 300, status: 'ok' }]);
    const refused = new FakeClusterRun({
      servers: { 'server-1': respondAsFollower('server-3') },
      parameters: { ...atLeast, linkMs: 150 },
      script: [submit(0)],
    }).runUntil(399);
    expect(refused.requests()).toEqual(['server-1 1.1', 'server-2 1.2']);
  });
});

describe('a write at a given server', () => {
  it('is sent only there, and doesn’t follow the hint to the leader', () => {
    const run = new FakeClusterRun({
      servers: { 'server-2': respondAsFollower('server-3'), 'server-3': respondAsLeader },
      parameters: atLeast,
      script: [{ atMs: 0, do: 'write', key: 'x', value: 1, at: 'server-2' }],
    }).runUntil(1_000);
    expect(run.requests()).toEqual(['server-2 1.1']);
    expect(run.facts('operationReturned')).toMatchObject([{ number: 1, status: 'refused' }]);
  });
});

describe('reads', () => {
  it('at a given server are sent only there, immediately, and once', () => {
    const run = new FakeClusterRun({
      servers: { 'server-2': respondAsFollower('server-3'), 'server-3': respondAsLeader },
      parameters: atLeast,
      script: [submit(0), { atMs: 10, do: 'read', key: 'x', at: 'server-2' }],
    }).runUntil(50);
    expect(run.requests()).toEqual(['server-1 1.1', 'server-2 2.1']);
    expect(run.facts('operationReturned')).toMatchObject([{ number: 2, status: 'refused' }]);
  });

  it('at a given server do not affect where other requests go', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': respondAsLeader, 'server-2': respondAsFollower('server-3') },
      parameters: atLeast,
      script: [{ atMs: 0, do: 'read', key: 'x', at: 'server-2' }, submit(100)],
    }).runUntil(200);
    expect(run.requests()).toEqual(['server-2 1.1', 'server-1 2.1']);
  });

  it('at a given server are not retried', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': respondAsLeader },
      parameters: atLeast,
      script: [{ atMs: 0, do: 'read', key: 'x', at: 'server-2' }, submit(300)],
    }).runUntil(5_000);
    expect(run.requests()).toEqual(['server-2 1.1', 'server-1 2.1']);
    expect(run.facts('operationUnknown')).toMatchObject([{ atMs: 200, number: 1, because: 'noAnswer' }]);
  });

  it('that may be stale always go to the home server', () => {
    const run = new FakeClusterRun({
      servers: {
        'server-1': (_, { operation }) =>
          operation.op === 'read' ? 'apply' : { status: 'refused', leader: 'server-2' },
        'server-2': respondAsLeader,
      },
      parameters: { ...atLeast, readMode: 'stale', workload: 'readsAndWrites', operationCount: 4 },
    }).runUntil(2_000);
    expect(run.requests()).toEqual(['server-1 1.1', 'server-2 1.2', 'server-1 2.1', 'server-2 3.1', 'server-1 4.1']);
  });

  it('that may not be stale go to the leader', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': respondAsFollower('server-2'), 'server-2': respondAsLeader },
      parameters: { ...atLeast, workload: 'readsAndWrites', operationCount: 2 },
    }).runUntil(2_000);
    expect(run.requests()).toEqual(['server-1 1.1', 'server-2 1.2', 'server-2 2.1']);
    expect(run.facts('operationReturned').at(-1)).toMatchObject({ result: { value: 1_001 } });
  });
});

describe('the workload', () => {
  const many = { ...atLeast, servers: 1 };

  it('is evenly spaced across all clients, and stops at its count', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': respondAsLeader },
      parameters: { ...many, workload: 'jobs', clients: 2, operationCount: 5 },
    }).runUntil(5_000);
    const made = run.facts('operationInvoked').map((fact) => [fact.atMs, (fact.operation as { jobId: number }).jobId]);
    expect(made).toEqual([
      [50, 1],
      [100, 2],
      [150, 3],
      [200, 4],
      [250, 5],
    ]);
  });

  it('writes unique values', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': respondAsLeader },
      parameters: { ...many, workload: 'writes', clients: 2, operationIntervalMs: 10, linkMs: 1 },
    }).runUntil(10_300);
    const values = run.facts('operationInvoked').map((fact) => (fact.operation as { value: number }).value);
    expect(values.slice(0, 3)).toEqual([1_001, 2_001, 1_002]);
    expect(values.length).toBeGreaterThan(2_020);
    expect(new Set(values).size).toBe(values.length);
  });

  it('limits concurrent operations, and queues the rest in order', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': respondAsLeader },
      parameters: {
        ...many,
        workload: 'writes',
        operationCount: 30,
        operationIntervalMs: 10,
        operationsOpenMost: 3,
        linkMs: 100,
        clientTimeoutMs: 1_000,
      },
    });
    let open = 0;
    let openMost = 0;
    run.runUntil(10_000);
    for (const { kind } of run.entries) {
      if (kind === 'operationInvoked') open += 1;
      if (kind === 'operationReturned') open -= 1;
      openMost = Math.max(openMost, open);
    }
    expect(openMost).toBe(3);
    const values = run.facts('operationInvoked').map((fact) => (fact.operation as { value: number }).value);
    expect(values).toEqual(Array.from({ length: 30 }, (_, n) => 1_001 + n));
  });

  it('continues with the next number after a restart', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': respondAsLeader },
      parameters: { ...many, workload: 'jobs', operationCount: 6 },
      script: [
        { atMs: 305, do: 'crash', target: 'client-1' },
        { atMs: 900, do: 'restart', target: 'client-1' },
      ],
    }).runUntil(5_000);
    const ids = run.facts('operationInvoked').map((fact) => (fact.operation as { jobId: number }).jobId);
    expect(ids).toEqual([1, 2, 3, 4, 5, 6]);
  });

  it('starts, changes and stops with its parameters', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': respondAsLeader },
      parameters: many,
      script: [
        { atMs: 1_000, do: 'set', parameter: 'workload', value: 'writes' },
        { atMs: 1_250, do: 'set', parameter: 'workload', value: 'nothing' },
      ],
    }).runUntil(5_000);
    expect(run.facts('operationInvoked').map((fact) => fact.atMs)).toEqual([1_100, 1_200]);
  });

  it('drops its backlog when stopped', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': respondAsLeader },
      parameters: { ...many, workload: 'writes', linkMs: 90 },
      script: [{ atMs: 990, do: 'set', parameter: 'workload', value: 'nothing' }],
    }).runUntil(5_000);
    expect(run.facts('operationInvoked').map((fact) => fact.atMs)).toEqual([100, 280, 460, 640, 820]);
  });

  it('keeps its job numbers when the user also submits jobs', () => {
    const run = new FakeClusterRun({
      servers: { 'server-1': respondAsLeader },
      parameters: { ...many, workload: 'jobs', operationCount: 2 },
      script: [submit(120), { atMs: 130, do: 'submit', item: 4_000 }],
    }).runUntil(1_000);
    const ids = run.facts('operationInvoked').map((fact) => (fact.operation as { jobId: number }).jobId);
    expect(ids).toEqual([1, 9_001, 4_000, 2]);
  });
});

describe('a client’s description on the stage', () => {
  it('has a sentence for each state', () => {
    const described = getLeaves(clientMachine.root).filter(({ description }) => description);
    expect(described.map(({ key }) => key).sort()).toEqual(['gone', 'idle', 'registering', 'waiting']);
  });

  it('shows the backlog as a count', () => {
    const run = new FakeClusterRun({ servers: {}, parameters: atLeast, script: [write(0), write(1), write(2)] });
    run.runUntil(50);
    expect(run.simulation.view.process('client-1')!.inspect()).toMatchObject({ waiting: 2, asker: { nextNumber: 2 } });
    expect(NEW_REQUESTER.nextNumber).toBe(1);
  });
});
