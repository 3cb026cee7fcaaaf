import { setImmediate } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { findBug } from '#runs/grader/search/findBug.ts';
import { retestPlan } from '#runs/grader/search/retestPlan.ts';
import type { PlanOutcome } from '#runs/grader/search/tryPlan.ts';
import type { FaultPlan } from '#worlds/common/programs/faultPlan.ts';
import type { FaultSearch } from '#worlds/common/programs/program.ts';

/* The coordination of a search, with plans whose moves are numbers. */

const NOISE = [101, 102, 103, 104, 105, 106];
const search = {
  createPlan: (seed: number, run: number) => ({ seed, settings: {}, moves: [...NOISE, run, 0, ...NOISE] }),
  listSimplerSettings: () => [],
  listSimplerMoves: () => [],
} as unknown as FaultSearch;

const PASSED: PlanOutcome = { kind: 'passed', simulatedMs: 1_000 };
const fail = (plan: FaultPlan, property = 'safety'): PlanOutcome => ({
  kind: 'failed',
  simulatedMs: 1_000,
  failure: { plan, property, sentence: '', atMicros: 0, steps: [] },
});
const has = ({ moves }: FaultPlan, ...wanted: number[]) => wanted.every((move) => moves.includes(move));

/** Runs 12 and 13 fail, and run 12 answers last. */
async function run(plan: FaultPlan): Promise<PlanOutcome> {
  for (let turn = 0; turn < (has(plan, 12) ? 5 : 1); turn++) await setImmediate();
  if (has(plan, 3)) return { kind: 'skipped', simulatedMs: 1_000, reason: { sentence: 'limit', line: 9 } };
  return has(plan, 12, 0) || has(plan, 13) ? fail(plan) : PASSED;
}

describe('findBug', () => {
  test.each([1, 2, 5])('reports the first failing run, shrunk, with %i runners', async (count) => {
    const result = await findBug(search, Array(count).fill(run), { seed: 1, maxRuns: 300 });
    expect(result).toMatchObject({ runs: 12, skippedRuns: 1, simulatedMs: 12_000 });
    expect(result.firstSkipped).toMatchObject({ plan: search.createPlan(1, 3), reason: { line: 9 } });
    expect(result.bug!.plan.moves).toEqual([12, 0]);
  });

  test('ends at its last run, and continues from there', async () => {
    const from = await findBug(search, [run, run], { seed: 1, maxRuns: 11 });
    expect(from.runs).toBe(11);
    expect(from.bug).toBeUndefined();
    const whole = await findBug(search, [run], { seed: 1, maxRuns: 300 });
    expect(await findBug(search, [run], { seed: 1, maxRuns: 300, from })).toEqual(whole);
  });

  test('stops without waiting for a runner, and counts only finished runs', async () => {
    const stop = new AbortController();
    const hangs = (plan: FaultPlan) => {
      if (!has(plan, 5)) return run(plan);
      setTimeout(() => stop.abort());
      return new Promise<never>(() => {});
    };
    expect(await findBug(search, [hangs], { seed: 1, maxRuns: 300, signal: stop.signal })).toMatchObject({ runs: 4 });
  });

  test('keeps the bug if it’s stopped while shrinking', async () => {
    const stop = new AbortController();
    const onProgress = ({ shrinking }: { shrinking?: unknown }) => shrinking && stop.abort();
    const { bug } = await findBug(search, [run], { seed: 1, maxRuns: 300, signal: stop.signal, onProgress });
    expect(bug!.plan).toEqual(search.createPlan(1, 12));
  });

  test('doesn’t shrink to another property', async () => {
    const tryPlan = async (plan: FaultPlan) => fail(plan, has(plan, 0) ? 'safety' : 'progress');
    expect((await findBug(search, [tryPlan], { seed: 1, maxRuns: 1 })).bug!.plan.moves).toEqual([0]);
  });

  test('keeps a move that only the seed’s luck can replace', async () => {
    const tryPlan = async (plan: FaultPlan) =>
      has(plan, 0) && (has(plan, 1) || plan.seed === 1) ? fail(plan) : PASSED;
    expect((await findBug(search, [tryPlan], { seed: 1, maxRuns: 1 })).bug!.plan.moves).toEqual([1, 0]);
  });
});

describe('retestPlan', () => {
  const plan = { seed: 2 ** 32 - 1, settings: {}, moves: [] };

  test('finds a failure that the plan’s own seed misses', async () => {
    const result = await retestPlan(plan, async (other) => (other.seed === 1 ? fail(other) : PASSED));
    expect(result).toMatchObject({ seeds: 3, failure: { plan: { seed: 1 } } });
  });

  test('doesn’t count a skipped seed as passed', async () => {
    const { seeds, skippedSeeds, failure } = await retestPlan({ ...plan, moves: [3] }, run);
    expect([skippedSeeds, failure]).toEqual([seeds, undefined]);
  });
});
