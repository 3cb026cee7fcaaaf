import { useStore } from 'zustand';
import { comparisonOf } from '../../playback/comparison.ts';
import type { Session } from '../../playback/session.ts';

/** The session of the second side, as long as the scenario of this one has two. */
export function useSecondSide(first: Session): Session | undefined {
  return useStore(comparisonOf(first), (state) => state.second);
}
