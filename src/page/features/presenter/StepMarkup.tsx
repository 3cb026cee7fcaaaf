import type { Step } from '#engine/curriculum/step.ts';
import { LessonMarkup, UntrustedMarkup } from '../lessons/parts/LessonMarkup.tsx';
import { useStepScenario } from '../lessons/stepRun.ts';
import { useSpelledMarkup } from '../lessons/stepSpelling.ts';

/** A step's markup, with the values of its run and the names of the plan's language. */
export function StepMarkup({ step, children }: { readonly step: Step; readonly children: string | undefined }) {
  const scenario = useStepScenario(step);
  const markup = useSpelledMarkup(step, children ?? '');
  if (!markup) return null;
  if (!step.isUntrusted) return <LessonMarkup run={scenario}>{markup}</LessonMarkup>;
  return (
    <UntrustedMarkup run={scenario} lang={step.lang}>
      {markup}
    </UntrustedMarkup>
  );
}
