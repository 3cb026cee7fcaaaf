import { describe, expect, it } from 'vitest';
import { faultPeriodsMetric } from '#engine/simulation/metrics/faultPeriods.ts';
import type { FaultTimeline } from '#engine/simulation/metrics/faultTimeline.ts';
import type { LeadershipTimeline } from '#engine/simulation/metrics/leadershipTimeline.ts';
import { leaderElectionMetric } from '#worlds/leader-election/model/metrics/index.ts';
import {
  type LeadershipLanes,
  leadershipLanes,
  MAX_SPANS,
} from '#worlds/leader-election/model/metrics/leadershipBands.ts';
import type { LeaderElectionTotals } from '#worlds/leader-election/model/metrics/totals.ts';
import { ElectionRun } from '../../../support/electionRun.ts';

const lanesOf = (run: ElectionRun) => run.simulation.foldState(leadershipLanes.id) as LeadershipLanes;
const tapeOf = (run: ElectionRun) => run.simulation.foldState('termTape') as LeadershipTimeline;
const at = (run: ElectionRun, kind: string, nth: number) => run.entries(kind)[nth]!.atMicros;

describe('the leadership lanes', () => {
  const zombie = new ElectionRun({ storageChecksTokens: false }, [
    { atMs: 3_250, do: 'pause', target: 'leader' },
    { atMs: 11_250, do: 'resume', target: 'coordinator-1' },
    { atMs: 16_000, do: 'crash', target: 'leader' },
  ]).runUntil(15_000);
  const second = zombie.entries('leadershipBegan')[1]!;

  it('record each leadership span, its pauses, and why it ended', () => {
    const [old, present] = lanesOf(zombie).beliefs;
    expect(old).toMatchObject({
      who: 'coordinator-1',
      token: 33,
      fromMicros: at(zombie, 'leadershipBegan', 0),
      toMicros: 11_250_000,
      because: 'deadline',
      pauses: [{ fromMicros: 3_250_000, toMicros: 11_250_000 }],
    });
    expect(present).toMatchObject({ who: second.address, token: 34, fromMicros: second.atMicros, toMicros: undefined });
    expect(lanesOf(zombie).overlaps).toEqual([]);
  });

  it('end a span at a crash', () => {
    zombie.runUntil(16_500);
    expect(lanesOf(zombie).beliefs[1]).toMatchObject({ toMicros: 16_000_000, because: 'crashed' });
  });

  it('show an ongoing overlap with all its participants', () => {
    const cut = ['coordinator-2', 'coordinator-3'].map((to) => ({
      ...{ atMs: 4_000, do: 'cut', from: 'coordinator-1', to, bothWays: true },
    }));
    const run = new ElectionRun({ strategy: 'heartbeat' }, cut).runUntil(6_000);
    const second = at(run, 'leadershipBegan', 1);
    const who = run.entries('leadershipBegan').map(({ address }) => address);
    expect(lanesOf(run).overlaps).toEqual([{ fromMicros: second, toMicros: undefined, who }]);
  });

  it('keep a bounded number of spans', () => {
    const script = Array.from({ length: 100 }, (_, k) => [
      { atMs: 5_000 * (k + 1), do: 'crash', target: 'coordinator-1' },
      { atMs: 5_000 * (k + 1) + 1_000, do: 'restart', target: 'coordinator-1' },
    ]).flat();
    const run = new ElectionRun({ strategy: 'static' }, script).runUntil(505_000);
    const { beliefs } = lanesOf(run);
    expect(beliefs).toHaveLength(MAX_SPANS);
    expect(beliefs.at(-1)).toMatchObject({ fromMicros: 501_000_000, toMicros: undefined });
  });
});

describe('the leadership bands', () => {
  const bandsOf = (run: ElectionRun) => leadershipLanes.bands!(lanesOf(run));

  it('say why each leader stopped', () => {
    const run = new ElectionRun({}, [{ atMs: 5_000, do: 'crash', target: 'leader' }]).runUntil(15_000);
    const [first, gap, second] = bandsOf(run);
    expect(first).toMatchObject({
      toMicros: 5_000_000,
      words: expect.stringMatching(/^coordinator-1 .* 33$/),
      because: 'then it crashed',
    });
    expect(gap).toMatchObject({ kind: 'nobody', fromMicros: 5_000_000, because: 'coordinator-1 crashed' });
    expect(second).toMatchObject({ kind: 'leader', fromMicros: gap!.toMicros, toMicros: undefined });
  });

  it('show no leader while the only one is paused, and name it as the cause', () => {
    const run = new ElectionRun({}, [
      { atMs: 5_000, do: 'pause', target: 'leader' },
      { atMs: 13_000, do: 'crash', target: 'leader' },
      { atMs: 13_300, do: 'resume', target: 'coordinator-1' },
    ]).runUntil(14_000);
    const gaps = bandsOf(run).filter(({ kind }) => kind === 'nobody');
    const { address } = run.entries('leadershipBegan')[1]!;
    expect(gaps).toMatchObject([
      { fromMicros: 5_000_000, because: 'coordinator-1 was frozen' },
      { fromMicros: 13_000_000, toMicros: undefined, because: `${address} crashed` },
    ]);
  });

  it('show each leader’s token, also after it changes', () => {
    const run = new ElectionRun({ strategy: 'bully' }, [
      { atMs: 4_000, do: 'pause', target: 'leader' },
      { atMs: 12_000, do: 'resume', target: 'coordinator-3' },
    ]).runUntil(20_000);
    const own = bandsOf(run).filter(({ kind, words }) => kind === 'leader' && words.startsWith('coordinator-3'));
    expect(own.map(({ term }) => term)).toEqual([33, 35]);
  });

  it('name all simultaneous leaders', () => {
    const cut = ['coordinator-2', 'coordinator-3'].map((to) => ({
      ...{ atMs: 4_000, do: 'cut', from: 'coordinator-1', to, bothWays: true },
    }));
    const run = new ElectionRun({ strategy: 'heartbeat' }, cut).runUntil(6_000);
    const two = bandsOf(run).filter(({ kind }) => kind === 'two');
    expect(two.map(({ words }) => words)).toEqual([expect.stringMatching(/^coordinator-1.* and coordinator-\d/)]);
  });
});

describe('the chart of φ', () => {
  const parameters = { strategy: 'bully', detector: 'phiAccrual', heartbeatIntervalMs: 1_000 };
  const phiOf = (run: ElectionRun, who: string) => {
    const totals = run.simulation.foldState(leaderElectionMetric.id) as LeaderElectionTotals;
    return leaderElectionMetric.series!(totals).find(({ id }) => id === `phi:${who}`);
  };

  it('rises after the last heartbeat, and crosses the threshold when the observer suspects the leader', () => {
    const crash = { atMs: 10_000, do: 'crash', target: 'leader' };
    const run = new ElectionRun(parameters, [crash]).runUntil(20_000);
    const suspected = run.entries('leaderSuspected').find(({ address }) => address === 'coordinator-2')!;
    const { values, stepMicros } = phiOf(run, 'coordinator-2')!;
    const before = values.slice(0, Math.floor(suspected.atMicros / stepMicros) - 1);
    const rising = before.slice(-5).map((phi) => phi!);
    expect(rising).toEqual([...rising].sort((a, b) => a - b));
    expect(Math.max(...before.map((phi) => phi ?? 0))).toBeLessThan(8);
    // The observer then campaigns, and stops monitoring once it leads.
    expect(values.at(-1)).toBeUndefined();
  });

  it('is absent with a lock service', () => {
    expect(phiOf(new ElectionRun({}, []).runUntil(5_000), 'coordinator-2')).toBeUndefined();
  });
});

describe('the timeline of an election', () => {
  it('shows each fault from start to end', () => {
    const run = new ElectionRun({}, [
      { atMs: 2_000, do: 'pause', target: 'coordinator-1' },
      { atMs: 3_000, do: 'cut', from: 'coordinator-2', to: 'lock-service' },
      { atMs: 9_000, do: 'resume', target: 'coordinator-1' },
    ]).runUntil(10_000);
    expect(faultPeriodsMetric.bands!(run.simulation.foldState(faultPeriodsMetric.id) as FaultTimeline)).toMatchObject([
      { words: 'coordinator-1 is frozen', fromMicros: 2_000_000, toMicros: 9_000_000 },
      { words: 'the link between coordinator-2 and lock-service is cut', fromMicros: 3_000_000, toMicros: undefined },
    ]);
  });

  it('has a marker for each leader change and refusal, in order, once per instant', () => {
    const run = new ElectionRun({ prepareMs: 700 }, [
      { atMs: 3_600, do: 'pause', target: 'leader' },
      { atMs: 11_600, do: 'resume', target: 'coordinator-1' },
    ]).runUntil(14_000);
    const moments = tapeOf(run)
      .moments.toArray()
      .map(({ atMicros }) => atMicros);
    for (const kind of ['leadershipBegan', 'leadershipEnded', 'writeRefused', 'paused']) {
      expect(run.entries(kind).length, kind).toBeGreaterThan(0);
      for (const { atMicros } of run.entries(kind)) expect(moments, kind).toContain(atMicros);
    }
    expect(moments).toEqual([...new Set(moments)].sort((a, b) => a - b));
  });
});
