import type { Micros } from '../../simulation/kernel/types.ts';
import { type BranchEvaluator, createBranchEvaluator } from './branches.ts';
import type { Fix } from './fix.ts';
import { type ParameterReads, recordParameterReads } from './parameterReads.ts';
import { createRobustnessTest } from './robustness.ts';
import type { FailingRun, FixQuery } from './trial.ts';

/** The shared context for finding the fixes of one failing run. */
export type FixSearch = {
  readonly question: FixQuery;
  readonly failing: FailingRun;
  readonly branch: BranchEvaluator;
  readonly parameterReads: ParameterReads;
  readonly isRobust: (row: Fix) => boolean;
};

export const createFixSearch = (question: FixQuery, lost: FailingRun): FixSearch => ({
  question,
  failing: lost,
  branch: createBranchEvaluator(question, lost),
  parameterReads: recordParameterReads(lost.scenario, question.world, lost.violationMicros),
  isRobust: createRobustnessTest(question, lost),
});

/** The number of sample steps, for a change that may help at any time. */
const SAMPLE_STEPS = 200;

/** Evenly spaced times from just after `fromMicros` to just before `toMicros`. */
export function sampleTimes(fromMicros: Micros, toMicros: Micros): readonly Micros[] {
  const firstMicros = Math.min(fromMicros + 1, toMicros - 1);
  const stepMicros = (toMicros - 1 - firstMicros) / SAMPLE_STEPS;
  return Array.from({ length: SAMPLE_STEPS + 1 }, (_, index) => Math.floor(firstMicros + index * stepMicros));
}
