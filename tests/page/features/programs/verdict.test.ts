import { expect, test } from 'vitest';
import type { ProgramState } from '#page/features/programs/programStore.ts';
import {
  describeVerdict,
  findPattern,
  getCheckStatus,
  getVerdict,
  passesAllLevels,
} from '#page/features/programs/verdict.ts';
import type { Program } from '#worlds/common/programs/program.ts';

const program = { levels: [{ id: 'first', title: 'First', seedCount: 20 }, { id: 'second' }] } as unknown as Program;
const passing = { scenario: { code: 'a' }, harms: [undefined, undefined, undefined], pattern: { name: 'Lease' } };
const failing = { scenario: { code: 'a' }, harms: [{ atMicros: 5 }, { atMicros: 9 }, undefined] };
const passed = {
  level: program.levels[1],
  stagedLevel: program.levels[1],
  ranCode: 'a',
  run: passing,
  results: { first: 'passed', second: 'passed' },
};

test.each([
  ['a passed level', {}, 0, 'passed', 'passed passed passed', 'Lease'],
  ['a regression', { results: { first: 3, second: 'passed' } }, 0, 'passed', 'passed passed passed', undefined],
  ['a level that is being graded', { results: {} }, 0, 'grading', 'open open open', undefined],
  ['the previous level’s run', { stagedLevel: program.levels[0] }, 0, 'running', 'open open open', undefined],
  ['a typo', { ranCode: 'b', mistake: { sentence: 'Typo.' } }, 0, 'outdated', 'open open open', undefined],
  ['a stopped command', { ranCode: 'b', isDisconnected: true }, 0, 'disconnected', 'open open open', undefined],
  ['a grading that has stopped', { results: {}, isDisconnected: true }, 0, 'open', 'open open open', undefined],
  ['a harm that lies ahead', { run: failing }, 0, 'open', 'open open open', undefined],
  ['the first harm', { run: failing, isHarmShown: true }, 5, 'failed', 'failed open open', undefined],
  ['a rewound harm', { run: failing, isHarmShown: true }, 0, 'failed', 'failed open open', undefined],
  ['a later harm', { run: failing, isHarmShown: true }, 9, 'failed', 'failed failed open', undefined],
])('the verdict, checks and pattern agree on %s', (_, change, viewMicros, kind, checks, pattern) => {
  const state = { ...passed, ...change } as unknown as ProgramState;
  const verdict = getVerdict(program, state);
  expect(verdict.kind).toBe(kind);
  expect(state.run!.harms.map((harm) => getCheckStatus(verdict, harm, viewMicros)).join(' ')).toBe(checks);
  expect(findPattern(program, state)?.name).toBe(pattern);
});

test.each([
  [{}, true],
  [{ results: { first: 'passed' } }, false],
  [{ results: { first: 3, second: 'passed' } }, false],
  [{ mistake: { sentence: 'Typo.' } }, false],
])('with %j, all levels pass: %s', (change, expected) => {
  expect(passesAllLevels(program, { ...passed, ...change } as unknown as ProgramState)).toBe(expected);
});

const inLevel = (level: object | undefined, results: object) => ({ level, stagedLevel: level, results });
const FREE_PLAY = { id: 'free-play' };

test.each([
  [/^All 20 runs/, inLevel(program.levels[0], { first: 'passed', second: 3 }), 0],
  [/^This level passes, but “First” fails/, { results: { first: 3, second: 'passed' } }, 0],
  [/^This run passes, but “First” fails/, inLevel(FREE_PLAY, { first: 3, 'free-play': 'passed' }), 0],
  [/already/, { furthestVisit: { level: program.levels[1], code: 'a' } }, 0],
  [/^All/, { furthestVisit: { level: program.levels[1], code: 'b' } }, 0],
  [/faults of your own/, inLevel(FREE_PLAY, { 'free-play': 'passed' }), 0],
  [/1 action\b.*passes/, {}, 1],
  [/^This run fails a check at/, { run: failing }, 0],
  [/^The marks/, { ranCode: undefined, results: {} }, 0],
  [/^The marks/, { mistake: { sentence: 'Typo.' }, results: {} }, 0],
  [/^The marks/, { results: { second: 3 } }, 0],
])('the verdict %# reads %s', (text, change, ownFaultCount) => {
  const state = { ...passed, ...change } as unknown as ProgramState;
  expect(describeVerdict(getVerdict(program, state), state.level, ownFaultCount)).toMatch(text);
});
