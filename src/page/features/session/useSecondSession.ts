import { useStore } from 'zustand';
import { getComparison } from '#runs/playback/comparison.ts';
import type { Session } from '#runs/playback/session.ts';

/** The second session of a comparison; undefined if the scenario is not a comparison. */
export function useSecondSession(first: Session): Session | undefined {
  return useStore(getComparison(first), (state) => state.second);
}

/** The session of a comparison's selected side, or of the single run. */
export function useSelectedSession(first: Session): Session {
  const second = useSecondSession(first);
  const isSecondSelected = useStore(first, (state) => state.selectedSide === 'second');
  return (isSecondSelected && second) || first;
}
