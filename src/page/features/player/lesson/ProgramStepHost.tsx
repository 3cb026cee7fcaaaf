import { useEffect, useEffectEvent, useLayoutEffect, useState } from 'react';
import type { LessonPath } from '#engine/curriculum/lessonPath.ts';
import { buildsProgram, type ProgramStep } from '#engine/curriculum/step.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { lazyComponent } from '../../../ui/index.ts';
import { type PanelAction, usePanelControls } from '../../lessons/panelStore.ts';
import { setStepTool } from '../../stage/tools/toolStore.ts';
import { type StepProps, StepText } from './stepParts.tsx';

const WorkshopProgram = lazyComponent('this program', () => import('../../programs/WorkshopProgram.tsx'));

type Props = StepProps<ProgramStep> & { readonly path: LessonPath };

/** Gives the player's layout to the step's program. A clicker and the notes move between steps and levels, and never run code. */
export function ProgramStepHost({ step, placed, scenario, moves, onPhase, path }: Props) {
  const { isFollowing } = useFollowing();
  const reportPhase = useEffectEvent(onPhase);
  useEffect(() => reportPhase('read'), []);
  const { next, back } = isFollowing ? {} : moves;
  const tool = step.task === 'break' ? (step.tool ?? 'kill') : undefined;
  useLayoutEffect(() => {
    setStepTool(tool);
    return () => setStepTool(undefined);
  }, [tool]);
  const [nextLevel, setNextLevel] = useState<PanelAction>();
  usePanelControls({ layout: 'program', primary: nextLevel ?? next, back });
  const detours = placed.links.map(({ label, step: id }) => ({ id, label, onSelect: () => moves.goTo(id) }));
  const lastBuildIndex = path.main.findLastIndex((other) => buildsProgram(other.step, step.program));
  return (
    <WorkshopProgram
      step={step}
      text={step.say && <StepText step={step} scenario={scenario} text={step.say} />}
      hasBuildStep={lastBuildIndex >= 0}
      isLastBuildStep={step.task === 'build' && lastBuildIndex <= placed.index}
      next={next}
      back={back}
      detours={isFollowing ? [] : detours}
      onNextLevel={setNextLevel}
    />
  );
}
