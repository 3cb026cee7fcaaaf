import { useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import type { Preview } from '#engine/curriculum/preview.ts';
import type { Step } from '#engine/curriculum/step.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { startFrameLoop } from '#runs/playback/frameLoop.ts';
import { playInLoop } from '#runs/playback/loop.ts';
import { createSession, type Session } from '#runs/playback/session.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { getLoadedWorld } from '../../../state/catalogues.ts';
import { isRound } from '../../../state/gameRound.ts';
import { getShownView } from '../../../state/offeredViews.ts';
import { usePositionStore } from '../../../state/positionStore.ts';
import { useOpenDetails } from '../../../state/sidePanel/sidePanel.ts';
import { Button, PauseIcon, PlayIcon, useMediaQuery } from '../../../ui/index.ts';
import { pressPanelButton } from '../../lessons/panelStore.ts';
import { getPreviewScenario } from '../../lessons/stepRun.ts';
import { differsFromStep } from '../../lessons/stepVersion.ts';
import { SessionContext, useSession } from '../../session/useSession.ts';
import { Stage } from '../../stage/index.ts';
import { CanInjectFaultsContext } from '../../stage/tools/toolStore.ts';
import { useNavigationContext } from '../navigationContext.ts';
import { usePreviewSlots } from '../previewSlots.ts';
import styles from './StepPreview.module.css';
import { getPlainRun } from './stepOpening.ts';

type StepPreviewProps = { readonly step: Step; readonly scenario: Scenario; readonly preview: Preview };

/** Whether the open run stands as the step opens it, and nobody looks into it. */
function isUntouched(state: SessionState, step: Step, scenario: Scenario): boolean {
  const openingMicros = getPlainRun(step, scenario).viewMicros ?? msToMicros(scenario.opensAtMs ?? 0);
  const hasMoved = state.playing || (state.pendingSeekMicros ?? state.viewMicros) !== openingMicros;
  const isInspected = state.selection !== undefined || getShownView(state) !== 'picture';
  return !hasMoved && !isInspected && !state.edited && !differsFromStep(scenario, state.scenario);
}

/**
 * Covers the step's waiting run with a healthy one that moves. That has a session of its own, so bets, links and live
 * rooms know nothing of it. It must be remounted for each step.
 */
export function StepPreview({ step, scenario, preview }: StepPreviewProps) {
  const slots = usePreviewSlots();
  const { isGameShown } = useNavigationContext();
  const isDetailsOpen = useOpenDetails() !== undefined;
  const isBeforeRun = usePositionStore(({ shown }) => shown?.phase !== 'run' && shown?.phase !== 'verdict');
  const isWaiting = useSession((state) => isUntouched(state, step, scenario));
  const isShown = isBeforeRun && isWaiting && !isGameShown && !isDetailsOpen;

  const prefersReducedMotion = useMediaQuery('(prefers-reduced-motion: reduce)');
  const [wantsMotion, setWantsMotion] = useState<boolean>();
  const isMoving = wantsMotion ?? !prefersReducedMotion;
  const session = usePreviewSession(scenario, preview, isShown && isMoving);

  if (!isShown) return null;
  const isGame = isRound(scenario);
  const label = isGame ? 'Preview of the game' : 'Preview without failures';
  // Pointers, keys and screen readers reach the step's own picture, which lies below.
  const picture = (
    <div className={styles.picture} aria-hidden="true" inert data-preview="">
      <SessionContext value={session}>
        <CanInjectFaultsContext value={false}>
          <Stage />
        </CanInjectFaultsContext>
      </SessionContext>
    </div>
  );
  // Someone who presses a worker in a game's preview wants to play. The keyboard has the primary button.
  const gameShortcut = (
    <div className={styles.picture} aria-hidden="true" onClick={() => pressPanelButton('primary')} />
  );
  const toggle = (
    <Button
      kind="plain"
      size="small"
      icon={isMoving ? <PauseIcon /> : <PlayIcon />}
      aria-label={`${label}: ${isMoving ? 'pause' : 'play'}`}
      onClick={() => setWantsMotion(!isMoving)}
    >
      {label}
    </Button>
  );
  return (
    <>
      {slots.stage && createPortal(picture, slots.stage)}
      {slots.stage && isGame && createPortal(gameShortcut, slots.stage)}
      {slots.toolRow && createPortal(toggle, slots.toolRow)}
    </>
  );
}

function usePreviewSession(preset: Scenario, preview: Preview, isPlaying: boolean): Session {
  const [session] = useState(() =>
    createSession({ world: getLoadedWorld(preset.world)!, scenario: getPreviewScenario(preset, preview) }),
  );
  useEffect(() => startFrameLoop(session).destroy, [session]);
  useEffect(() => (isPlaying ? playInLoop(session) : undefined), [session, isPlaying]);
  return session;
}
