import { expect, test } from 'vitest';
import { addRun, createGrade, findNextRun, toWarnings } from '#cli/build/grade.ts';
import type { ProgramFile } from '#cli/build/language.ts';
import { formatGrade, toJson } from '#cli/build/report.ts';
import { getLevelScenario, gradeLevel, runProgram } from '#runs/grader/programs/levels.ts';
import { edit } from '#worlds/common/programs/edits.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { BUGS, UNUSUAL_STYLES } from './raftVariants.ts';
import { compile, findFailure } from './support.ts';

const raft = findProgram('raft')!;
const getLevel = (id: string) => raft.levels.find((level) => level.id === id)!;
const grade = (id: string, code: string) => gradeLevel(raft, getLevel(id), compile(raft, code));

test.each(BUGS.filter(({ rule }) => rule === undefined))('$level fails if $name', async ({ level, code }) => {
  expect((await grade(level, code)).failed).toBeDefined();
});

test.each(BUGS.filter(({ rule }) => rule !== undefined))('$level warns if $name', async ({ level, code, rule }) => {
  const { failed, warnings } = await grade(level, code);
  expect(failed?.harms).toBeUndefined();
  expect(warnings.map((warning) => warning.rule)).toContain(rule);
});

test.each(UNUSUAL_STYLES)('a right program that $name gets no warning', async ({ code }) => {
  const breached = new Set<string>();
  expect(await findFailure(raft, code, raft.levels.slice(0, 5), undefined, breached)).toBeUndefined();
  expect([...breached]).toEqual([]);
});

test.each([
  { rule: 'commit-own-term', level: 'figure-8', solution: 'old-log' },
  { rule: 'compare-logs', level: 'old-log', solution: 'repair' },
  { rule: 'delete-only-conflicts', level: 'bad-day', solution: 'figure-8' },
])('the solution before $level breaks $rule', async ({ rule, level, solution }) => {
  const unchecked = { ...getLevel(level), checks: [] };
  const { warnings } = await gradeLevel(raft, unchecked, compile(raft, getLevel(solution).solution), 1);
  expect(warnings.map((warning) => warning.rule)).toContain(rule);
});

test('the command reports a later seed’s warning once, with its line', async () => {
  const program = { ...raft, levels: raft.levels.slice(0, 2) };
  const code = edit(getLevel('one-vote').solution, ['updateTerm(reply.term);', '']);
  const line = code.split('\n').findIndex((text) => text.includes('rpc.requestVote')) + 1;
  const open = compile(raft, code);
  let result = createGrade(program);
  for (let next = findNextRun(result); next !== undefined; next = findNextRun(result)) {
    const scenario = { ...getLevelScenario(raft, next.level, next.seed), code };
    result = addRun(result, next.level, await runProgram(raft, next.level, scenario, open));
  }
  const warnings = [{ rule: 'adopt-reply-term', line }];
  expect(toWarnings(result)).toMatchObject({ 'one-vote': warnings });
  expect(formatGrade(program, undefined, result).filter((text) => text.startsWith(`Line ${line}:`))).toHaveLength(1);
  const file = { program, name: 'raft.ts' } as unknown as ProgramFile;
  expect(toJson(file, result, undefined)).toMatchObject({ passed: true, levels: [{ warnings: [] }, { warnings }] });
});
