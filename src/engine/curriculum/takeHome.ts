import { PLAYGROUND_STEP_ID } from './lesson.ts';
import type { PlacedStep } from './lessonPath.ts';
import { isShift } from './shiftStep.ts';
import type { ReadStep, Step } from './step.ts';

export const SAVE_TAKE_HOME = 'Save my take-home';

export const isRecap = (step: Step): step is ReadStep & { readonly part: 'takeaways' } =>
  step.kind === 'read' && step.part === 'takeaways';

/** The recap and the shift offer the take-home themselves. */
export const hasOwnTakeHome = (step: Step): boolean => isRecap(step) || isShift(step);

/**
 * A room saves its take-home at the shift, or else at the recap. It also does at the last step, unless that is the
 * playground after one of those.
 */
export function offersTakeHome(main: readonly PlacedStep[], step: Step): boolean {
  const steps = main.map((placed) => placed.step);
  if (hasOwnTakeHome(step)) return step.id === steps.findLast(hasOwnTakeHome)?.id;
  const followsOffer = step.id === PLAYGROUND_STEP_ID && steps.slice(-2).some(hasOwnTakeHome);
  return step.id === steps.at(-1)?.id && !followsOffer;
}
