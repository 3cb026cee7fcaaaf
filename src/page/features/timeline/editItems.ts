import { useMemo } from 'react';
import { capitalize } from '#common/utils/text.ts';
import type { Command } from '#engine/simulation/kernel/types.ts';
import { sideBySide } from '#engine/simulation/scenarios/sideBySide.ts';
import { getPlayground } from '../../state/worldModules.ts';
import { type MenuItem, useIsPhone } from '../../ui/index.ts';
import { useOpenVariant } from '../session/openVariant.ts';
import { useSession, useSessionStore } from '../session/useSession.ts';
import { nameGesture } from './actionLabels.ts';
import { withControlLabels } from './controlLabels.ts';
import { nameRuns } from './runNames.ts';
import { startAgain } from './startAgain.ts';

/** After an edit in the past, the ways to the run that it replaced. */
export function useOtherRunItems(): readonly MenuItem[] {
  const session = useSessionStore();
  const openVariant = useOpenVariant();
  const previous = useSession(({ previousRun }) => previousRun?.scenario);
  const scenario = useSession((state) => state.scenario);
  const names = useMemo(() => {
    const state = session.getState();
    const fixes = state.isPlayground ? getPlayground(scenario).fixes : [];
    const name = (commands: readonly Command[]) => nameGesture(commands, { world: withControlLabels(state), fixes });
    return previous && nameRuns(previous.script, scenario.script, name);
  }, [session, previous, scenario]);
  if (previous === undefined) return [];
  const compare = () => {
    const { viewMicros } = session.getState();
    const comparison = sideBySide(previous, scenario, {
      first: capitalize(names?.first ?? 'previous run'),
      second: capitalize(names?.second ?? 'current run'),
    });
    openVariant(comparison, { viewMicros, selectedSide: 'second', showsBoth: true });
  };
  const label = names ? `Show the run ${names.first}` : 'Show the previous run';
  const swap = { id: 'swap', label, onSelect: session.getState().swapRunA };
  return scenario.compare ? [swap] : [swap, { id: 'beside', label: 'Side by side', onSelect: compare }];
}

/** The commands on the user's edits that have no button. Both ⋯ and the time menu list them, because an embed has no ⋯. */
export function useEditItems(): readonly MenuItem[] {
  const session = useSessionStore();
  const isPhone = useIsPhone();
  const { canUndo, canRedo, undo, redo } = session.getState();
  return [
    isPhone && canUndo && { id: 'undo', label: 'Undo', onSelect: undo },
    canRedo && { id: 'redo', label: 'Redo', onSelect: redo },
    isPhone && { id: 'again', label: 'Start again', onSelect: () => startAgain(session) },
    ...useOtherRunItems(),
  ].filter((item) => item !== false);
}
