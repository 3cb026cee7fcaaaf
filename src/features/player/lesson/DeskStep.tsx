import { useEffect, useEffectEvent } from 'react';
import type { Phase } from '../../../curriculum/step.ts';
import { Button, ChevronRightIcon } from '../../../ui/index.ts';
import type { PanelAction } from '../../lessons/sidebarStore.ts';
import styles from './DeskStep.module.css';

type DeskStepProps = { readonly next: PanelAction; readonly onPhase: (phase: Phase) => void };

/** The step under the desk, which has no panel. The top bar shows its one button. */
export function DeskStep({ next, onPhase }: DeskStepProps) {
  const reportPhase = useEffectEvent(onPhase);
  useEffect(() => reportPhase('run'), []);
  return (
    <Button kind="plain" className={styles.next} onClick={next.onPress}>
      {next.label}
      <ChevronRightIcon />
    </Button>
  );
}
