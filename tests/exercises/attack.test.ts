import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runWish } from '../../src/exercises/codeRuns.ts';
import type { CodeNews } from '../../src/exercises/news.ts';
import { loadEngine } from '../../src/exercises/sandbox/sandbox.ts';
import { recordRun } from '../../src/lab/record.ts';
import { checksOf, type Exercise } from '../../src/worlds/exercise.ts';
import { afterFailure } from '../../src/worlds/work-queue/exercises/afterFailure/index.ts';
import { onResult } from '../../src/worlds/work-queue/exercises/onResult/index.ts';
import { world as workQueue } from '../../src/worlds/work-queue/index.ts';

const engine = await loadEngine(readFileSync('node_modules/quickjs-wasi/quickjs.wasm'));

/** How the rule stands at the end, and what is wrong with it. */
async function attacked({ id }: Exercise, code: string, runs: number) {
  const news: CodeNews[] = [];
  for await (const one of runWish({ do: 'attack', exercise: id, code, runs }, engine)) news.push(one);
  const last = news.findLast((one) => one.kind === 'attacked')!;
  const broken = news.flatMap((one) => (one.kind === 'attacked' ? one.attacked.broken : []));
  return { ...last.attacked, broken, mistake: news.find((one) => one.kind === 'mistake')?.mistake };
}

test('a good rule holds in every run', async () => {
  const { checks, ...all } = await attacked(onResult, onResult.solution.code, 5);
  expect(all).toEqual({ runs: 5, held: 5, broken: [], mistake: undefined });
  expect(checks).toEqual(checksOf(onResult).map(({ id, title }) => ({ id, title, held: 5 })));
});

test.each([afterFailure, onResult])(
  '$id: the run that breaks a rule has only the faults that it takes',
  async (exercise) => {
    const { randomFaults, starter }: Exercise = exercise;
    const { runs, held: heldInAll, checks, broken } = await attacked(exercise, starter.code, 2);
    expect(new Set(broken.map(([run]) => run)).size).toBe(runs - heldInAll);
    const { held, first } = checks.find(({ id }) => id === randomFaults.check.id)!;
    expect(held).toBeLessThan(runs);
    const { scenario, fault } = first!;
    // It plays without the code.
    expect(randomFaults.check.judge(recordRun(scenario, workQueue))).toEqual(fault);
    expect(scenario.code).toBe(starter.code);
    // One fault, and what takes it back.
    expect(scenario.script.length).toBeLessThanOrEqual(2);
  },
);

test('a rule that stops ends the attack, and can be watched until there', async () => {
  const code = afterFailure.solution.code.replace('{\n', '{\n  if (failed.job === 7) giveup();\n');
  const { held, runs, checks, mistake } = await attacked(afterFailure, code, 5);
  expect({ held, runs, mistake }).toEqual({
    held: 0,
    runs: 1,
    mistake: { line: 2, sentence: 'giveup is not defined.' },
  });
  expect(checks[0]!.first!.fault.because).toMatch(/^Your rule stopped at /);
});

test('a rule that remembers is refused, however well it does', async () => {
  const code = `const saved: string[] = [];\n${onResult.solution.code.replace('album.saved.includes(key)', 'saved.includes(key)').replace('return save', 'saved.push(key);\n  return save')}`;
  const { held, runs, mistake } = await attacked(onResult, code, 2);
  expect(held).toBe(runs);
  expect(mistake?.sentence).toContain('keeps something in a variable');
});
