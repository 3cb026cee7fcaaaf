import type { ReactNode } from 'react';
import type { FixStep, RunStep } from '#engine/curriculum/step.ts';
import styles from '../guide/text.module.css';
import { CloserLookLink } from './CloserLookLink.tsx';
import { DetourLinks, type StepProps } from './stepParts.tsx';

/** The link right below a verdict's text. Undefined if the step has none, because a short verdict then uses its room. */
export function renderVerdictLink({
  step,
  placed,
  moves,
}: Pick<StepProps<RunStep | FixStep>, 'step' | 'placed' | 'moves'>): ReactNode {
  if (step.closerLook) return <CloserLookLink look={step.closerLook} />;
  if (!placed.links.some(({ isInVerdict }) => isInVerdict)) return undefined;
  return (
    <div className={styles.links}>
      <DetourLinks placed={placed} moves={moves} isInVerdict />
    </div>
  );
}
