import type { LinkView } from '#engine/simulation/scenarios/linkFormat.ts';
import type { Session } from '#runs/playback/session.ts';
import { getPermanentUrl, type LiveHost } from '../../../state/absoluteUrl.ts';
import { isRound } from '../../../state/gameRound.ts';
import { useRememberedLog } from '../../../state/importedLogStore.ts';
import { createAddress, createPublicLink } from '../../../state/links.ts';
import { useFollowing, useLiveSession } from '../../../state/liveSession.ts';
import { navigate } from '../../../state/navigation.ts';
import { usePositionStore } from '../../../state/positionStore.ts';
import { getRepositoryLinks } from '../../../state/repository.ts';
import { to } from '../../../state/route.ts';
import { openDetails, useSidePanel } from '../../../state/sidePanel/sidePanel.ts';
import { writeStoryLink } from '../../../state/storyLink.ts';
import { getMomentKeys } from '../../../state/viewLink.ts';
import { Menu, type MenuItem, type MenuProps, useIsPhone, useIsTouchScreen } from '../../../ui/index.ts';
import { areSingleKeysEnabled, setSingleKeysEnabled } from '../../session/singleKeys.ts';
import { useSessionStore } from '../../session/useSession.ts';
import { editStory } from '../../story/editStory.ts';
import { useEditItems } from '../../timeline/editItems.ts';
import { useIsViolated } from '../details/useDetails.ts';
import { useNavigationContext } from '../navigationContext.ts';
import type { StageViewState } from '../stage/useStageView.ts';
import type { Commands } from '../useCommands.ts';
import { getViewItems } from './ViewSwitch.tsx';
import { useProgramHref, useTourHref } from './worldLinks.ts';

export type MoreMenuProps = {
  readonly view: StageViewState;
  readonly commands: Commands;
  readonly isGame: boolean;
  readonly hasShare: boolean;
  readonly hasBuild: boolean;
  readonly hasTour: boolean;
  /** No title lists the related scenarios. */
  readonly hasScenarios: boolean;
};

export type Placement = Omit<MenuProps, 'items'>;
export type Next = 'time' | 'scenarios' | 'story' | 'log';

type ItemsProps = MoreMenuProps & { readonly menu: Placement; readonly open: (next: Next) => void };

/** The menu behind ⋯. It isn't part of the first load. */
export default function MoreMenuItems({
  menu,
  open,
  view,
  commands,
  isGame,
  hasShare,
  hasBuild,
  hasTour,
  hasScenarios,
}: ItemsProps) {
  const session = useSessionStore();
  const live = useLiveSession();
  const isPhone = useIsPhone();
  const isTouchScreen = useIsTouchScreen();
  const { isFollowing } = useFollowing();
  const programHref = useProgramHref();
  const tourHref = useTourHref();
  const { theme } = useNavigationContext().linkView;
  const editItems = useEditItems();
  const violation = useIsViolated() ? 'A guarantee is violated.' : undefined;
  const { scenario, isPlayground } = session.getState();
  const log = useRememberedLog(scenario.start);
  const controlsRun = !isFollowing && !isGame && view.offered.length > 0;
  const areKeysOn = areSingleKeysEnabled();
  const repository = getRepositoryLinks();

  /** A lesson or a room must stay open, so there the editor lies over the player. */
  function tellStory(): void {
    const state = session.getState();
    const isInLesson =
      useSidePanel.getState().details?.tab === 'editor' || Boolean(usePositionStore.getState().shown?.lesson);
    state.pause();
    if (isInLesson || live !== undefined) open('story');
    else editStory(state, { ...getMomentKeys(state), theme });
  }

  const groups: readonly (readonly (MenuItem | false | undefined)[])[] = [
    isPhone ? getViewItems(view).map(({ sentence: _, ...item }) => item) : [],
    [
      isPhone && {
        id: 'details',
        label: 'Details',
        sentence: violation,
        onSelect: () => openDetails({ tab: 'what-if' }),
      },
      (isPlayground || scenario.story !== undefined) && !isFollowing && getStoryItem(session, theme),
      log && { id: 'log', label: 'Your log’s report', onSelect: () => open('log') },
      hasTour &&
        tourHref !== undefined &&
        !isFollowing && { id: 'tour', label: 'How it works', onSelect: () => navigate(tourHref) },
      hasBuild && !isFollowing && { id: 'build', label: 'Build it yourself', onSelect: () => navigate(programHref) },
      hasShare && { id: 'share', label: 'Share', onSelect: commands.share },
      controlsRun && isPhone && { id: 'time', label: 'Time and speed …', onSelect: () => open('time') },
      ...(controlsRun ? editItems : []),
      !isPhone && {
        id: 'fullscreen',
        label: 'Full screen',
        onSelect: commands.toggleFullscreen,
      },
      hasScenarios && { id: 'scenarios', label: 'Scenarios …', onSelect: () => open('scenarios') },
      { id: 'limits', label: 'What this does not model', onSelect: () => navigate(to.worldLimits(scenario.world)) },
    ],
    [
      !isFollowing &&
        !isRound(scenario) && {
          id: 'tell',
          label: scenario.story ? 'Edit the story' : 'Tell the story',
          sentence: 'Add your own headline, steps, names and bet.',
          onSelect: tellStory,
        },
      !isFollowing && { id: 'editor', label: 'Lesson editor', onSelect: () => openDetails({ tab: 'editor' }) },
    ],
    [
      !isTouchScreen && {
        id: 'keys',
        label: `Turn single-letter shortcuts ${areKeysOn ? 'off' : 'on'}`,
        sentence: areKeysOn ? 'Press ? to see them all.' : 'Alt+K still plays and pauses.',
        onSelect: () => setSingleKeysEnabled(!areKeysOn),
      },
      repository && {
        id: 'report',
        label: 'Report an issue with this scenario',
        sentence: 'Opens GitHub, with a link to this moment filled in.',
        onSelect: () => window.open(repository.newIssue(getCurrentRunUrl(session, live)), '_blank', 'noopener'),
      },
    ],
  ];
  const items = groups
    .map((group) => group.filter((item) => !!item))
    .flatMap((group) => (group.length === 0 ? [] : ['line' as const, ...group]));
  return <Menu {...menu} items={items.slice(1)} />;
}

/** Opens the story of the run up to the moment in view. */
function getStoryItem(session: Session, theme: LinkView['theme']): MenuItem {
  const openStory = () => {
    const state = session.getState();
    const link = writeStoryLink(state, { ...getMomentKeys(state), theme }, createAddress);
    if (link !== undefined) navigate(link);
  };
  return { id: 'story', label: 'What happened?', onSelect: openStory };
}

/** A link to the current run and playback time. Falls back to the page's URL if the run can't be encoded. */
function getCurrentRunUrl(session: Session, live: LiveHost): string {
  const state = session.getState();
  const link = createPublicLink(state.scenario, getMomentKeys(state));
  return link === undefined ? location.href : getPermanentUrl(link, live);
}
