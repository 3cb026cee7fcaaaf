import { useEffect, useEffectEvent, useLayoutEffect } from 'react';
import type { ProgramStep } from '../../../curriculum/step.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { lazyComponent } from '../../../ui/index.ts';
import { usePanelControls } from '../../lessons/panelStore.ts';
import { setStepTool } from '../../panels/toolStore.ts';
import { type StepProps, StepText } from './stepParts.tsx';

const WorkshopProgram = lazyComponent('this program', () => import('../../programs/WorkshopProgram.tsx'));

/** Gives the player's layout to the step's program. A clicker and the notes move between steps, and never run code. */
export function ProgramStepHost({ step, placed, scenario, moves, onPhase }: StepProps<ProgramStep>) {
  const { isFollowing } = useFollowing();
  const reportPhase = useEffectEvent(onPhase);
  useEffect(() => reportPhase('read'), []);
  const { next, back } = isFollowing ? {} : moves;
  const tool = step.task === 'break' ? (step.tool ?? 'kill') : undefined;
  useLayoutEffect(() => {
    setStepTool(tool);
    return () => setStepTool(undefined);
  }, [tool]);
  usePanelControls({ layout: 'program', primary: next, back });
  const detours = placed.links.map(({ label, step: id }) => ({ id, label, onSelect: () => moves.goTo(id) }));
  return (
    <WorkshopProgram
      step={step}
      text={step.say && <StepText step={step} scenario={scenario} text={step.say} />}
      next={next}
      back={back}
      detours={isFollowing ? [] : detours}
    />
  );
}
