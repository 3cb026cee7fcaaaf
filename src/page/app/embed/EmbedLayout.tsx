import { type CSSProperties, useCallback, useState } from 'react';
import type { StageChoice } from '#engine/simulation/scenarios/linkFormat.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { FloatingCard } from '../../features/cards/FloatingCard.tsx';
import { BreakControls } from '../../features/controls/Controls.tsx';
import { Announcer } from '../../features/player/Announcer.tsx';
import { Caption } from '../../features/player/caption/Caption.tsx';
import type { PlayerProps } from '../../features/player/Player.tsx';
import { ACTIONS_TITLE, RecordedRule, useScenarioControls } from '../../features/player/panel/ScenarioActions.tsx';
import { getPlayerParts } from '../../features/player/playerParts.ts';
import { Notice } from '../../features/player/stage/Notice.tsx';
import { RunView } from '../../features/player/stage/RunView.tsx';
import { StageOverlay } from '../../features/player/stage/StageOverlay.tsx';
import { useKeyboardShortcuts } from '../../features/player/useKeyboardShortcuts.ts';
import { usePlayback } from '../../features/player/usePlayback.ts';
import { CanRevealAnswersContext } from '../../features/session/answerReveal.ts';
import { useFontScale } from '../../features/session/layout/useFontScale.ts';
import { PanelBoundary } from '../../features/session/PanelBoundary.tsx';
import { useSession } from '../../features/session/useSession.ts';
import type { SceneController } from '../../features/stage/index.ts';
import { ToolPicker } from '../../features/stage/tools/ToolPicker.tsx';
import { useToolReset } from '../../features/stage/tools/toolStore.ts';
import { useToolInstruction } from '../../features/stage/tools/useToolInstruction.ts';
import { Transport } from '../../features/timeline/index.ts';
import { Why } from '../../features/why/lazyWhy.ts';
import { createLink } from '../../state/links.ts';
import { getShownView } from '../../state/offeredViews.ts';
import { hasBegun } from '../../state/runProgress.ts';
import { useWhyQuery } from '../../state/sidePanel/sidePanel.ts';
import { lazyComponent, PopoverButton, useMediaQuery } from '../../ui/index.ts';
import styles from './EmbedLayout.module.css';
import { OpenInPlaygroundLink } from './OpenInPlaygroundLink.tsx';

// Most embeds have no story, and shouldn't wait for its code.
const StoryLink = lazyComponent('the link to the story', () => import('./StoryLink.tsx'), {
  silent: true,
  preload: false,
});

/** These commands exist only in the full playground. */
const NO_OP_COMMANDS = {
  share: () => {},
  qr: () => {},
  details: () => {},
  fullscreen: () => {},
  nextView: () => {},
  isTimed: false,
  isGame: false,
};

const neverRevealAnswers = () => false;

/** The player's parts in an iframe: tools and actions, caption, stage and timeline. It persists nothing. */
export function EmbedLayout({ session, link }: PlayerProps) {
  const unit = useFontScale();
  const isSmall = useMediaQuery('(max-width: 46rem), (max-height: 22rem)');
  const isTiny = useMediaQuery('(max-width: 26rem), (max-height: 22rem)');
  // Too narrow for all the tools beside the link to the story.
  const isNarrow = useMediaQuery('(max-width: 35rem)');
  const mode = useSession(({ isPlayground }) => (isPlayground ? 'playground' : 'scenario'));
  const hasStory = useSession(({ isPlayground, opened }) => isPlayground && opened.script.length > 0);
  const { tools, actions } = getPlayerParts({ mode, phase: 'run', screen: isTiny ? 'phone' : 'laptop', role: 'embed' });
  const whyQuery = useWhyQuery();
  const instruction = useToolInstruction();
  // An embed has no switch: its author chose the view.
  const stageView = useSession(getShownView);
  const hasPicture = stageView === 'picture';
  // The narration's worker loads only when there is something to show.
  const needsCaption = useSession(hasBegun) || instruction !== undefined;
  const [sceneController, setSceneController] = useState<Pick<SceneController, 'findFreeArea'>>();

  usePlayback(session);
  useToolReset(session, false);
  useKeyboardShortcuts(session, NO_OP_COMMANDS);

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

  return (
    <CanRevealAnswersContext value={neverRevealAnswers}>
      <div className={styles.layout} style={{ '--unit': unit } as CSSProperties}>
        <div className={styles.tools}>
          {hasPicture && <ToolPicker isFolded={tools === 'folded' || (hasStory && isNarrow)} />}
          {actions !== 'none' && <Actions isSmall={isSmall} />}
          <RecordedRule />
          {hasStory && <StoryLink linkView={link.view} />}
        </div>
        <div className={styles.caption} data-view={stageView}>
          {needsCaption && <Caption hint={hasPicture ? instruction : undefined} showsWatch={hasPicture} canResume />}
        </div>
        <div className={styles.stage}>
          <RunView view={stageView} isSmall={isSmall} onController={setSceneController} />
          <StageOverlay>
            <Notice link={link} />
          </StageOverlay>
          {whyQuery && (
            <Why
              query={whyQuery}
              sceneController={sceneController}
              place={isSmall ? 'sheet' : 'card'}
              onOpen={onOpen}
            />
          )}
        </div>
        <FloatingCard className={styles.card} />
        <div className={styles.transport}>
          <PanelBoundary name="the playback controls">
            <Transport isPrimary />
            <Announcer />
          </PanelBoundary>
        </div>
        <OpenInPlaygroundLink />
      </div>
    </CanRevealAnswersContext>
  );
}

/** A small embed has room for one button, and the other actions are in a popover. */
function Actions({ isSmall }: { readonly isSmall: boolean }) {
  const { buttons, sliders } = useScenarioControls();
  if (!isSmall) return <BreakControls buttons={buttons} sliders={sliders} />;
  return (
    <>
      <BreakControls buttons={buttons.slice(0, 1)} sliders={[]} />
      {(buttons.length > 1 || sliders.length > 0) && (
        <PopoverButton label="More" title={ACTIONS_TITLE}>
          {() => (
            <div className={styles.more}>
              <BreakControls buttons={buttons.slice(1)} sliders={sliders} />
            </div>
          )}
        </PopoverButton>
      )}
    </>
  );
}
