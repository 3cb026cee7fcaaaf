import { VisuallyHidden } from '../../ui/index.ts';
import { useStepStore } from '../session/steps/stepStore.ts';

/** Live region for every step. The key makes a screen reader speak a repeated sentence again. */
export function StepAnnouncer() {
  const step = useStepStore((state) => state.shown);
  return (
    <VisuallyHidden>
      <span aria-live="polite">{step && <span key={step.event}>{step.text}</span>}</span>
    </VisuallyHidden>
  );
}
