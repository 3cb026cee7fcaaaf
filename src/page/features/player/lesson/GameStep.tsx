import { useEffect, useEffectEvent, useState } from 'react';
import { createPortal } from 'react-dom';
import type { Phase, RunStep } from '#engine/curriculum/step.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { hasBegun } from '../../../state/runProgress.ts';
import { FinishedCount, RoomScores } from '../../game/RoomScores.tsx';
import { useRoomGame } from '../../game/useRoomGame.ts';
import { type PanelAction, usePanelControls } from '../../lessons/panelStore.ts';
import { useRoom } from '../../lessons/roomStore.ts';
import { useDiffersFromStep } from '../../lessons/stepVersion.ts';
import type { RoomTallies } from '../../lessons/tallies.ts';
import { useSession } from '../../session/useSession.ts';
import { PanelLink } from '../guide/PanelLink.tsx';
import styles from '../guide/text.module.css';
import { useRunKey } from '../guide/useRunKey.ts';
import { useVerdicts } from '../guide/useVerdicts.ts';
import { VerdictTitle } from '../guide/verdictParts.tsx';
import { useNavigationContext } from '../navigationContext.ts';
import { usePreviewSlots } from '../previewSlots.ts';
import { PlayedStep } from './PlayedStep.tsx';
import { DetourLinks, type StepProps, StepText } from './stepParts.tsx';

type GameStepProps = StepProps<RunStep> & { readonly scenario: Scenario };

/** A step with a game. A live room's projector shows the participants' scores, unless the trainer plays there. */
export function GameStep(props: GameStepProps) {
  const tallies = useRoom()?.tallies;
  const { isGameShown } = useNavigationContext();
  const hasStarted = useSession(hasBegun);
  const isOtherRun = useDiffersFromStep(props.scenario);
  const key = useRunKey();
  if (tallies === undefined || isGameShown || hasStarted || isOtherRun) return <PlayedStep {...props} />;
  return <RoomGame key={key} {...props} tallies={tallies} />;
}

function RoomGame({
  step,
  placed,
  scenario,
  moves,
  onPhase,
  tallies,
}: GameStepProps & { readonly tallies: RoomTallies }) {
  const { resumeGame } = useNavigationContext();
  const { stage } = usePreviewSlots();
  const { rounds, policies, finishedCount } = useRoomGame(scenario, step.title, tallies);
  const verdict = useVerdicts(scenario.world, true)?.verdicts[step.preset];
  const [chosenPhase, setPhase] = useState<Phase>('read');
  // The first score replaces the preview.
  const phase = chosenPhase === 'read' && finishedCount > 0 ? 'run' : chosenPhase;
  const reportPhase = useEffectEvent(onPhase);
  // The scores are a result too, so the projector hides the transport of its own run.
  useEffect(() => reportPhase(phase === 'read' ? phase : 'verdict'), [phase]);

  function getPrimary(): PanelAction {
    if (phase === 'read') return { label: 'Play the game', leadsOn: true, onPress: () => setPhase('run') };
    if (phase === 'run') return { label: 'Show the verdict', leadsOn: true, onPress: () => setPhase('verdict') };
    return moves.next;
  }
  usePanelControls({ layout: 'text', primary: getPrimary(), back: phase === 'verdict' ? moves.restart : moves.back });

  const shownVerdict = phase === 'verdict' ? verdict : undefined;
  const references = policies.map(({ label, seconds }) => ({ label, score: seconds }));
  const board = <RoomScores title="Total wait, on the same jobs" unit="s" rounds={rounds} references={references} />;
  return (
    <>
      {shownVerdict ? (
        <VerdictTitle>{shownVerdict.concept}</VerdictTitle>
      ) : (
        <h2 className={styles.title}>{step.title}</h2>
      )}
      <div className={styles.prose}>
        <StepText step={step} scenario={scenario} text={shownVerdict ? (step.after ?? shownVerdict.say) : step.say} />
        <FinishedCount count={finishedCount} total={tallies.totalCount} />
      </div>
      <div className={styles.links}>
        <PanelLink onPress={resumeGame} isAlwaysShown={phase === 'run'}>
          Play on the screen
        </PanelLink>
        {shownVerdict && <DetourLinks placed={placed} moves={moves} />}
      </div>
      {phase !== 'read' && stage && createPortal(board, stage)}
    </>
  );
}
