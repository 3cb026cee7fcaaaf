import { create } from 'zustand';
import type { Scenario } from '../simulation/scenarios/types.ts';

/** The runs that have revealed the answer to their question since the page was loaded. */
export const useAnsweredStore = create<{ readonly runs: readonly Scenario[] }>(() => ({ runs: [] }));

export function markAnswered(run: Scenario): void {
  useAnsweredStore.setState((state) => (state.runs.includes(run) ? state : { runs: [...state.runs, run] }));
}
