import { useStore } from 'zustand';
import { isStep } from '#engine/simulation/scenarios/stageActions.ts';
import type { Session } from '#runs/playback/session.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { hasBet } from '../../../state/bets.ts';
import { isRound } from '../../../state/gameRound.ts';
import { usePositionStore } from '../../../state/positionStore.ts';
import { hasBegun, type VerdictRule } from '../../../state/runProgress.ts';
import { PauseIcon, PlayIcon } from '../../../ui/index.ts';
import { type PanelAction, usePanelStore } from '../../lessons/panelStore.ts';
import { useIsPlainProjector } from '../../lessons/projectorContext.ts';
import { findAwaitedAction, performStageAction } from '../../session/actions.ts';
import { playToVerdict } from '../../session/playToVerdict.ts';
import { useIsVoteRun } from '../../session/useIsVoteRun.ts';
import { useSecondSession } from '../../session/useSecondSession.ts';
import { useIsPlaying, useSession, useSessionStore } from '../../session/useSession.ts';
import { togglePlayback } from '../../timeline/togglePlayback.ts';

/** Whether the run's result depends on what the user has yet to do, so there is none to skip to. */
function needsUser({ world, opened, marks }: SessionState): boolean {
  const awaited = opened.shownWhen?.after;
  if (isRound(opened) || isStep(world, awaited)) return true;
  return awaited !== undefined && !marks.some(({ command, missed }) => command.do === awaited && !missed);
}

/** Seeks to the verdict's moment as if the run had played there. A changed run has its verdict at its end. */
function skipToResult(session: Session, rule: VerdictRule | undefined): void {
  const { world, opened, scenario, viewMicros, untilMicros, seek } = session.getState();
  const hasMoment = rule !== undefined || hasBet(opened, scenario);
  const atMicros = hasMoment ? playToVerdict(world, scenario, rule).atMicros : untilMicros;
  seek(atMicros > viewMicros ? atMicros : untilMicros);
}

export type PlaybackAction = {
  readonly action: PanelAction;
  /** Plays or pauses. */
  readonly toggle: () => void;
};

/** The primary button during a run: the action that the question waits for, or else a skip to the result, or *Resume*. */
export function usePlaybackAction(rule?: VerdictRule): PlaybackAction {
  const session = useSessionStore();
  const isPlaying = useIsPlaying();
  const isBegun = useSession(hasBegun);
  // A fix that is tried beside the run may need more steps than the run did.
  const second = useSecondSession(session);
  const isStepped = useSession(({ world, opened }) => isStep(world, opened.shownWhen?.after));
  const awaitedByFix = useStore(second ?? session, (state) =>
    second && isStepped ? findAwaitedAction(state) : undefined,
  );
  const awaitedByRun = useSession(findAwaitedAction);
  const awaited = awaitedByFix ?? awaitedByRun;
  const isVote = useIsVoteRun();
  const isInLesson = usePositionStore(({ shown }) => Boolean(shown?.lesson));
  const isPlainProjector = useIsPlainProjector();
  // Details would hide the verdict, and on a phone it also hides the transport's *Pause*.
  const isCovered = usePanelStore(({ uncover }) => uncover !== undefined);
  const canSkip = !useSession(needsUser) && !isVote && !isCovered;

  const toggle = () => togglePlayback(session);
  function getAction(): PanelAction {
    if (awaited !== undefined && isBegun) {
      const action = { label: awaited.label, onPress: () => performStageAction(session, awaited) };
      if (!isStepped) return { ...action, stageActionId: isInLesson ? awaited.id : undefined };
      // Each process keeps its own button, because the learner chooses the order. A projector shows none of those.
      return { ...action, isRunControl: true, ...(isInLesson && !isPlainProjector && { label: 'Step in turn' }) };
    }
    if (isPlaying && canSkip)
      return {
        label: 'Skip to the result',
        isEnterOnly: true,
        isRunControl: true,
        onPress: () => skipToResult(session, rule),
      };
    const label = isPlaying ? 'Pause' : isBegun ? 'Resume' : 'Run it';
    const icon = isPlaying ? <PauseIcon size={18} /> : <PlayIcon size={18} />;
    return { label, icon, isPlayback: true, isRunControl: isPlaying || isBegun, onPress: toggle };
  }
  return { toggle, action: getAction() };
}
