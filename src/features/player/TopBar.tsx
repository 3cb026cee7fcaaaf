import { memo, type ReactNode, useMemo, useState } from 'react';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { isRound } from '../../state/gameRound.ts';
import { useLiveSession } from '../../state/liveSession.ts';
import { hasBegun } from '../../state/runProgress.ts';
import { isChangedRun } from '../../state/scenarioChanges.ts';
import {
  Button,
  cx,
  FullScreenIcon,
  IconButton,
  MenuButton,
  MoreIcon,
  ShareIcon,
  VisuallyHidden,
} from '../../ui/index.ts';
import { ScenarioByline } from '../authoring/ScenarioByline.tsx';
import { usePanelStore } from '../lessons/sidebarStore.ts';
import { useIsPlainWall } from '../lessons/wallContext.ts';
import { useHeadline, useSession } from '../panels/useSession.ts';
import { QuestionDialog } from './lazyAuthoring.ts';
import { ScenarioMenu } from './ScenarioMenu.tsx';
import type { StageViewState } from './StageContent.tsx';
import styles from './TopBar.module.css';
import { ViewMenu, ViewSwitch } from './ViewSwitch.tsx';

export type TopBarProps = {
  readonly isPhone: boolean;
  readonly siteMenu: ReactNode;
  readonly onOpen: (scenario: Scenario) => void;
  readonly onShare: () => void;
  readonly onFullscreen: () => void;
  readonly view: StageViewState;
};

const useIsStepVariant = (): boolean => usePanelStore(({ isStepVariant = false }) => isStepVariant);

/** A step that is all text hides the run, and so also the run's figures and views. */
const useIsRunHidden = (): boolean => usePanelStore(({ layout }) => layout === 'page');

/** The playground's top bar: site menu, scenario name, headline metric, Share and full screen. Its height is fixed. */
export const Bar = memo(function TopBar({ siteMenu, onShare, onFullscreen, view, ...menu }: TopBarProps) {
  const live = useLiveSession();
  const isStepVariant = useIsStepVariant();
  const isRunHidden = useIsRunHidden();
  const isPlainWall = useIsPlainWall();
  return (
    <header className={styles.bar}>
      {isPlainWall ? (
        <HiddenTitle />
      ) : (
        <>
          {siteMenu}
          <div className={styles.left}>
            <ScenarioName {...menu} />
            {!menu.isPhone && !isStepVariant && <ScenarioByline />}
          </div>
        </>
      )}
      {isRunHidden ? <p className={styles.headline} /> : <Headline isShort={menu.isPhone} />}
      <div className={styles.tools}>
        {live && <live.Badge />}
        {menu.isPhone ? (
          <>
            <ViewMenu {...view} />
            <IconButton label="Share" icon={<ShareIcon size={20} />} onClick={onShare} />
          </>
        ) : (
          <>
            {!isRunHidden && !isPlainWall && <ViewSwitch {...view} />}
            {!isPlainWall && (
              <Button icon={<ShareIcon />} aria-keyshortcuts="S" title="Share (S)" onClick={onShare}>
                Share
              </Button>
            )}
            <IconButton label="Full screen" keys="F" icon={<FullScreenIcon />} onClick={onFullscreen} />
          </>
        )}
      </div>
    </header>
  );
});

type LessonBarProps = Pick<TopBarProps, 'siteMenu' | 'view'> & {
  /** Receives the portal target for the step menu. */
  readonly menuSlotRef: (slot: HTMLElement | null) => void;
  readonly explore: ReactNode;
  /** Adds the run's headline metric. */
  readonly isRunning: boolean;
};

/** A phone's top bar during a lesson. The usual one returns with *Explore*. */
export function LessonBar({ siteMenu, menuSlotRef, view, explore, isRunning }: LessonBarProps) {
  const live = useLiveSession();
  return (
    <header className={styles.bar} data-running={isRunning || undefined}>
      {siteMenu}
      <HiddenTitle />
      <div ref={menuSlotRef} className={styles.steps} />
      {isRunning && <Headline isShort />}
      {live && <live.Badge />}
      <LessonViewSwitch view={view} isCompact={isRunning || live !== undefined} />
      {explore}
    </header>
  );
}

/** The page's heading, for a bar that doesn't show the scenario's name. */
function HiddenTitle() {
  const title = useSession((state) => state.opened.title);
  return (
    <VisuallyHidden>
      <h1>{title}</h1>
    </VisuallyHidden>
  );
}

const LESSON_VIEWS = ['picture', 'result'] as const;

/** One press leads from a verdict's evidence to the picture and back. A crowded bar has room only for the menu. */
function LessonViewSwitch({ view, isCompact }: { readonly view: StageViewState; readonly isCompact: boolean }) {
  const isRunHidden = useIsRunHidden();
  if (isRunHidden || !view.offered.includes('result')) return null;
  const isListed = LESSON_VIEWS.some((listed) => listed === view.current);
  return isCompact || !isListed ? <ViewMenu {...view} /> : <ViewSwitch {...view} offered={LESSON_VIEWS} />;
}

/** On a phone, two lines of the large font hold this many characters. */
const MAX_LARGE_HEADLINE_LENGTH = 24;

/** The headline metric. In a comparison, each side's tab shows its own. */
function Headline({ isShort }: { readonly isShort: boolean }) {
  const title = useSession((state) => state.scenario.title);
  const isQuestionOpen = useSession((state) => state.opened.question !== undefined && !hasBegun(state));
  const isCompared = useSession(({ scenario }) => scenario.compare !== undefined);
  const headline = useHeadline(isShort);
  // "0 jobs lost" would give away the outcome. A phone shows the title instead, which has no other place there.
  const text = isQuestionOpen || isCompared ? (isShort ? title : '') : headline;
  return (
    <p className={cx(styles.headline, text.length > MAX_LARGE_HEADLINE_LENGTH && styles.long)} title={text}>
      {withNonBreakingSpaces(text)}
    </p>
  );
}

/** The scenario's name, which opens the scenario menu. */
function ScenarioName({ isPhone, onOpen }: Pick<TopBarProps, 'isPhone' | 'onOpen'>) {
  const opened = useSession((state) => state.opened);
  const scenario = useSession((state) => state.scenario);
  const isChanged = useMemo(() => !isRound(scenario) && isChangedRun(opened, scenario), [opened, scenario]);
  const isStepVariant = useIsStepVariant();
  const [isAsking, setAsking] = useState(false);
  return (
    <h1 className={styles.name}>
      <MenuButton
        kind="plain"
        label={isChanged && !isStepVariant ? `${scenario.title} (changed)` : scenario.title}
        hideLabel={isPhone}
        icon={isPhone && <MoreIcon size={20} />}
        menu={(menu) => <ScenarioMenu menu={menu} onOpen={onOpen} onEditQuestion={() => setAsking(true)} />}
      />
      {isAsking && <QuestionDialog onClose={() => setAsking(false)} />}
    </h1>
  );
}

/** Joins each number to the following word with a non-breaking space. */
const withNonBreakingSpaces = (text: string): string => text.replace(/(\d) (?=[a-z])/g, '$1\u00a0');
