import { sideBySide } from '../../../simulation/scenarios/sideBySide.ts';
import type { MenuItem } from '../../../ui/index.ts';
import { useSession, useSessionStore } from '../../panels/useSession.ts';

/** After an edit in the past, the ways to the run that it replaced. */
export function useOtherRunItems(): readonly MenuItem[] {
  const session = useSessionStore();
  const previous = useSession(({ previousRun }) => previousRun?.scenario);
  const isCompared = useSession(({ scenario }) => scenario.compare !== undefined);
  if (previous === undefined) return [];
  const compare = () => {
    const { scenario, viewMicros, open } = session.getState();
    const comparison = sideBySide(previous, scenario, { first: 'Before', second: 'Now' });
    open(comparison, { viewMicros, selectedSide: 'second', showsBoth: true });
  };
  const swap = { id: 'swap', label: 'The other run', onSelect: session.getState().swapRunA };
  return isCompared ? [swap] : [swap, { id: 'beside', label: 'Side by side', onSelect: compare }];
}
