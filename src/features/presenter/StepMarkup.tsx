import type { Step } from '../../curriculum/step.ts';
import { LessonMarkup, UntrustedMarkup } from '../lessons/parts/LessonMarkup.tsx';
import { useStepScenario } from '../lessons/stepRun.ts';

/** A step's markup, with the values of its run. */
export function StepMarkup({ step, children }: { readonly step: Step; readonly children: string | undefined }) {
  const scenario = useStepScenario(step);
  const Markup = step.isUntrusted ? UntrustedMarkup : LessonMarkup;
  return children ? <Markup run={scenario}>{children}</Markup> : null;
}
