import { describe, expect, it, test } from 'vitest';
import { microsToMs } from '#engine/simulation/kernel/index.ts';
import type { Message } from '#engine/simulation/kernel/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { capConsistent } from '#worlds/raft/library/cap.ts';
import { killTheLeaderScripted } from '#worlds/raft/library/killTheLeader.ts';
import { membership } from '#worlds/raft/library/membership.ts';
import { minorityWrites } from '#worlds/raft/library/minorityWrites.ts';
import { partition32 } from '#worlds/raft/library/partition32.ts';
import { atLeastOnce } from '#worlds/raft/library/threeLosses.ts';
import { transfer } from '#worlds/raft/library/transfer.ts';
import { replicatedQueueMetric } from '#worlds/raft/model/metrics/index.ts';
import type { ReplicatedQueueTotals } from '#worlds/raft/model/metrics/totals.ts';
import { CheckedRun } from '../../../support/checkedRun.ts';

const ms = (entry: { readonly atMicros: number }) => microsToMs(entry.atMicros);
const crashAtMs = 700;

describe('leaderless time', () => {
  it('runs from the crash until the next election, separately from the time before the first leader', () => {
    const run = new CheckedRun(killTheLeaderScripted).runUntil(crashAtMs + 50);
    expect(run.metric('leaderlessNowMs')).toBe(50);
    run.runUntil(1_250);
    const [first, second] = run.entries('leaderElected').map(ms);
    expect(run.entries('leaderElected')).toHaveLength(2);
    expect(run.metric('leaderlessNowMs')).toBe(0);
    expect(run.metric('leaderlessLastMs')).toBeCloseTo(second! - crashAtMs, 6);
    expect(run.metric('leaderlessLongestMs')).toBeCloseTo(second! - crashAtMs, 6);
    expect(run.metric('leaderlessMs')).toBeCloseTo(first! + second! - crashAtMs, 6);
    expect(run.metric('leaderChanges')).toBe(1);
  });

  it('starts when the leader is cut off from the majority, even if it does not know', () => {
    const run = new CheckedRun(partition32).runUntil(690);
    expect(run.metric('leadersNow')).toBe(1);
    expect(run.metric('leader')).toBe(0);
    expect(run.metric('leaderlessNowMs')).toBe(40);
    run.runUntil(1_200);
    expect(run.metric('leadersNow')).toBe(2);
    expect(run.metric('leader')).toBeGreaterThan(1);
    expect(run.metric('leaderlessNowMs')).toBe(0);
  });

  it('does not start if the leader reaches a bare majority', () => {
    const script = ['server-2', 'server-3'].map((target) => ({ atMs: 300, do: 'crash', target }));
    const quiet = { ...killTheLeaderScripted, script: [...killTheLeaderScripted.script.slice(0, 1), ...script] };
    expect(new CheckedRun(quiet).runUntil(900).metric('leaderlessLongestMs')).toBe(0);
    const script3 = [...script, { atMs: 600, do: 'crash', target: 'server-4' }];
    const silent = { ...quiet, script: [...killTheLeaderScripted.script.slice(0, 1), ...script3] };
    expect(new CheckedRun(silent).runUntil(620).metric('leaderlessNowMs')).toBe(20);
  });

  it('measures a leadership transfer from its start to the election', () => {
    const run = new CheckedRun(transfer).runUntil(1_000);
    const gap = ms(run.entries('leaderElected')[1]!) - ms(run.entries('transferStarted')[0]!);
    expect(run.metric('transferGapMs')).toBeCloseTo(gap, 6);
  });
});

/** Recomputes the metrics from the trace of a run with faults. */
describe.each<[string, Scenario]>([
  ['kill-the-leader-scripted', killTheLeaderScripted],
  ['partition-3-2', partition32],
  ['at-least-once', atLeastOnce],
])('%s: the metrics agree with the trace', (_, scenario) => {
  const run = new CheckedRun(scenario).runUntil(scenario.untilMs);
  const ofClients = (kind: string) => run.entries(kind).filter(({ address }) => address.startsWith('client'));
  const isOk = ({ data }: { data: { readonly [field: string]: unknown } }) => data.status === 'ok';
  const registrations = new Set(
    ofClients('operationInvoked')
      .filter(({ data }) => (data.operation as { op: string }).op === 'register')
      .map(({ address, data }) => `${address}:${data.number}`),
  );
  const counted = (kind: string) =>
    ofClients(kind).filter(({ address, data }) => !registrations.has(`${address}:${data.number}`));

  test('requests', () => {
    const returned = counted('operationReturned');
    const ok = returned.filter(isOk).length;
    const unknown = counted('operationUnknown').length;
    expect(run.metric('operationsOk')).toBe(ok);
    expect(run.metric('operationsFailed')).toBe(returned.length - ok);
    expect(run.metric('operationsUnknown')).toBe(unknown);
    expect(run.metric('operationsRetried')).toBe(counted('operationRetried').length);
    expect(run.metric('operationsOpen')).toBe(counted('operationInvoked').length - returned.length - unknown);
  });

  test('elections and terms', () => {
    const started = run.entries('electionStarted').filter(({ data }) => data.isPreVote !== true);
    expect(run.metric('elections')).toBe(started.length);
    expect(run.metric('termsStarted')).toBe(new Set(started.map(({ data }) => data.term)).size);
    expect(run.metric('preVotes')).toBe(run.entries('electionStarted').length - started.length);
  });

  test('commits, and their latency since the leader appended the entry', () => {
    const taken = new Map<number, { atMs: number; term: number; isCommand: boolean }>();
    const tookMs: number[] = [];
    let commits = 0;
    for (const entry of [...run.entries('entryAppended'), ...run.entries('committed')].sort((a, b) => a.id - b.id)) {
      const { kind, data } = entry;
      if (kind === 'entryAppended') {
        const known = taken.get(data.index as number);
        const term = data.term as number;
        if (known === undefined || known.term <= term)
          taken.set(data.index as number, { atMs: ms(entry), term, isCommand: data.what === 'command' });
        continue;
      }
      for (; commits < (data.to as number); commits++) {
        const one = taken.get(commits + 1)!;
        if (one.isCommand) tookMs.push(ms(entry) - one.atMs);
      }
    }
    expect(run.metric('commits')).toBe(commits);
    expect(tookMs.length).toBeGreaterThan(5);
    const mean = tookMs.reduce((sum, one) => sum + one, 0) / tookMs.length;
    expect(run.metric('commitLatencyMeanMs')).toBeCloseTo(mean, 2);
    expect(run.metric('commitLatencyLastMs')).toBeCloseTo(tookMs.at(-1)!, 6);
  });

  test('messages, by purpose', () => {
    const sent = run.entries('messageSent').map(({ data }) => (data.message as Message).kind);
    const purposes = ['elections', 'log', 'snapshots', 'requests'].map((name) => run.metric(`${name}Messages`)!);
    expect(purposes.reduce((sum, one) => sum + one, 0)).toBe(sent.length);
    expect(run.metric('requestsMessages')).toBe(sent.filter((kind) => kind === 'request' || kind === 'reply').length);
  });
});

test('a deposed leader’s later append does not replace the newer term’s entry at that index', () => {
  const isKept = ({ do: verb }: { readonly do: string }) => verb !== 'write' && verb !== 'heal';
  const quiet = { ...minorityWrites, script: minorityWrites.script.filter(isKept) };
  const electedMs = ms(new CheckedRun(quiet).runUntil(1_200).entries('leaderElected')[1]!);
  // The request reaches the old leader just after the new one has appended its no-op, and before that is committed.
  const write = { atMs: Math.round(electedMs) - 9, do: 'write', client: 'client-1', key: 'x', value: 1 };
  const script = [...quiet.script, write].sort((a, b) => a.atMs - b.atMs);
  const run = new CheckedRun({ ...quiet, script }).runUntil(electedMs + 60);
  const taken = run
    .entries('entryAppended')
    .slice(-2)
    .map(({ data }) => [data.index, data.term, data.what]);
  const { index } = run.entries('entryAppended').at(-1)!.data;
  expect(taken).toEqual([
    [index, 2, 'noOp'],
    [index, 1, 'command'],
  ]);
  expect(run.metric('commits')).toBe(index);
  expect(run.metric('commitLatencyLastMs')).toBeUndefined();
});

describe('jobs', () => {
  it('counts duplicates separately from completed jobs', () => {
    const run = new CheckedRun(atLeastOnce).runUntil(atLeastOnce.untilMs);
    const figures = ['jobsSubmitted', 'jobsQueued', 'effects', 'jobsDone', 'jobsDoneTwice', 'acknowledgedLost'];
    expect(figures.map((id) => run.metric(id))).toEqual([6, 7, 7, 6, 1, 0]);
  });

  it('counts an acknowledged job as lost if its log entry was overwritten', () => {
    const script = membership.script.map((entry) =>
      entry.do === 'write' ? { atMs: entry.atMs, do: 'submit', client: 'client-2', item: 9 } : entry,
    );
    // A different entry is committed at that index.
    const later = { atMs: 520, do: 'submit', client: 'client-1', item: 1 };
    const run = new CheckedRun({ ...membership, script: [...script, later] });
    expect(run.runUntil(510).metric('operationsOk')).toBe(1);
    expect(run.metric('acknowledgedLost')).toBe(0);
    expect(run.runUntil(650).metric('acknowledgedLost')).toBe(1);
  });
});

describe('unavailability', () => {
  const run = new CheckedRun(capConsistent).runUntil(1_290);

  it('affects the small side throughout a partition, and the big side only during the election', () => {
    const [big, small] = [run.metric('bigSideUnavailableMs')!, run.metric('smallSideUnavailableMs')!];
    const invoked = run.entries('operationInvoked').filter(({ address }) => address === 'client-1');
    const answered = run.entries('operationReturned').filter(isOkReplyTo('client-1')).map(ms).at(-1)!;
    const first = invoked.map(ms).find((at) => at > answered - 60)!;
    // From the first request after the last reply (or one that was pending then) until now.
    expect(small).toBeGreaterThanOrEqual(1_290 - answered - 60);
    expect(small).toBeLessThanOrEqual(1_290 - first + 60);
    expect(big).toBeLessThan(small);
  });

  it('ends with the first reply', () => {
    run.runUntil(1_700);
    const after = run.metric('smallSideUnavailableMs')!;
    expect(run.runUntil(2_000).metric('smallSideUnavailableMs')).toBe(after);
    expect(run.metric('unavailableLongestMs:client-1')).toBeGreaterThanOrEqual(after);
  });
});

function isOkReplyTo(client: string) {
  return ({ address, data }: { readonly address: string; readonly data: { readonly [field: string]: unknown } }) =>
    address === client && data.status === 'ok';
}

test('every chart series has a value for every closed bucket', () => {
  const run = new CheckedRun(killTheLeaderScripted).runUntil(1_600);
  const totals = run.simulation.foldState(replicatedQueueMetric.id) as ReplicatedQueueTotals;
  const lines = replicatedQueueMetric.series!(totals);
  expect(new Set(lines.map(({ id }) => id)).size).toBe(lines.length);
  for (const { values, stepMicros } of lines) {
    expect(values.length).toBeGreaterThanOrEqual(Math.floor(1_550_000 / stepMicros));
    expect(values.length).toBe(totals.buckets.size);
  }
  const leaders = lines.find(({ id }) => id === 'leaders')!;
  const during = leaders.values[Math.floor((crashAtMs * 1_000) / leaders.stepMicros) + 1];
  expect([leaders.values[10], during]).toEqual([1, 0]);
});
