import { expect, it } from 'vitest';
import { verdicts } from '#worlds/raft/outcome.ts';
import { askWhy } from '../../../support/askWhy.ts';
import { diagnose, loadCase } from '../../../support/fixes.ts';
import { play } from '../../../support/play.ts';

const SECOND_RETURN = { atMs: 6_000, do: 'restart', target: 'server-3' };

function playLonger(id: string, untilMs: number, ...more: (typeof SECOND_RETURN)[]) {
  const { parameters, script } = loadCase(id);
  return play('replicated-queue', parameters, untilMs, [...script, ...more]);
}

// Microsoft Learn, "Stateful service replica set size configuration". Three members of etcd 3.4 agree.
it.each([
  ['service-fabric-failover', [true, false, false, true]],
  ['service-fabric-failover@second', [true, false, true, true]],
])('in %s, writes commit after each step: %j', (id, expected) => {
  const times = playLonger(id, 8_000, SECOND_RETURN)
    .all('committed')
    .map(({ atMicros }) => atMicros / 1_000);
  const periods = [
    [1_000, 1_800],
    [1_900, 2_300],
    [2_300, 6_000],
    [6_000, 8_000],
  ] as const;
  expect(periods.map(([from, to]) => times.some((ms) => ms > from && ms < to))).toEqual(expected);
});

it('a removed server that returns makes no majority, so no leader is overdue', () => {
  const { promises } = playLonger('service-fabric-failover', 10_000);
  expect(promises.find(({ id }) => id === 'leaderWithin')).toMatchObject({
    kept: null,
    because: expect.stringContaining('No quorum'),
  });
});

it('Why? names the removal, the members and the one that is down', () => {
  const answer = askWhy(loadCase('service-fabric-failover'), { kind: 'noLeader' }, 3_600).join(' ');
  expect(answer).toMatch(/Server 1 was removed.* the members are servers 2 and 3.* Server 3 crashed/);
});

// Microsoft's page lists a target of 3 among the suboptimal settings, also with a minimum of 3.
it('the verdict and the advice recommend a target of 5 and a minimum of 3', () => {
  const recommendation = /TargetReplicaSetSize\D+5\D+MinReplicaSetSize\D+3/;
  expect(verdicts['service-fabric-failover']!.code!.say).toMatch(recommendation);
  expect(diagnose(loadCase('service-fabric-failover'))[0]!.advice).toMatch(recommendation);
});
