import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { getRecordedDecider } from '#engine/simulation/scenarios/recordedRule.ts';
import { handleCodeRequest } from '#runs/grader/codeRunner.ts';
import { gradeScenario } from '#runs/grader/grade.ts';
import type { CodeEvent } from '#runs/grader/messages.ts';
import { loadEngine } from '#runs/grader/sandbox/sandbox.ts';
import { type Exercise, getAllChecks } from '#worlds/common/exercises/exercise.ts';
import { afterFailure } from '#worlds/work-queue/teaching/exercises/afterFailure/index.ts';
import { onResult } from '#worlds/work-queue/teaching/exercises/onResult/index.ts';
import { world as workQueue } from '#worlds/work-queue/world.ts';

const engine = await loadEngine(readFileSync('node_modules/quickjs-wasi/quickjs.wasm'));

/** Runs a stress test and returns its final result and any code error. */
async function runStressTest({ id }: Exercise, code: string, runs: number) {
  const events: CodeEvent[] = [];
  for await (const one of handleCodeRequest({ do: 'attack', exercise: id, code, runs }, engine)) events.push(one);
  const last = events.findLast((one) => one.kind === 'attacked')!;
  const broken = events.flatMap((one) => (one.kind === 'attacked' ? one.attacked.broken : []));
  return { ...last.attacked, broken, mistake: events.find((one) => one.kind === 'mistake')?.mistake };
}

test('a correct rule passes every run', async () => {
  const { checks, ...all } = await runStressTest(onResult, onResult.solution.code, 5);
  expect(all).toEqual({ runs: 5, held: 5, broken: [], mistake: undefined });
  expect(checks).toEqual(getAllChecks(onResult).map(({ id, title }) => ({ id, title, held: 5 })));
});

test.each([afterFailure, onResult])('$id: shrinks a failing run to the necessary faults', async (exercise) => {
  const { randomFaults, starter }: Exercise = exercise;
  const { runs, held: heldInAll, checks, broken } = await runStressTest(exercise, starter.code, 2);
  expect(new Set(broken.map(([run]) => run)).size).toBe(runs - heldInAll);
  const { held, first } = checks.find(({ id }) => id === randomFaults.check.id)!;
  expect(held).toBeLessThan(runs);
  const { scenario, fault } = first!;
  // The run replays without the code.
  const replay = gradeScenario(
    exercise,
    randomFaults.testCase,
    scenario,
    getRecordedDecider(scenario)!.decide,
    workQueue,
  );
  expect(replay.checks[0]!.fault).toEqual(fault);
  expect(scenario.code).toBe(starter.code);
  // One fault and its recovery.
  expect(scenario.script.length).toBeLessThanOrEqual(2);
});

test('a rule that throws ends the stress test, and its run can be replayed up to the error', async () => {
  const code = afterFailure.solution.code.replace('{\n', '{\n  if (failed.job === 7) giveup();\n');
  const { held, runs, checks, mistake } = await runStressTest(afterFailure, code, 5);
  expect({ held, runs, mistake }).toEqual({
    held: 0,
    runs: 1,
    mistake: { line: 2, sentence: 'giveup is not defined.' },
  });
  expect(checks[0]!.first!.fault.because).toMatch(/^Your rule stopped at /);
});

test('rejects a stateful rule even if it passes every run', async () => {
  const code = `const saved: string[] = [];\n${onResult.solution.code.replace('album.saved.includes(key)', 'saved.includes(key)').replace('return save', 'saved.push(key);\n  return save')}`;
  const { held, runs, mistake } = await runStressTest(onResult, code, 2);
  expect(held).toBe(runs);
  expect(mistake?.sentence).toContain('in a variable');
});
