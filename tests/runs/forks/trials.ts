import type { Trial } from '#runs/forks/help/trials.ts';
import { toSample, type Values } from '../../support/playground/sampleOutcomes.ts';

export function toTrial(start: Values, ...later: Values[]): Trial {
  const samples = later.map((values) => toSample(values));
  return { moves: [], from: toSample(start), samples, to: samples.at(-1)! };
}

/** It starts at zero. By default, 20 jobs get done. */
export const endingAt = (values: Values): Trial => toTrial({}, { done: 20, ...values });
