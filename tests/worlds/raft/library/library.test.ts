import { describe, expect, test } from 'vitest';
import { library as replicatedQueueLibrary } from '#worlds/raft/library/index.ts';
import { killTheLeader, killTheLeaderNoPreVote } from '#worlds/raft/library/killTheLeader.ts';
import { snapshot } from '#worlds/raft/library/snapshot.ts';
import { CheckedRun } from '../../../support/checkedRun.ts';
import { measureFailoverTimes } from '../../../support/failoverTimes.ts';
import { testAnswer, testLibrary } from '../../../support/testLibrary.ts';

// The chaos scenario teaches no single point; other tests sweep it over many more seeds.
testLibrary(replicatedQueueLibrary.filter(({ preset }) => preset !== 'chaos-raft'));
describe('chaos-raft', () => testAnswer(replicatedQueueLibrary.find(({ preset }) => preset === 'chaos-raft')!));

describe('outcomes quoted in the answers, each on its scenario’s seed', () => {
  const runOf = (id: string) => new CheckedRun(replicatedQueueLibrary.find(({ preset }) => preset === id)!);

  test('kill-the-leader: nobody leads for 150 to 500 ms, whenever it is killed', () => {
    const gaps = measureFailoverTimes(killTheLeader, 600, 500);
    expect(Math.min(...gaps)).toBeGreaterThan(150);
    expect(Math.max(...gaps)).toBeLessThan(500);
  });

  test('kill-the-leader-no-pre-vote: the first follower to time out usually wins', () => {
    const crashTimes = Array.from({ length: 20 }, (_, index) => 600 + index * 23);
    const wins = crashTimes.filter((atMs) => {
      const script = [...killTheLeaderNoPreVote.script, { atMs, do: 'crash', target: 'leader' }];
      const run = new CheckedRun({ ...killTheLeaderNoPreVote, script }).runUntil(atMs + 1_000);
      return run.entries('electionStarted')[1]!.address === run.entries('leaderElected')[1]!.address;
    });
    expect(wins.length).toBeGreaterThanOrEqual(15);
  });

  test('snapshot: the verdict waits for the leader’s latest snapshot', () => {
    const run = runOf('snapshot').runUntil(2_500);
    const awaited = run.entries('snapshotInstalled')[snapshot.shownWhen!.min! - 1]!;
    const taken = run.entries('snapshotTaken').filter(({ address, id }) => address === 'server-1' && id < awaited.id);
    expect(awaited.data.lastIndex).toBe(taken.at(-1)!.data.lastIndex);
  });

  test('transfer: handing over is about five times as quick as a crash', () => {
    const run = runOf('transfer').runUntil(1_600);
    const ratio = run.metric('leaderlessLastMs')! / run.metric('transferGapMs')!;
    expect(ratio).toBeGreaterThan(4);
    expect(ratio).toBeLessThan(6.5);
  });

  test('three-continents: the client in Europe waits three to four times as long', () => {
    const run = runOf('three-continents').runUntil(8_000);
    const invoked = new Map(run.entries('operationInvoked').map((entry) => [entry.data.number, entry.atMicros]));
    const waits = run
      .entries('operationReturned')
      .map(({ data, atMicros }) => ({ atMicros, waited: atMicros - invoked.get(data.number)! }));
    const before = waits.filter(({ atMicros }) => atMicros < 5_500_000).at(-1)!.waited;
    const after = waits.at(-1)!.waited;
    expect(after / before).toBeGreaterThan(3);
    expect(after / before).toBeLessThan(4);
  });

  test('too-tight: nothing is committed while the timeouts are short', () => {
    const run = runOf('too-tight');
    const before = run.runUntil(1_090).metric('commits');
    expect(before).toBe(0);
    expect(run.runUntil(1_600).metric('commits')).toBeGreaterThan(0);
  });
});
