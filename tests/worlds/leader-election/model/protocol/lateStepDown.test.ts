import { describe, expect, test } from 'vitest';
import { ElectionRun } from '../../../../support/electionRun.ts';

const PARTITION = { atMs: 10_000, do: 'partition', sides: [['coordinator-1'], ['rest']] };
const switchOnAt = (atMs: number) => ({ atMs, do: 'set', parameter: 'leaderStopsAtDeadline', value: true });
const getEnds = (run: ElectionRun) =>
  run.entries('leadershipEnded').map(({ address, atMicros, data }) => [address, atMicros / 1_000, data.because]);

describe.each(['lease', 'session', 'lockDelay'])('switching on the deadline with the strategy %s', (strategy) => {
  const parameters = { strategy, leaderStopsAtDeadline: false };

  test('ends a split brain that has begun', () => {
    const run = new ElectionRun(parameters, [PARTITION, switchOnAt(60_000)]).runUntil(59_999);
    expect(run.metric('leadersNow')).toBe(2);
    expect(getEnds(run.runUntil(70_000))).toEqual([['coordinator-1', 60_000, 'deadline']]);
    expect(run.metric('leadersNow')).toBe(1);
  });

  test('leaves a leader alone until its deadline', () => {
    const fromStart = new ElectionRun({ strategy }, [PARTITION]).runUntil(60_000);
    const late = new ElectionRun(parameters, [PARTITION, switchOnAt(10_001)]).runUntil(60_000);
    expect(getEnds(late)).toHaveLength(1);
    expect(getEnds(late)).toEqual(getEnds(fromStart));
  });
});

test.each(['static', 'heartbeat', 'bully'])('the strategy %s has no deadline to switch on', (strategy) => {
  const run = new ElectionRun({ strategy, leaderStopsAtDeadline: false }, [switchOnAt(10_000)]).runUntil(9_999);
  const before = getEnds(run);
  expect(getEnds(run.runUntil(20_000))).toEqual(before);
});
