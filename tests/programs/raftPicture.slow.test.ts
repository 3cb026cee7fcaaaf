import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { startRun } from '#runs/analysis/run.ts';
import { getProgramWorld, gradeLevel } from '#runs/grader/programs/levels.ts';
import type { RaftView } from '#worlds/raft/model/types.ts';
import { getLogsProps, getTailEnd } from '#worlds/raft/picture/logProps.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { compile } from './support.ts';

test('the logs show the entry that a failure is about, even far from their end', async () => {
  const program = findProgram('raft')!;
  const level = program.levels.find(({ id }) => id === 'commit')!;
  const code = readFileSync('tests/programs/cases/raft-slips/sorts-as-strings.ts', 'utf8');
  const { harms, scenario } = (await gradeLevel(program, level, compile(program, code))).failed!;
  const { sentence, atMicros } = harms.find(Boolean)!;
  const simulation = startRun(scenario, getProgramWorld(program));
  simulation.runUntil(atMicros);
  const fold = <S>(id: string) => simulation.foldState(id) as S;
  const context = { view: simulation.view as RaftView, fold, ruleName: scenario.rule!.name };
  expect(getLogsProps(context).firstIndex).toBeGreaterThan(7);
  expect(getLogsProps({ ...context, sentence })).toMatchObject({ firstIndex: 5, focusIndex: 7 });
  expect(getTailEnd({ ...context, sentence })).toBe(7);
});
