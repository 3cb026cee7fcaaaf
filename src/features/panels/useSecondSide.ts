import { useStore } from 'zustand';
import { comparisonOf } from '../../playback/comparison.ts';
import type { Session } from '../../playback/session.ts';

/** The second session of a comparison; undefined if the scenario is not a comparison. */
export function useSecondSide(first: Session): Session | undefined {
  return useStore(comparisonOf(first), (state) => state.second);
}
