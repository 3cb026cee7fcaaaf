import { PLAYGROUND_STEP_ID } from './lesson.ts';
import type { PlacedStep } from './lessonPath.ts';
import type { ReadStep, Step } from './step.ts';

export const SAVE_TAKE_HOME = 'Save my take-home';

export const isRecap = (step: Step): step is ReadStep & { readonly part: 'takeaways' } =>
  step.kind === 'read' && step.part === 'takeaways';

/** People save their take-home at the recap, and at the last step unless that is the playground after a recap. */
export function offersTakeHome(main: readonly PlacedStep[], step: Step): boolean {
  if (isRecap(step)) return true;
  const followsRecap = step.id === PLAYGROUND_STEP_ID && main.slice(-2).some((placed) => isRecap(placed.step));
  return step.id === main.at(-1)?.step.id && !followsRecap;
}
