import { memo, type ReactNode } from 'react';
import { useLiveSession } from '../../../state/liveSession.ts';
import { closeDetails, openDetails, useOpenDetails } from '../../../state/sidePanel/sidePanel.ts';
import {
  Button,
  cx,
  FullScreenIcon,
  IconButton,
  LinkButton,
  ShareIcon,
  useIsPhone,
  VisuallyHidden,
} from '../../../ui/index.ts';
import { PlaygroundProjector } from '../../presenter/lazyProjector.ts';
import { useIsNarrowerThan } from '../../session/layout/useFontScale.ts';
import { useIsProjected } from '../../session/layout/useIsProjected.ts';
import { useAuthoredText } from '../../session/useAuthoredText.ts';
import { useIsViolated } from '../details/useDetails.ts';
import type { PlayerParts } from '../playerParts.ts';
import { MoreMenu } from './MoreMenu.tsx';
import type { MoreMenuProps } from './MoreMenuItems.tsx';
import { useRunTitle } from './ScenarioMenu.tsx';
import styles from './TopBar.module.css';
import { setTitleSlot } from './titleSlot.ts';
import { ViewSwitch } from './ViewSwitch.tsx';
import { TitleMenu, WorldTabs } from './WorldTabs.tsx';
import { useProgramHref, useTourHref } from './worldLinks.ts';

/** The width from which the bar has room for all four views: beside a title, and what tabs, a live badge and the two links add. */
const MIN_WIDTH_REM = { title: 62, tabs: 14, badge: 9, build: 4, tour: 5 };

type TopBarProps = Pick<
  PlayerParts,
  'title' | 'hasMenus' | 'hasScenarioList' | 'hasNextWorkshop' | 'hasPlaygroundProjector'
> &
  Omit<MoreMenuProps, 'hasScenarios' | 'hasShare' | 'hasBuild' | 'hasTour'> & {
    readonly siteMenu: ReactNode;
    /** A lesson's program hides the run that the menus are about. */
    readonly hasProgram: boolean;
    /** The link's theme, which the tabs keep. */
    readonly theme: string | undefined;
  };

/** The playgrounds' tabs or a title, then the views, *Details*, *How it works*, *Build*, *Share* and ⋯. A phone has the first four in ⋯. */
export const TopBar = memo(function TopBar(props: TopBarProps) {
  const {
    title,
    hasMenus,
    hasProgram,
    hasScenarioList,
    hasNextWorkshop,
    hasPlaygroundProjector,
    siteMenu,
    theme,
    ...menu
  } = props;
  const { view, commands, isGame } = menu;
  const hasRunMenus = hasMenus && !hasProgram;
  const live = useLiveSession();
  const isPhone = useIsPhone();
  const isProjected = useIsProjected();
  const minWidthRem =
    MIN_WIDTH_REM.title + (title === 'tabs' ? MIN_WIDTH_REM.tabs : 0) + (live ? MIN_WIDTH_REM.badge : 0);
  const isNarrow = useIsNarrowerThan(minWidthRem);
  const hasBuildLink =
    !useIsNarrowerThan(minWidthRem + MIN_WIDTH_REM.build) && title === 'tabs' && !isPhone && !isProjected;
  const hasTourLink = !useIsNarrowerThan(minWidthRem + MIN_WIDTH_REM.build + MIN_WIDTH_REM.tour) && hasBuildLink;
  const programHref = useProgramHref();
  const tourHref = useTourHref();
  // A live session's badge, or the button to the next workshop, takes the place of *Share* on a phone.
  const isCrowded = isPhone && (live !== undefined || hasNextWorkshop);
  return (
    <>
      {hasMenus && siteMenu}
      {!hasProgram && <Heading />}
      <div className={styles.title}>
        {title === 'tabs' && <WorldTabs theme={theme} />}
        {title === 'menu' && <TitleMenu theme={theme} />}
        {title === 'lesson' && <div ref={setTitleSlot} className={styles.title} />}
      </div>
      {isProjected && hasPlaygroundProjector && <PlaygroundProjector />}
      {live && <live.Badge />}
      {hasRunMenus && !isPhone && (
        <>
          <ViewSwitch {...view} isFolded={isNarrow} />
          <DetailsButton />
          {hasTourLink && tourHref && (
            <LinkButton kind="plain" href={tourHref} title="A short tour">
              How it works
            </LinkButton>
          )}
          {hasBuildLink && (
            <LinkButton kind="plain" href={programHref} title="Write the code yourself">
              Build
            </LinkButton>
          )}
        </>
      )}
      {hasRunMenus && !isCrowded && (
        <Button
          kind="plain"
          icon={<ShareIcon size={18} />}
          aria-label="Share"
          aria-keyshortcuts="S"
          title="Share (S)"
          onClick={commands.share}
        >
          {isPhone ? undefined : 'Share'}
        </Button>
      )}
      {hasRunMenus && (
        <MoreMenu
          {...menu}
          hasShare={isCrowded}
          hasBuild={!hasBuildLink && title !== 'lesson'}
          hasTour={!hasTourLink && title !== 'lesson'}
          hasScenarios={hasScenarioList || isGame}
        />
      )}
      {!hasRunMenus && isProjected && (
        <IconButton label="Full screen" keys="F" icon={<FullScreenIcon />} onClick={commands.toggleFullscreen} />
      )}
    </>
  );
});

function Heading() {
  return (
    <VisuallyHidden>
      <h1 {...useAuthoredText('title')}>{useRunTitle()}</h1>
    </VisuallyHidden>
  );
}

function DetailsButton() {
  const isOpen = useOpenDetails() !== undefined;
  const isMarked = useIsViolated();
  return (
    <Button
      kind="plain"
      className={cx(isMarked && styles.violated)}
      title={isMarked ? 'A guarantee is violated' : undefined}
      aria-expanded={isOpen}
      data-opens-details=""
      onClick={({ detail }) => (isOpen ? closeDetails() : openDetails({ tab: 'what-if', takesFocus: detail === 0 }))}
    >
      Details
    </Button>
  );
}
