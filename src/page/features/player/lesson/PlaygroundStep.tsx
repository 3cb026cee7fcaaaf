import { useEffect, useEffectEvent } from 'react';
import type { Phase } from '#engine/curriculum/step.ts';
import { Button, ChevronRightIcon } from '../../../ui/index.ts';
import type { PanelAction } from '../../lessons/panelStore.ts';
import styles from './PlaygroundStep.module.css';

type PlaygroundStepProps = { readonly next: PanelAction; readonly onPhase: (phase: Phase) => void };

/** The playground's step, which has no guide. The top bar shows its one button. */
export function PlaygroundStep({ next, onPhase }: PlaygroundStepProps) {
  const reportPhase = useEffectEvent(onPhase);
  useEffect(() => reportPhase('run'), []);
  return (
    <Button kind="plain" className={styles.next} onClick={next.onPress}>
      {next.label}
      <ChevronRightIcon />
    </Button>
  );
}
