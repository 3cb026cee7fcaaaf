import { useMemo } from 'react';
import type { StageView } from '#engine/simulation/scenarios/stageView.ts';
import { getShownView } from '../../../state/offeredViews.ts';
import { discardDetails, useSidePanel } from '../../../state/sidePanel/sidePanel.ts';
import { useIsPhone } from '../../../ui/index.ts';
import { useSession, useSessionStore } from '../../session/useSession.ts';

export type StageViewState = {
  readonly current: StageView;
  readonly offered: readonly StageView[];
  readonly select: (view: StageView) => void;
  readonly selectNext: () => void;
};

/** The view that the stage shows: the chosen one, or the picture if the mode lacks it. */
export function useStageView(offered: readonly StageView[]): StageViewState {
  const session = useSessionStore();
  const isPhone = useIsPhone();
  const current = useSession(({ stageView }) => (offered.includes(stageView) ? stageView : 'picture'));
  return useMemo(() => {
    function select(view: StageView): void {
      const state = session.getState();
      state.setStageView(view);
      // The picture marks a process only while its card is open.
      const isLeftOver = state.selection?.kind === 'address' && useSidePanel.getState().card?.kind !== 'process';
      if (view === 'picture' && isLeftOver) state.select(undefined);
      // On a phone an open sheet covers the stage.
      if (isPhone) discardDetails();
    }
    function selectNext(): void {
      if (offered.length > 1) select(offered[offered.indexOf(getShownView(session.getState())) + 1] ?? 'picture');
    }
    return { current, offered, select, selectNext };
  }, [session, isPhone, current, offered]);
}
