import type { ReactNode } from 'react';
import type { FixStep, RunStep } from '#engine/curriculum/step.ts';
import { setPastStepText, useStepState } from '../../../state/lessonPosition.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { OtherRunNotice } from '../../lessons/parts/OtherRunNotice.tsx';
import { isVersionOf, useDiffersFromStep } from '../../lessons/stepVersion.ts';
import { useSession } from '../../session/useSession.ts';
import { RunPanel } from '../guide/RunPanel.tsx';
import { useRunKey } from '../guide/useRunKey.ts';
import { OtherRun } from './OtherRun.tsx';
import { DetourLinks, type StepProps, StepText } from './stepParts.tsx';
import { renderVerdictLink } from './verdictLink.tsx';

type PlayedStepProps = StepProps<RunStep | FixStep> & {
  /** Shown in the verdict. */
  readonly links?: ReactNode;
};

/** A step that plays a run: read, bet, run, verdict. */
export function PlayedStep({ step, placed, scenario, moves, links, onPhase }: PlayedStepProps) {
  const opened = useSession((state) => state.opened);
  const { isReturn = false, isPastText = false } = useStepState() ?? {};
  const key = useRunKey();
  const differs = useDiffersFromStep(scenario);
  const { isFollowing } = useFollowing();
  if (scenario === undefined) return null;
  if (!isVersionOf(opened, scenario)) return <OtherRun key={key} onLeave={moves.restart.onPress} onPhase={onPhase} />;
  const text = (markup: string | undefined) => {
    if (!markup) return undefined;
    if (differs) return <OtherRunNotice onBack={isFollowing ? undefined : moves.restart.onPress} />;
    return <StepText step={step} scenario={scenario} text={markup} />;
  };
  const firstPhase = step.kind === 'run' && step.say !== '' ? 'read' : 'bet';
  return (
    <RunPanel
      key={key}
      title={step.title}
      reading={step.kind === 'run' ? text(step.say) : undefined}
      betting={step.skipsBet ? 'none' : 'required'}
      closerLook={renderVerdictLink({ step, placed, moves })}
      after={text(step.after)}
      links={
        <>
          {links}
          <DetourLinks placed={placed} moves={moves} />
        </>
      }
      getExits={() => ({ next: moves.next, onTryFix: moves.tryFix })}
      hidesFix={moves.isChoiceNext}
      isFixNext={moves.isFixNext}
      getBack={(phase) => (phase === firstPhase ? moves.back : moves.restart)}
      opensAtBet={isPastText}
      opensAtVerdict={isReturn}
      onBetOpen={() => setPastStepText(step.id, true)}
      onPhase={onPhase}
    />
  );
}
