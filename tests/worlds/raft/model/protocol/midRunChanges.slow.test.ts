import { describe, expect, it } from 'vitest';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import type { Scenario, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { staleReadLease } from '#worlds/raft/library/staleRead.ts';
import { world as replicatedQueue } from '#worlds/raft/world.ts';

/* Changes that a user makes while the cluster is in the middle of an operation: sizes, clocks, clients. */

function getViolations(parameters: Scenario['parameters'], script: readonly ScenarioEntry[], untilMs: number) {
  const all = { ...getDefaultParameters(replicatedQueue), ...parameters };
  const base = { format: 1, world: replicatedQueue.id, title: '', seed: 3, speed: 1 } as const;
  const { promises, measures } = runScenario({ ...base, untilMs, parameters: all, script }, replicatedQueue);
  return { broken: promises.filter(({ kept }) => kept === false), measures };
}

describe('a snapshot in transit', () => {
  const SLOW_CLUSTER = {
    ...{ servers: 3, snapshotEveryEntries: 25, linkMs: 40, clients: 3, workload: 'jobs', workers: 2 },
    ...{ electionTimeoutMinMs: 500, electionTimeoutMaxMs: 1_000, heartbeatIntervalMs: 150 },
  };
  const changes = [5_380, 5_430, 5_470, 5_510, 5_550, 5_600].flatMap((atMs) => [
    [4, 8, atMs] as const,
    [4, 1, atMs] as const,
    [8, 3, atMs] as const,
  ]);

  it.each(changes)('keeps its original chunk count: %i, then %i at %i ms', (before, after, atMs) => {
    const { broken, measures } = getViolations(
      { ...SLOW_CLUSTER, snapshotChunks: before },
      [
        { atMs: 1_500, do: 'crash', target: 'server-3' },
        { atMs: 5_000, do: 'restart', target: 'server-3' },
        { atMs, do: 'set', parameter: 'snapshotChunks', value: after },
      ],
      12_000,
    );
    expect(broken).toEqual([]);
    expect(measures.snapshotsInstalled).toBeGreaterThan(0);
  });
});

describe('clock jumps', () => {
  const all = [1, 2, 3, 4, 5];

  it.each([-30_000, 30_000])(
    'do not delay an election: all clocks by %i ms, just after the leader has crashed',
    (offsetMs) => {
      const script: readonly ScenarioEntry[] = [
        { atMs: 3_000, do: 'crash', target: 'leader' },
        ...all.map((n) => ({ atMs: 3_020, do: 'skew', target: `server-${n}`, offsetMs })),
      ];
      const { broken, measures } = getViolations({ clients: 1, workload: 'writes' }, script, 5_000);
      expect(broken).toEqual([]);
      expect(measures.termsLed).toBe(2);
    },
  );

  it('do not extend a lease: the old leader still refuses to read after its clock is set back', () => {
    const back: ScenarioEntry = { atMs: 1_000, do: 'skew', target: 'server-1', offsetMs: -30_000 };
    const script = [...staleReadLease.script, back].sort((a, b) => a.atMs - b.atMs);
    const { broken } = getViolations(staleReadLease.parameters, script, staleReadLease.untilMs);
    expect(broken).toEqual([]);
  });
});
