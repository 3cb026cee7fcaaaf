import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runScenario } from '#runs/analysis/run.ts';
import { handleCodeRequest } from '#runs/grader/codeRunner.ts';
import { decideWith, gradeTestCase } from '#runs/grader/grade.ts';
import { getGradingContext } from '#runs/grader/gradeVersion.ts';
import type { CodeEvent } from '#runs/grader/messages.ts';
import { loadEngine } from '#runs/grader/sandbox/sandbox.ts';
import { chooseWorker } from '#worlds/load-balancing/teaching/exercises/chooseWorker/index.ts';
import { afterFailure } from '#worlds/work-queue/teaching/exercises/afterFailure/index.ts';

const engine = await loadEngine(readFileSync('node_modules/quickjs-wasi/quickjs.wasm'));

test.each([afterFailure, chooseWorker])('$id: records new decisions for an edited run', async (exercise) => {
  const { id, rule, solution, testCases } = exercise;
  const [testCase] = testCases;
  const place = getGradingContext(testCase!);
  const { scenario } = gradeTestCase(exercise, testCase!, decideWith(solution), place);
  const changed = { ...scenario, script: [{ atMs: 2_000, do: 'crash', target: 'worker-1' }, ...scenario.script] };
  const hashOf = (options: object, other = changed) => runScenario(other, place.world, { hash: true, ...options }).hash;

  const events: CodeEvent[] = [];
  const request = { do: 'record', exercise: id, code: solution.code, scenario: changed } as const;
  for await (const one of handleCodeRequest(request, engine)) events.push(one);
  const [recorded] = events;
  if (recorded?.kind !== 'recorded') throw new Error(`expected decisions, got ${JSON.stringify(recorded)}`);
  const { decisions } = recorded.rule;
  expect(hashOf({}, { ...changed, rule: recorded.rule })).toBe(
    hashOf({ decider: { rule, decide: decideWith(solution) } }),
  );
  // The decisions keep their compact form: a worker is recorded by name.
  const kinds = (all: readonly unknown[]) => new Set(all.map((one) => typeof one));
  expect(kinds(decisions)).toEqual(kinds(scenario.rule!.decisions));
});
