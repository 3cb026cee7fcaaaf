import { type CSSProperties, useCallback, useEffect, useMemo, useState } from 'react';
import { useToolInstruction } from '../../features/desk/Hint.tsx';
import { Pane, usePaneAddress } from '../../features/desk/Pane.tsx';
import { Tools, UndoButton } from '../../features/desk/Tools.tsx';
import { CanRevealAnswersContext } from '../../features/panels/answerReveal.ts';
import { bottomRowRef } from '../../features/panels/overlayRows.ts';
import { PanelBoundary } from '../../features/panels/PanelBoundary.tsx';
import type { SceneController } from '../../features/panels/Stage/index.ts';
import { Transport } from '../../features/panels/Transport/index.ts';
import { useToolReset } from '../../features/panels/toolStore.ts';
import { useSecondSession } from '../../features/panels/useSecondSession.ts';
import { useSession } from '../../features/panels/useSession.ts';
import { useWhyQuery } from '../../features/panels/whyStore.ts';
import { useResumeAfterAnswer } from '../../features/player/desk/useResumeAfterAnswer.ts';
import { ActionRow } from '../../features/player/overlay/ActionRow.tsx';
import { Caption } from '../../features/player/overlay/Caption.tsx';
import { Why } from '../../features/player/overlay/lazyWhy.ts';
import type { PlaygroundLayoutProps } from '../../features/player/PlaygroundLayout.tsx';
import { ComparisonView, STAGE_COMPONENTS } from '../../features/player/stageViews.ts';
import { useFontScale } from '../../features/player/useFontScale.ts';
import { useKeyboardShortcuts } from '../../features/player/useKeyboardShortcuts.ts';
import { getComparison } from '../../playback/comparison.ts';
import { createPlayer } from '../../playback/player.ts';
import type { StageChoice } from '../../simulation/scenarios/linkFormat.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { createLink } from '../../state/links.ts';
import { getShownView } from '../../state/offeredViews.ts';
import { hasBegun } from '../../state/runProgress.ts';
import { cx, useMediaQuery } from '../../ui/index.ts';
import styles from './EmbedLayout.module.css';
import { OpenInPlaygroundLink } from './OpenInPlaygroundLink.tsx';

/** Heights of the overlay's rows, before scaling by `unit`. */
const ACTIONS_PX = 52;
const CAPTION_PX = 48;

/** These commands exist only in the full playground. */
const NO_OP_COMMANDS = {
  share: () => {},
  qr: () => {},
  drawer: () => {},
  fullscreen: () => {},
  nextView: () => {},
  isTimed: false,
  isGame: false,
};

const neverRevealAnswers = () => false;

/** Layout of an iframe embed: actions or the desk's tools, stage, caption and timeline. It persists nothing. */
export function EmbedLayout({ session, link }: PlaygroundLayoutProps) {
  const unit = useFontScale();
  const isNarrow = useMediaQuery('(max-width: 46rem)');
  const isShort = useMediaQuery('(max-height: 22rem)');
  const isSmall = isNarrow || isShort;
  const whyQuery = useWhyQuery();
  const hasDesk = useSession((state) => state.hasDesk);
  const instruction = useToolInstruction();
  const paneAddress = usePaneAddress();
  const comparison = getComparison(session);
  const second = useSecondSession(session);
  // An embed has no switch: its author chose the view.
  const stageView = useSession(getShownView);
  const showsComparison = second !== undefined && stageView === 'picture';
  const StageComponent = STAGE_COMPONENTS[stageView];
  // Load the caption chunk only when there is something to show.
  const needsCaption =
    useSession((state) => hasBegun(state) || state.notice !== undefined) || link.notice !== undefined;
  const [sceneController, setSceneController] = useState<Pick<SceneController, 'findFreeArea'>>();

  useEffect(() => {
    const player = createPlayer(comparison.playable);
    return () => player.destroy();
  }, [comparison]);

  useKeyboardShortcuts(session, NO_OP_COMMANDS);
  useResumeAfterAnswer(session);
  useToolReset(session, false);

  const { theme, ui } = link.view;
  const onOpen = useCallback(
    (scenario: Scenario, viewMicros?: number, choice?: StageChoice) => {
      const href = createLink(scenario, { theme, ui, stageView, ...choice });
      if (href === undefined) return;
      session.getState().open(scenario, { viewMicros, stageView, ...choice });
      session.getState().play();
      // Replace the entry, because the Back button belongs to the host page.
      history.replaceState(history.state, '', href);
    },
    [session, theme, ui, stageView],
  );
  const insets = useMemo(() => ({ top: isShort ? 0 : ACTIONS_PX * unit, bottom: CAPTION_PX * unit }), [isShort, unit]);

  return (
    <CanRevealAnswersContext value={neverRevealAnswers}>
      <div className={styles.layout} style={{ '--unit': unit } as CSSProperties}>
        <div className={cx(styles.stage, showsComparison && styles.sides)}>
          <PanelBoundary name="the stage">
            {!showsComparison ? (
              <StageComponent insets={insets} onController={setSceneController} />
            ) : (
              <ComparisonView second={second} isPhone={isSmall} />
            )}
          </PanelBoundary>
          {paneAddress !== undefined && <Pane address={paneAddress} className={styles.pane} />}
          <div className={styles.layer}>
            <div ref={bottomRowRef} className={styles.caption}>
              {needsCaption && <Caption link={link} hasPicture={stageView === 'picture'} />}
            </div>
            {whyQuery && (
              <Why
                query={whyQuery}
                sceneController={sceneController}
                place={isSmall ? 'sheet' : 'card'}
                onOpen={onOpen}
              />
            )}
          </div>
        </div>
        <div className={cx(styles.actions, isSmall && styles.small)}>
          {hasDesk ? (
            <>
              <Tools />
              <UndoButton />
              <p className={styles.hint}>{`${instruction}.`}</p>
            </>
          ) : (
            <ActionRow place={isSmall ? 'bottom' : 'stage'} />
          )}
        </div>
        <div className={styles.transport}>
          <PanelBoundary name="the transport">
            <Transport isPrimary />
          </PanelBoundary>
        </div>
        <OpenInPlaygroundLink />
      </div>
    </CanRevealAnswersContext>
  );
}
