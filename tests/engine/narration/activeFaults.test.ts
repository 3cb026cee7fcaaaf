import { describe, expect, it } from 'vitest';
import {
  findBlockingFault,
  findDropFault,
  findNetworkFault,
  findProcessFault,
  getEntryIdAt,
} from '#engine/narration/activeFaults.ts';
import { RunHistory } from '#engine/narration/runHistory.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { recordRun } from '#runs/analysis/record.ts';
import { world } from '#worlds/streams/world.ts';

const [A, B, BROKER, COORDINATOR] = ['consumer-1', 'consumer-2', 'broker', 'coordinator'];

function record(script: Scenario['script']): RunHistory {
  const parameters = getDefaultParameters(world);
  const scenario: Scenario = {
    format: 1,
    title: 'Faults',
    speed: 1,
    world: world.id,
    seed: 1,
    untilMs: 12_000,
    script,
    parameters,
  };
  return new RunHistory(recordRun(scenario, world));
}

/** The scripts give each fault a time of its own, which identifies it. */
const getMs = (entry: TraceEntry | undefined) => entry && entry.atMicros / 1_000;
const idAt = (run: RunHistory, ms: number) => getEntryIdAt(run, msToMicros(ms));

describe('the fault of a process', () => {
  it.each([
    { fault: 'crash', ending: 'restart' },
    { fault: 'pause', ending: 'resume' },
  ])('lasts from its $fault to its own $ending, not to that of another process', ({ fault, ending }) => {
    const run = record([
      { atMs: 1_000, do: fault, target: A },
      { atMs: 2_000, do: fault, target: B },
      { atMs: 3_000, do: ending, target: B },
      { atMs: 4_000, do: ending, target: A },
    ]);
    const faultAt = (ms: number) => getMs(findProcessFault(A, run, idAt(run, ms)));
    expect(faultAt(500)).toBeUndefined();
    expect(faultAt(2_500)).toBe(1_000);
    expect(faultAt(3_500)).toBe(1_000);
    expect(faultAt(4_500)).toBeUndefined();
  });

  it('is the crash if it crashed while paused', () => {
    const run = record([
      { atMs: 1_000, do: 'pause', target: A },
      { atMs: 2_000, do: 'crash', target: A },
    ]);
    expect(findProcessFault(A, run)?.kind).toBe('crashed');
  });
});

describe('a network fault', () => {
  it('blocks one direction if it is a one-way link failure, which still separates both ends', () => {
    const run = record([{ atMs: 1_000, do: 'cut', from: A, to: BROKER, bothWays: false }]);
    expect(getMs(findBlockingFault(A, BROKER, run))).toBe(1_000);
    expect(findBlockingFault(BROKER, A, run)).toBeUndefined();
    expect(findBlockingFault(B, BROKER, run)).toBeUndefined();
    expect(getMs(findNetworkFault(BROKER, A, run))).toBe(1_000);
  });

  it('blocks both directions if the link is cut both ways', () => {
    const run = record([{ atMs: 1_000, do: 'cut', from: A, to: BROKER, bothWays: true }]);
    expect(getMs(findBlockingFault(A, BROKER, run))).toBe(1_000);
    expect(getMs(findBlockingFault(BROKER, A, run))).toBe(1_000);
  });

  it('blocks only processes on different sides of a partition', () => {
    const run = record([{ atMs: 1_000, do: 'partition', sides: [[A], [B, BROKER]] }]);
    expect(getMs(findBlockingFault(BROKER, A, run))).toBe(1_000);
    expect(findBlockingFault(BROKER, B, run)).toBeUndefined();
    expect(findBlockingFault(A, COORDINATOR, run)).toBeUndefined();
  });

  it.each([
    {
      name: 'link failure',
      begin: (from: string) => ({ do: 'cut', from, to: BROKER }),
      end: (from: string) => ({ do: 'mend', from, to: BROKER }),
    },
    {
      name: 'partition',
      begin: (id: string) => ({ do: 'partition', id, sides: [[id], [BROKER]] }),
      end: (id: string) => ({ do: 'heal', id }),
    },
  ])('lasts until it is repaired itself, not until another $name is', ({ begin, end }) => {
    const run = record([
      { atMs: 1_000, ...begin(A) },
      { atMs: 2_000, ...begin(B) },
      { atMs: 3_000, ...end(B) },
      { atMs: 4_000, ...end(A) },
    ]);
    const faultAt = (ms: number) => getMs(findBlockingFault(A, BROKER, run, idAt(run, ms)));
    expect(faultAt(500)).toBeUndefined();
    expect(faultAt(3_500)).toBe(1_000);
    expect(faultAt(4_500)).toBeUndefined();
  });
});

describe('a dropped message', () => {
  /** The times of the faults that are blamed for the messages to `to` that were dropped in a period. */
  const getBlamedMs = (run: RunHistory, { to, fromMs, toMs }: { to: string; fromMs: number; toMs: number }) => {
    const drops = run.all(
      'messageDropped',
      (drop) => drop.address === to && getMs(drop)! > fromMs && getMs(drop)! < toMs,
    );
    return [...new Set(drops.map((drop) => getMs(findDropFault(drop, run))))];
  };

  it('is blamed on the crash that kept its recipient down, not on another process’s or a later one', () => {
    const run = record([
      { atMs: 1_000, do: 'crash', target: BROKER },
      { atMs: 2_000, do: 'crash', target: B },
      { atMs: 5_000, do: 'restart', target: BROKER },
      { atMs: 7_000, do: 'crash', target: BROKER },
    ]);
    expect(getBlamedMs(run, { to: BROKER, fromMs: 2_000, toMs: 5_000 })).toEqual([1_000]);
    expect(getBlamedMs(run, { to: BROKER, fromMs: 7_000, toMs: 12_000 })).toEqual([7_000]);
  });

  it('is blamed on the failure of its own link, not on another link’s or a later one', () => {
    const run = record([
      { atMs: 1_000, do: 'cut', from: A, to: BROKER, bothWays: false },
      { atMs: 2_000, do: 'cut', from: B, to: COORDINATOR, bothWays: false },
      { atMs: 5_000, do: 'mend', from: A, to: BROKER, bothWays: false },
      { atMs: 7_000, do: 'cut', from: A, to: BROKER, bothWays: false },
    ]);
    expect(getBlamedMs(run, { to: BROKER, fromMs: 2_000, toMs: 5_000 })).toEqual([1_000]);
  });
});
