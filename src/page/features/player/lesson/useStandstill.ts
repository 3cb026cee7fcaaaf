import { useEffect } from 'react';
import type { Goal } from '#engine/curriculum/goal.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { getStandstillMicros } from '../../lessons/goalAttempt.ts';
import { useSession, useSessionStore } from '../../session/useSession.ts';

/** Pauses the run `playsForMs` after each press. Returns whether the latest press has yet to play out. */
export function useStandstill(goal: Goal, start: Scenario): boolean {
  const session = useSessionStore();
  const { isFollowing } = useFollowing();
  useEffect(() => {
    if (isFollowing) return;
    return session.subscribe(({ scenario, viewMicros, playing, autoPause }, before) => {
      const standstill = getStandstillMicros(goal, start, scenario);
      if (standstill === undefined || !playing) return;
      // Only on arrival, so that the next press can start playback from there.
      if (before.viewMicros < standstill && viewMicros >= standstill) autoPause();
    });
  }, [session, goal, start, isFollowing]);
  return useSession(({ scenario, viewMicros }) => viewMicros < (getStandstillMicros(goal, start, scenario) ?? 0));
}
