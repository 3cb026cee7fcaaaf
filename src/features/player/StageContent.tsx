import { useCallback, useMemo } from 'react';
import type { Session } from '../../playback/session.ts';
import type { StageView } from '../../simulation/scenarios/stageView.ts';
import { getOfferedViews, getShownView } from '../../state/offeredViews.ts';
import { useIsPhone } from '../../ui/index.ts';
import { setOpenDrawer } from '../panels/drawerStore.ts';
import { PanelBoundary } from '../panels/PanelBoundary.tsx';
import { useIsVoteRun } from '../panels/useIsVoteRun.ts';
import { isShallowEqual, useSession, useSessionStore } from '../panels/useSession.ts';
import { CanSwitchViewContext } from '../panels/viewSwitching.ts';
import { ComparisonView, STAGE_COMPONENTS } from './stageViews.ts';
import { useFontScale } from './useFontScale.ts';
import type { Mode } from './useMode.ts';

/** The heights of the overlay's top and bottom rows before scaling. The picture stays clear of them. */
const ACTIONS_HEIGHT_PX = 52;
const CAPTION_HEIGHT_PX = 48;
/** Kept free throughout a run in which people vote, so that the picture neither moves nor is covered. */
const VOTE_CARD_HEIGHT_PX = 94;
const NO_INSETS = { top: 0, bottom: 0 };

export type StageViewState = {
  readonly current: StageView;
  readonly offered: readonly StageView[];
  readonly select: (view: StageView) => void;
  readonly selectNext: () => void;
};

/** The view that the stage shows, and those to which the user can switch. A game has only the picture. */
export function useStageView(isGame: boolean): StageViewState {
  const session = useSessionStore();
  const isPhone = useIsPhone();
  const current = useSession((state) => (isGame ? 'picture' : getShownView(state)));
  const offered = useSession(
    (state): readonly StageView[] => (isGame ? ['picture'] : getOfferedViews(state)),
    isShallowEqual,
  );
  const select = useCallback(
    (view: StageView) => {
      session.getState().setStageView(view);
      // On a phone an open sheet covers the stage.
      if (isPhone) setOpenDrawer(undefined);
    },
    [session, isPhone],
  );
  const selectNext = useCallback(() => {
    if (offered.length > 1) select(offered[offered.indexOf(getShownView(session.getState())) + 1] ?? 'picture');
  }, [session, offered, select]);
  return useMemo(() => ({ current, offered, select, selectNext }), [current, offered, select, selectNext]);
}

type StageContentProps = {
  readonly mode: Mode;
  /** The stage leaves a row free for the caption. */
  readonly hasCaption: boolean;
  readonly view: StageViewState;
  /** The other run of a comparison. */
  readonly secondSession: Session | undefined;
};

/** The run in its current view, or the pictures of a comparison. */
export function StageContent({ mode, hasCaption, view, secondSession }: StageContentProps) {
  const isPhone = useIsPhone();
  const fontScale = useFontScale();
  const isGame = mode === 'game';
  // The desk's tools have a row of their own.
  const hasActionRow = !useSession((state) => state.hasDesk) && !isPhone;
  const bottomPx = (hasCaption ? CAPTION_HEIGHT_PX : 0) + (useIsVoteRun() && !isPhone ? VOTE_CARD_HEIGHT_PX : 0);
  const insets = useMemo(
    () =>
      isGame
        ? NO_INSETS
        : {
            top: hasActionRow ? ACTIONS_HEIGHT_PX * fontScale : 0,
            bottom: bottomPx * fontScale,
          },
    [isGame, hasActionRow, fontScale, bottomPx],
  );
  if (secondSession !== undefined && view.current === 'picture')
    return <ComparisonView second={secondSession} isPhone={isPhone} hasCaption={hasCaption} />;
  const View = STAGE_COMPONENTS[view.current];
  return (
    <PanelBoundary name="the stage">
      <CanSwitchViewContext value={view.offered.length > 1}>
        <View insets={insets} canSeek={mode !== 'following' && mode !== 'onCall'} />
      </CanSwitchViewContext>
    </PanelBoundary>
  );
}
