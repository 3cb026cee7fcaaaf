import type { Micros } from '../../kernel/types.ts';
import { type Branch, branchesOf } from './branches.ts';
import { cureTest } from './cure.ts';
import { type Readings, readingsOf } from './readings.ts';
import type { Row } from './row.ts';
import type { LostRun, Question } from './trial.ts';

/** The shared context for finding the fixes of one failing run. */
export type Search = {
  readonly question: Question;
  readonly lost: LostRun;
  readonly branch: Branch;
  readonly readings: Readings;
  readonly isCure: (row: Row) => boolean;
};

export const searchIn = (question: Question, lost: LostRun): Search => ({
  question,
  lost,
  branch: branchesOf(question, lost),
  readings: readingsOf(lost.scenario, question.world, lost.breaksMicros),
  isCure: cureTest(question, lost),
});

/** The number of sample steps, for a change that may help at any time. */
const SAMPLE_STEPS = 200;

/** Evenly spaced times from just after `fromMicros` to just before `toMicros`. */
export function spread(fromMicros: Micros, toMicros: Micros): readonly Micros[] {
  const firstMicros = Math.min(fromMicros + 1, toMicros - 1);
  const stepMicros = (toMicros - 1 - firstMicros) / SAMPLE_STEPS;
  return Array.from({ length: SAMPLE_STEPS + 1 }, (_, index) => Math.floor(firstMicros + index * stepMicros));
}
