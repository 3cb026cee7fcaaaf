import { describe, expect, test } from 'vitest';
import type { Json } from '#engine/simulation/kernel/types.ts';
import { type LeadershipLanes, leadershipLanes } from '#worlds/leader-election/model/metrics/leadershipBands.ts';
import { ElectionRun } from '../../../support/electionRun.ts';

/*
 * Runs with random faults. Checks the invariants, metrics and lanes against the raw trace: when coordinators reported
 * that they started and stopped leading, and when they crashed or were paused.
 */

const UNTIL_MS = 40_000;
const SEEDS = [1, 2, 3, 4, 5, 6];
const UNREST = { faultIntervalMs: 2_000, faultsUntilMs: 30_000 };

const SETTINGS: readonly [string, { readonly [name: string]: Json }][] = [
  ['lease', {}],
  ['lease whose holder does not stop', { leaderStopsAtDeadline: false }],
  ['session', { strategy: 'session' }],
  ['bully', { strategy: 'bully' }],
  ['heartbeat', { strategy: 'heartbeat', storageChecksTokens: false }],
];

/** The total time with no acting leader and with several, in microseconds. */
function measureFromTrace(run: ElectionRun): { readonly none: number; readonly several: number } {
  const leading = new Set<string>();
  const paused = new Set<string>();
  let none = 0;
  let several = 0;
  let sinceMicros = 0;
  const pass = (toMicros: number) => {
    const acting = [...leading].filter((one) => !paused.has(one)).length;
    if (acting === 0) none += toMicros - sinceMicros;
    if (acting > 1) several += toMicros - sinceMicros;
    sinceMicros = toMicros;
  };
  const kinds = ['leadershipBegan', 'leadershipEnded', 'crashed', 'paused', 'resumed'];
  const told = kinds.flatMap((kind) => run.entries(kind)).sort((a, b) => a.id - b.id);
  for (const { kind, address, atMicros } of told) {
    if (!address.startsWith('coordinator-')) continue;
    pass(atMicros);
    if (kind === 'leadershipBegan') leading.add(address);
    if (kind === 'leadershipEnded' || kind === 'crashed') leading.delete(address);
    if (kind === 'paused') paused.add(address);
    if (kind === 'resumed' || kind === 'crashed') paused.delete(address);
  }
  pass(UNTIL_MS * 1_000);
  return { none, several };
}

describe.each(SETTINGS)('%s, with random faults', (_, parameters) => {
  const runs = SEEDS.map((seed) => new ElectionRun({ ...UNREST, ...parameters }, [], seed).runUntil(UNTIL_MS));

  test('the time with no leader and with several matches the trace', () => {
    for (const run of runs) {
      const { none, several } = measureFromTrace(run);
      expect(run.metric('leaderlessMs')! * 1_000).toBeCloseTo(none, 3);
      expect(run.metric('splitBrainMs')! * 1_000).toBeCloseTo(several, 3);
      const { overlaps } = run.simulation.foldState(leadershipLanes.id) as LeadershipLanes;
      const total = overlaps.reduce((sum, one) => sum + (one.toMicros ?? UNTIL_MS * 1_000) - one.fromMicros, 0);
      expect(total).toBeCloseTo(several, 3);
    }
  });

  test('an overlap implies a violation, and a violation shows in the metrics or in a write', () => {
    for (const run of runs) {
      const verdict = run.verdict('atMostOneLeader');
      if (run.metric('splitBrainMs')! > 0) expect(verdict.kind).toBe('broken');
      if (verdict.kind !== 'broken' || run.metric('splitBrainMs')! > 0) continue;
      const isWrite = (one: { readonly data: { readonly [field: string]: unknown } }) =>
        (one.data.message as { kind: string }).kind === 'write';
      const writes = run.entries('messageSent').filter((one) => one.atMicros === verdict.atMicros && isWrite(one));
      expect(writes.length).toBeGreaterThan(0);
    }
  });

  test('the stale-write invariant agrees with the stale-write count', () => {
    for (const run of runs) {
      const isBroken = run.metric('staleWritesAccepted')! > 0;
      expect(run.verdict('noStaleWriteAccepted').kind).toBe(isBroken ? 'broken' : 'kept');
    }
  });

  test('no job is lost as long as the disks survive', () => {
    for (const run of runs) expect(run.verdict('noJobLost').kind).toBe('kept');
  });
});

test('the faults do produce split brain, leaderless periods and accepted stale writes', () => {
  const [, parameters] = SETTINGS.find(([name]) => name === 'heartbeat')!;
  const runs = SEEDS.map((seed) => new ElectionRun({ ...UNREST, ...parameters }, [], seed).runUntil(UNTIL_MS));
  for (const id of ['splitBrainMs', 'leaderlessMs', 'staleWritesAccepted']) {
    expect(runs.some((run) => run.metric(id)! > 0)).toBe(true);
  }
});
