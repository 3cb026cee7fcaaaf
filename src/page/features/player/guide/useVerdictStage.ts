import { useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { isRound } from '../../../state/gameRound.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import type { VerdictRule } from '../../../state/runProgress.ts';
import { useSidePanel, useWhyQuery } from '../../../state/sidePanel/sidePanel.ts';
import { useIsPhone } from '../../../ui/index.ts';
import type { PanelAction } from '../../lessons/panelStore.ts';
import { playToVerdict, type VerdictMoment } from '../../session/playToVerdict.ts';
import { useIsPlaying, useSessionStore } from '../../session/useSession.ts';
import type { FinishedRun } from './runPhase.machine.ts';
import type { RunPhase } from './useRunPhase.ts';

type VerdictStageOptions = {
  readonly rule?: VerdictRule | undefined;
  /** The verdict gives numbers of the moment at which the run revealed its answer. */
  readonly hasMoment: boolean;
  /** The Result view shows the verdict better than the picture does. */
  readonly hasEvidence: boolean;
  /** How long a run that has played to its verdict keeps its picture before the Result view, in wall time. */
  readonly pictureMs?: number;
  /** The run was opened at its verdict on purpose, and not by a link to one of its moments. */
  readonly opensAtVerdict?: boolean | undefined;
};

type VerdictStage = {
  readonly moment: VerdictMoment | undefined;
  /** A phone has room for either the panel's text or the timeline. */
  readonly showsTimeline: boolean;
  /** Leads from the timeline back to the verdict. */
  readonly showVerdict: PanelAction;
};

/** Makes the stage show what the verdict says, its moment and its evidence, until the user plays on. */
export function useVerdictStage({ phase, finished }: RunPhase, options: VerdictStageOptions): VerdictStage {
  const { rule, hasMoment, hasEvidence, pictureMs = 0, opensAtVerdict = false } = options;
  const session = useSessionStore();
  const { isFollowing } = useFollowing();
  const isPhone = useIsPhone();
  const isPlaying = useIsPlaying();
  const { world, scenario, stageView } = session.getState();
  const isVerdict = phase === 'verdict';
  const isGame = isRound(scenario);
  const moment =
    isVerdict && hasMoment && !isGame ? playToVerdict(world, finished?.scenario ?? scenario, rule) : undefined;

  // A link to the Result view was made at the verdict.
  const isWanted = (run: FinishedRun) =>
    run.arrival === 'played' || opensAtVerdict || isGame || (run.arrival === 'opened' && stageView === 'result');
  const [attention, setAttention] = useState({ finished, isOnVerdict: true });
  if (attention.finished !== finished) setAttention({ finished, isOnVerdict: !finished || isWanted(finished) });
  else if (isVerdict && isPlaying && attention.isOnVerdict && !isFollowing)
    setAttention({ finished, isOnVerdict: false });
  const isOnVerdict = isVerdict && (isFollowing ? !isPlaying : attention.isOnVerdict);

  function seekToMoment(): void {
    const state = session.getState();
    // A missed goal has a moment too, if `isLost` can end it early.
    const isDecisive = moment !== undefined && (moment.isRevealed || rule?.isLost !== undefined);
    if (isDecisive && !state.playing && state.scenario === finished?.scenario && !isFollowing)
      state.seek(moment.atMicros);
  }
  // Playback may have stopped a frame away from the moment whose numbers the verdict gives.
  const alignPlayback = useEffectEvent(() => finished?.arrival === 'played' && seekToMoment());
  useLayoutEffect(() => void (moment && alignPlayback()), [moment]);

  // *Why?* and the cards point at the picture.
  const hasCard = useSidePanel(({ card }) => card !== undefined);
  const isAsking = useWhyQuery() !== undefined || hasCard;
  const isPictureHeld = useIsPictureHeld(finished, pictureMs);
  useResultView(isOnVerdict && hasEvidence && !isPictureHeld && !isAsking && !isFollowing);

  function showVerdict(): void {
    session.getState().autoPause();
    seekToMoment();
    setAttention({ finished, isOnVerdict: true });
  }
  return {
    moment,
    showsTimeline: isPhone && (phase === 'run' || (isVerdict && !isOnVerdict)),
    showVerdict: { label: 'Show the verdict', onPress: showVerdict },
  };
}

function useIsPictureHeld(finished: FinishedRun | undefined, pictureMs: number): boolean {
  const [released, setReleased] = useState<FinishedRun>();
  const isHeld = pictureMs > 0 && finished?.arrival === 'played' && finished !== released;
  useEffect(() => {
    if (!isHeld) return;
    const timer = setTimeout(() => setReleased(finished), pictureMs);
    return () => clearTimeout(timer);
  }, [isHeld, finished, pictureMs]);
  return isHeld;
}

/** Replaces the picture with the Result view while `isShown`. It leaves any view that the user or the step has chosen. */
function useResultView(isShown: boolean): void {
  const session = useSessionStore();
  const switchedRun = useRef<Scenario>(undefined);
  useLayoutEffect(() => {
    const { opened, stageView, setStageView } = session.getState();
    if (isShown && stageView === 'picture') {
      switchedRun.current = opened;
      setStageView('result');
    } else if (!isShown && switchedRun.current === opened) {
      switchedRun.current = undefined;
      if (stageView === 'result') setStageView('picture');
    }
  }, [session, isShown]);
}
