import { useCallback, useEffect, useState } from 'react';
import { isOnCall } from '#engine/simulation/scenarios/onCall.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { isRound } from '../../state/gameRound.ts';
import { useFollowing } from '../../state/liveSession.ts';
import { useSession, useSessionStore } from '../session/useSession.ts';

export type Round = {
  /** Undefined while no round against the clock is shown. */
  readonly kind: 'game' | 'onCall' | undefined;
  /** Leaves the round, until another scenario is opened. */
  readonly dismiss: () => void;
  readonly resume: () => void;
  /** In a lesson, hides any game until `resume`, however often its run is opened meanwhile. */
  readonly deferGame: () => void;
};

/** The game or on-call round that the open scenario is. A phone's open sheet hides the game. */
export function useRound(isSheetOpen: boolean, isInLesson: boolean): Round {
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
  const isGameHidden = isSheetOpen || (isInLesson && isGameDeferred);

  function getKind(): Round['kind'] {
    if (isFollowing || dismissedScenario === scenario) return undefined;
    if (isRound(scenario) && !isGameHidden) return 'game';
    return isOnCall(scenario) ? 'onCall' : undefined;
  }
  const kind = getKind();

  // A slowdown by *Auto* would warn the player, and give them more time.
  const needsFixedSpeed = useSession((state) => state.isAutoSpeed && kind !== undefined);
  useEffect(() => {
    const { speed, setSpeed } = session.getState();
    if (needsFixedSpeed) setSpeed(speed);
  }, [session, needsFixedSpeed]);

  return { kind, dismiss, resume, deferGame };
}
