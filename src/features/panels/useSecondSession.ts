import { useStore } from 'zustand';
import { getComparison } from '../../playback/comparison.ts';
import type { Session } from '../../playback/session.ts';

/** The second session of a comparison; undefined if the scenario is not a comparison. */
export function useSecondSession(first: Session): Session | undefined {
  return useStore(getComparison(first), (state) => state.second);
}
