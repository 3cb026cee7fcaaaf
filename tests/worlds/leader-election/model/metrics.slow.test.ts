import { describe, expect, it } from 'vitest';
import { microsToMs } from '#engine/simulation/kernel/index.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { leaderElectionMetric } from '#worlds/leader-election/model/metrics/index.ts';
import type { LeaderElectionTotals } from '#worlds/leader-election/model/metrics/totals.ts';
import { ElectionRun } from '../../../support/electionRun.ts';

const ms = ({ atMicros }: TraceEntry) => microsToMs(atMicros);
const crash: readonly ScenarioEntry[] = [{ atMs: 3_000, do: 'crash', target: 'leader' }];

const cutOff: readonly ScenarioEntry[] = [
  {
    atMs: 3_000,
    do: 'partition',
    id: 'split',
    sides: [['coordinator-1'], ['coordinator-2', 'coordinator-3', 'lock-service']],
  },
  { atMs: 15_000, do: 'heal', id: 'split' },
];

const noStop = { leaderStopsAtDeadline: false, storageChecksTokens: false };

describe('when the leader crashes', () => {
  const run = new ElectionRun({}, crash).runUntil(5_000);
  const leaderlessAt5 = [run.metric('leaderlessNowMs'), run.metric('leadersNow'), run.metric('leader')];
  run.runUntil(30_000);
  const [first, second] = run.entries('leadershipBegan').map(ms);

  it('measures leaderless time from the crash, separately from the time before the first leader', () => {
    expect(leaderlessAt5).toEqual([2_000, 0, 0]);
    expect(run.metric('leaderlessNowMs')).toBe(0);
    expect(run.metric('leaderlessLastMs')).toBeCloseTo(second! - 3_000, 6);
    expect(run.metric('leaderlessLongestMs')).toBeCloseTo(second! - 3_000, 6);
    expect(run.metric('leaderlessMs')).toBeCloseTo(first! + second! - 3_000, 6);
  });

  it('reports the detection time, the new leader and its token', () => {
    const noticed = run.entries('leaderSuspected').map(ms);
    expect(noticed).toHaveLength(2);
    expect(run.metric('timeToDetectLastMs')).toBeCloseTo(noticed[0]! - 3_000, 6);
    expect(run.metric('timeToDetectMs')).toBeCloseTo(noticed[0]! - 3_000, 6);
    expect(run.metric('falseSuspicions')).toBe(0);
    expect(run.metric('failovers')).toBe(1);
    expect(run.metric('token')).toBe(34);
    expect(`coordinator-${run.metric('leader')}`).toBe(run.entries('leadershipBegan')[1]!.address);
  });

  it('counts each job that was not assigned within two rounds as late, once', () => {
    const assigned = new Map(run.entries('writeAccepted').map((one) => [one.data.jobId, ms(one)]));
    // Two links of 200 ms, two rounds of 1 s, 500 ms to prepare, 5 ms for storage's disk.
    const late = run.entries('jobAdded').filter((one) => (assigned.get(one.data.jobId) ?? 30_000) - ms(one) > 2_905);
    expect(late.length).toBeGreaterThan(2);
    expect(run.metric('jobsLate')).toBe(late.length);
  });

  it('counts a job as late as soon as it passes the threshold', () => {
    const early = new ElectionRun({}, crash).runUntil(2_900);
    const waiting = early.entries('jobAdded').at(-1)!;
    const lateMs = ms(waiting) + 2_905;
    expect(early.runUntil(lateMs).metric('jobsLate')).toBe(0);
    expect(early.runUntil(lateMs + 0.001).metric('jobsLate')).toBe(1);
  });

  it('does not count a clean shutdown as a failure to detect', () => {
    const stopped = new ElectionRun({}, [{ atMs: 3_000, do: 'stop', target: 'leader' }]).runUntil(30_000);
    expect(stopped.metric('failovers')).toBe(1);
    expect(stopped.metric('timeToDetectMs')).toBeUndefined();
    expect(stopped.metric('leaderlessLastMs')).toBeLessThan(2_000);
  });

  it('ignores a leader that recovers before it is suspected', () => {
    const script = [
      { atMs: 3_000, do: 'pause', target: 'coordinator-1' },
      { atMs: 4_000, do: 'resume', target: 'coordinator-1' },
      { atMs: 9_000, do: 'crash', target: 'coordinator-1' },
    ];
    const again = new ElectionRun({}, script).runUntil(30_000);
    expect(again.metric('timeToDetectLastMs')).toBeCloseTo(ms(again.entries('leaderSuspected')[0]!) - 9_000, 6);
  });
});

describe('with two leaders', () => {
  const run = new ElectionRun(noStop, cutOff).runUntil(10_000);
  const second = ms(run.entries('leadershipBegan')[1]!);
  const at10 = [run.metric('splitBrainNowMs')!, run.metric('leadersNow')!, run.metric('splitBrains')!];
  run.runUntil(30_000);
  const ended = ms(run.entries('leadershipEnded')[0]!);

  it('measures the duration and number of overlaps', () => {
    expect(at10[0]).toBeCloseTo(10_000 - second, 6);
    expect(at10.slice(1)).toEqual([2, 1]);
    expect(run.metric('splitBrainMs')).toBeCloseTo(ended - second, 6);
    expect(run.metric('splitBrainNowMs')).toBe(0);
    expect(run.metric('splitBrains')).toBe(1);
    expect(run.metric('leaderlessLastMs')).toBeUndefined();
  });

  it('counts no overlap if a paused leader resumes, writes and steps down in one instant', () => {
    const script = [
      { atMs: 3_250, do: 'pause', target: 'leader' },
      { atMs: 11_250, do: 'resume', target: 'coordinator-1' },
    ];
    const zombie = new ElectionRun({}, script).runUntil(20_000);
    expect(zombie.verdict('atMostOneLeader').kind).toBe('broken');
    expect(zombie.metric('splitBrains')).toBe(0);
    expect(zombie.metric('splitBrainLastMs')).toBeUndefined();
    expect(zombie.metric('splitBrainMs')).toBe(0);
  });

  it('counts false suspicions of an acting leader', () => {
    expect(run.metric('falseSuspicions')).toBe(run.entries('leaderSuspected').length);
    expect(run.metric('timeToDetectMs')).toBeUndefined();
  });

  it('counts jobs that were assigned or done twice', () => {
    const ids = run.entries('writeAccepted').map(({ data }) => data.jobId);
    expect(run.metric('jobsAssignedTwice')).toBe(ids.length - new Set(ids).size);
    expect(run.metric('jobsAssignedTwice')).toBeGreaterThan(3);
    const effects = run.entries('effectApplied').map(({ data }) => data.itemId);
    expect(run.metric('completions')).toBe(new Set(effects).size);
    expect(run.metric('jobsDoneTwice')).toBe(effects.length - new Set(effects).size);
  });

  it('counts stale writes: attempted, accepted, refused', () => {
    const tokens = run.entries('writeAccepted').map(({ data }) => data.token as number);
    const stale = tokens.filter((token, k) => tokens.slice(0, k).some((earlier) => earlier > token)).length;
    expect(stale).toBeGreaterThan(0);
    const figures = (one: ElectionRun) =>
      ['Attempted', 'Accepted', 'Refused'].map((what) => one.metric(`staleWrites${what}`));
    expect(figures(run)).toEqual([stale, stale, 0]);
    const fenced = new ElectionRun({ ...noStop, storageChecksTokens: true }, cutOff).runUntil(30_000);
    const refused = fenced.entries('writeRefused').length;
    expect(refused).toBeGreaterThan(0);
    expect(figures(fenced)).toEqual([refused, 0, refused]);
  });
});

describe('a queue of candidates', () => {
  const nine = { strategy: 'session', coordinators: 9 };
  const herd = new ElectionRun({ ...nine, watchesPredecessorOnly: false }, crash).runUntil(20_000);
  const recipe = new ElectionRun(nine, crash).runUntil(20_000);

  it('counts the watches that a crash fires', () => {
    expect(recipe.metric('watchesFired')).toBe(1);
    expect(herd.metric('watchesFired')).toBe(8);
  });

  it('counts three extra messages for each needless wake-up', () => {
    expect(herd.metric('electionMessages')! - recipe.metric('electionMessages')!).toBe(7 * 3);
  });

  it('counts the lock service’s expiry as detection', () => {
    const expired = ms(recipe.entries('leaseExpired')[0]!);
    expect(recipe.metric('timeToDetectMs')).toBeCloseTo(expired - 3_000, 6);
  });
});

describe('messages', () => {
  it('are each counted under one purpose', () => {
    for (const strategy of ['lease', 'session', 'lockDelay', 'bully', 'heartbeat', 'static']) {
      const run = new ElectionRun({ strategy }, crash).runUntil(20_000);
      const isWork = ({ address, data }: TraceEntry) =>
        ![address, String(data.to)].every((one) => one.startsWith('coordinator-') || one === 'lock-service');
      const sent = run.entries('messageSent');
      const work = sent.filter(isWork).length;
      expect(run.metric('workMessages'), strategy).toBe(work);
      expect(run.metric('electionMessages')! + run.metric('upkeepMessages')!, strategy).toBe(sent.length - work);
    }
  });
});

describe('rates and charts', () => {
  const run = new ElectionRun({ strategy: 'bully', detector: 'phiAccrual' }, []).runUntil(25_000);

  it('use a sliding window of ten seconds', () => {
    const lately = run.entries('effectApplied').filter(({ atMicros }) => atMicros > 15_000_000).length;
    expect(run.metric('completionsPerSecond')).toBeCloseTo(lately / 10, 6);
    const sent = run.entries('messageSent').filter(({ atMicros }) => atMicros >= 15_000_000).length;
    const purposes = ['election', 'upkeep', 'work'].map((purpose) => run.metric(`${purpose}MessagesPerSecond`)!);
    expect(purposes.reduce((sum, one) => sum + one, 0)).toBeCloseTo(sent / 10, 6);
  });

  it('have a sample every 100 ms, and φ for each observer', () => {
    const totals = run.simulation.foldState(leaderElectionMetric.id) as LeaderElectionTotals;
    const lines = leaderElectionMetric.series!(totals);
    const ids = lines.map(({ id }) => id).filter((id) => id.startsWith('phi:'));
    // The highest number leads, and monitors nobody.
    expect(ids).toEqual(['phi:coordinator-1', 'phi:coordinator-2']);
    for (const { values } of lines) expect(values.length).toBeGreaterThanOrEqual(249);
    const completed = lines.find(({ id }) => id === 'completionsPerSecond')!;
    const inSecond = run.entries('effectApplied').filter(({ atMicros }) => atMicros > 19e6 && atMicros < 20e6).length;
    expect(completed.values[199]).toBe(inSecond);
  });
});
