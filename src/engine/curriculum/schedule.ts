import { sum } from '#common/utils/math.ts';
import type { PlacedStep } from './lessonPath.ts';
import { isExercise } from './step.ts';

export const BREAK_MINUTES = 5;
/** A shorter lesson has no break. */
const MIN_MINUTES_FOR_BREAK = 60;

/** A step with its planned time, in whole minutes since the start. */
export type ScheduledStep = PlacedStep & {
  readonly fromMinute: number;
  readonly toMinute: number;
  readonly isBeforeBreak: boolean;
};

const getMinutes = (steps: readonly PlacedStep[]): number => sum(steps.map(({ step }) => step.minutes));

/** The step after which the break is: the end of a stage or of an exercise, whichever is nearest to the middle. */
function findStepBeforeBreak(steps: readonly PlacedStep[]): PlacedStep | undefined {
  const total = getMinutes(steps);
  if (total < MIN_MINUTES_FOR_BREAK) return undefined;
  const getDistance = (placed: PlacedStep) =>
    Math.abs(getMinutes(steps.slice(0, steps.indexOf(placed) + 1)) - total / 2);
  const ends = steps
    .slice(0, -1)
    .filter(({ stage, step }, index) => stage !== steps[index + 1]!.stage || isExercise(step));
  return ends.toSorted((a, b) => getDistance(a) - getDistance(b))[0];
}

/** Plans steps one after another, with a break. Sums are rounded, not durations, so half minutes add up correctly. */
export function getSchedule(steps: readonly PlacedStep[]): readonly ScheduledStep[] {
  const beforeBreak = findStepBeforeBreak(steps);
  let minute = 0;
  return steps.map((placed) => {
    const fromMinute = Math.round(minute);
    minute += placed.step.minutes;
    const toMinute = Math.round(minute);
    const isBeforeBreak = placed === beforeBreak;
    if (isBeforeBreak) minute += BREAK_MINUTES;
    return { ...placed, fromMinute, toMinute, isBeforeBreak };
  });
}
