import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { layoutTimelineBands } from '#engine/scene/charts/timelineBands.ts';
import { createSimulation } from '#engine/simulation/kernel/simulation.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Command, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { faultPeriodsMetric } from '#engine/simulation/metrics/faultPeriods.ts';
import type { FaultTimeline } from '#engine/simulation/metrics/faultTimeline.ts';
import type { LeadershipTimeline } from '#engine/simulation/metrics/leadershipTimeline.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import { getLeaderStatus } from '#worlds/raft/model/metrics/leaderStatus.ts';
import { termTimeline } from '#worlds/raft/model/metrics/termTimeline.ts';
import type { RaftView } from '#worlds/raft/model/types.ts';
import { world as replicatedQueue } from '#worlds/raft/world.ts';

function recordTimeline(seed: number, script: readonly (readonly [number, Command])[]) {
  const entries: TraceEntry[] = [];
  const simulation = createSimulation({
    world: replicatedQueue.kernel,
    parameters: { ...getDefaultParameters(replicatedQueue), preVote: seed % 2 === 0 },
    seed,
    script: script.map(([at, command]) => ({ atMicros: msToMicros(at), command })),
    folds: [termTimeline, faultPeriodsMetric],
    onEntry: (entry) => entries.push(entry),
  });
  const troublesNow = () => faultPeriodsMetric.bands!(simulation.foldState(faultPeriodsMetric.id) as FaultTimeline);
  return { simulation, entries, troublesNow, tape: () => simulation.foldState(termTimeline.id) as LeadershipTimeline };
}

const actions: readonly (readonly [number, Command])[] = [
  [400, { do: 'crash', target: 'leader' }],
  [700, { do: 'partition', sides: [['server-1', 'server-2'], ['rest']] }],
  [900, { do: 'pause', target: 'leader', forMs: 200 }],
  [1_000, { do: 'heal' }],
  [1_200, { do: 'restart', target: 'server-1' }],
  [1_300, { do: 'crash', target: 'any-server' }],
];

describe('the term timeline', () => {
  it('gives the leader and term at every instant', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 500 }), (seed) => {
        const { simulation, tape } = recordTimeline(seed, actions);
        for (let ms = 0; ms <= 1_600; ms += 25) {
          simulation.runUntil(msToMicros(ms));
          const { leader, term } = getLeaderStatus(simulation.view as RaftView);
          expect(tape().periods.last).toMatchObject({ leader, term });
        }
      }),
      { numRuns: 15 },
    );
  });

  it('has periods that start at increasing times and differ from their predecessors', () => {
    const { simulation, tape } = recordTimeline(11, actions);
    simulation.runUntil(msToMicros(1_600));
    const periods = tape().periods.toArray();
    expect(periods.length).toBeGreaterThan(3);
    for (let i = 1; i < periods.length; i++) {
      expect(periods[i]!.fromMicros).toBeGreaterThan(periods[i - 1]!.fromMicros);
      expect([periods[i]!.leader, periods[i]!.term]).not.toEqual([periods[i - 1]!.leader, periods[i - 1]!.term]);
    }
  });

  it('records each fault’s start and end', () => {
    const { simulation, troublesNow } = recordTimeline(11, actions);
    simulation.runUntil(msToMicros(1_600));
    const split = troublesNow().find(({ kind }) => kind === 'split');
    expect(split).toMatchObject({ fromMicros: 700_000, toMicros: 1_000_000 });
    const down = troublesNow().filter(({ kind }) => kind === 'down');
    expect(down[0]?.fromMicros).toBe(400_000);
  });

  it('ends a pause when the paused leader crashes, and still names the pause as the cause', () => {
    const { simulation, tape, troublesNow } = recordTimeline(11, [
      [20, { do: 'elect', target: 'server-1' }],
      [400, { do: 'pause', target: 'server-1' }],
      [430, { do: 'crash', target: 'server-1' }],
      [440, { do: 'pause', target: 'server-2', forMs: 20 }],
    ]);
    simulation.runUntil(msToMicros(470));
    expect(troublesNow()).toMatchObject([
      { kind: 'paused', fromMicros: 400_000, toMicros: 430_000 },
      { kind: 'down', fromMicros: 430_000, toMicros: undefined },
      { kind: 'paused', fromMicros: 440_000, toMicros: 460_000 },
    ]);
    expect(termTimeline.bands!(tape()).at(-1)).toMatchObject({
      kind: 'nobody',
      fromMicros: 400_000,
      because: 'server-1 is frozen',
    });
    const faults = tape()
      .moments.toArray()
      .filter(({ kind }) => kind === 'fault');
    expect(faults.map(({ atMicros }) => atMicros)).toEqual([400_000, 430_000, 440_000]);
  });

  it('marks each commit once, and every election', () => {
    const { simulation, tape, entries } = recordTimeline(4, []);
    simulation.runUntil(msToMicros(1_000));
    const moments = tape().moments.toArray();
    const elections = new Set(entries.filter(({ kind }) => kind === 'electionStarted').map(({ atMicros }) => atMicros));
    for (const atMicros of elections) expect(moments.map((moment) => moment.atMicros)).toContain(atMicros);
    const highest = Math.max(...entries.filter(({ kind }) => kind === 'committed').map(({ data }) => Number(data.to)));
    const commits = moments.filter(({ kind }) => kind === 'commit');
    expect(commits.length).toBeGreaterThan(3);
    expect(commits.length).toBeLessThanOrEqual(highest);
  });
});

describe('the timeline bands', () => {
  it('cover the run so far, without gaps or overlaps', () => {
    const { simulation, tape, troublesNow } = recordTimeline(11, actions);
    simulation.runUntil(msToMicros(1_400));
    const bands = [...termTimeline.bands!(tape()), ...troublesNow()];
    const { leaders, problems: wrong } = layoutTimelineBands(bands, 1_400_000, 2_000_000);
    expect(leaders[0]?.from).toBe(0);
    expect(leaders.at(-1)?.to).toBe(0.7);
    for (let i = 1; i < leaders.length; i++) expect(leaders[i]!.from).toBe(leaders[i - 1]!.to);
    for (const band of wrong) {
      const others = wrong.filter((one) => one !== band && one.lane === band.lane && one.lane < 2);
      for (const other of others) expect(band.to <= other.from || other.to <= band.from).toBe(true);
    }
  });
});
