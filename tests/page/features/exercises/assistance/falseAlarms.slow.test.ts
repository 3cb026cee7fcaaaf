import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Json } from '#engine/simulation/kernel/types.ts';
import { gradeTestCase } from '#runs/grader/grade.ts';
import { getGradingContext } from '#runs/grader/gradeVersion.ts';
import { getRuleVersions } from '#worlds/common/exercises/exercise.ts';
import { exercises } from '#worlds/registry/exercises.ts';
import { programs } from '#worlds/registry/programs.ts';
import { SAMPLE_RULES } from '../../../../support/sampleRules.ts';
import { checkBasics, checkTypes, withBody } from './support.ts';

const listProblems = (id: string, code: string) => [...checkBasics(id, code), ...checkTypes(id, code)];

function listFiles(folder: string, isWanted: (path: string) => boolean): readonly (readonly [string, string])[] {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(isWanted);
  return paths.map((path) => [path, readFileSync(join(folder, path), 'utf8')]);
}

const correctPrograms = programs.flatMap(({ id, starter, levels }) =>
  [
    ['the starter', starter],
    ...levels.map((level) => [`the solution of ${level.id}`, level.solution]),
    ...levels.flatMap(({ id, early }) => (early ? [[`the early solution of ${id}`, early.solution]] : [])),
    ...listFiles(`tests/programs/cases/${id}`, (path) => /^(right|harmless|resends)-/.test(path)),
    ...listFiles('tests/released/programs', (path) => path.endsWith(`${id}.ts`)),
  ].map(([name, code]) => ({ id, name, code: code! })),
);

test.each(correctPrograms)('marks nothing in $id: $name', ({ id, code }) => {
  expect(listProblems(id, code)).toEqual([]);
});

test.each(exercises)('marks nothing in the versions and the correct rules of $id', (exercise) => {
  const samples = (SAMPLE_RULES[exercise.id]?.right ?? []).map((body) => withBody(exercise.id, body));
  for (const code of [...getRuleVersions(exercise).map((version) => version.code), ...samples])
    expect(listProblems(exercise.id, code), code).toEqual([]);
});

test.each(exercises)('the declared types of $id fit the questions that a run asks', (exercise) => {
  const questions: Json[] = [];
  const [testCase] = exercise.testCases;
  function decide(question: Json): Json {
    questions.push(question);
    return exercise.solution.decide(question as never);
  }
  gradeTestCase(exercise, testCase!, decide, getGradingContext(testCase!));
  const toCall = (question: Json) => `${exercise.rule}(${JSON.stringify(Object.values(question!)).slice(1, -1)});`;
  const calls = [questions[0]!, questions.at(-1)!].map(toCall).join('\n');
  expect(listProblems(exercise.id, `${exercise.starter.code}\n${calls}`)).toEqual([]);
});
