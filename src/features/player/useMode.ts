import { useCallback, useState } from 'react';
import { isOnCall } from '../../simulation/scenarios/onCall.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { isRound } from '../../state/gameRound.ts';
import { useFollowing } from '../../state/liveSession.ts';
import { useSession, useSessionStore } from '../panels/useSession.ts';

/** Each mode has a component in `modes.tsx`. */
export type Mode = 'explore' | 'game' | 'onCall' | 'following';

type ModeState = {
  readonly mode: Mode;
  /** Leaves the game or the on-call round for `explore`, until another scenario is opened. */
  readonly dismiss: () => void;
  readonly resume: () => void;
  /** In a lesson, hides any game until `resume`, however often its run is opened meanwhile. */
  readonly deferGame: () => void;
};

/** Derives the playground's mode from the live session and the open scenario. A phone's open sheet hides the game. */
export function useMode(isSheetOpen: boolean, isInLesson: boolean): ModeState {
  const { isFollowing } = useFollowing();
  const scenario = useSession((state) => state.opened);
  const [dismissedScenario, setDismissedScenario] = useState<Scenario>();
  const [isGameDeferred, setGameDeferred] = useState(true);
  const session = useSessionStore();
  const dismiss = useCallback(() => setDismissedScenario(session.getState().opened), [session]);
  const resume = useCallback(() => {
    setDismissedScenario(undefined);
    setGameDeferred(false);
  }, []);
  const deferGame = useCallback(() => setGameDeferred(true), []);
  const isDismissed = dismissedScenario === scenario;
  const isGameHidden = isSheetOpen || (isInLesson && isGameDeferred);

  function getMode(): Mode {
    if (isFollowing) return 'following';
    if (isDismissed) return 'explore';
    if (isRound(scenario) && !isGameHidden) return 'game';
    return isOnCall(scenario) ? 'onCall' : 'explore';
  }

  return { mode: getMode(), dismiss, resume, deferGame };
}
