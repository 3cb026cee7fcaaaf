import { memo, type ReactNode } from 'react';
import { isSandbox } from '../../../simulation/scenarios/sandbox.ts';
import type { Scenario } from '../../../simulation/scenarios/types.ts';
import { toSandboxLink } from '../../../state/links.ts';
import { useFollowing, useLiveSession } from '../../../state/liveSession.ts';
import {
  Button,
  ChevronDownIcon,
  ChevronLeftIcon,
  FullScreenIcon,
  IconButton,
  MenuButton,
  type MenuProps,
  MoreIcon,
  ShareIcon,
  VisuallyHidden,
} from '../../../ui/index.ts';
import { inWorldOrder } from '../../../worlds/registry/ids.ts';
import { SANDBOXES } from '../../../worlds/registry/sandboxes.ts';
import { setOpenDrawer } from '../../panels/drawerStore.ts';
import { useSession } from '../../panels/useSession.ts';
import { closeWhy } from '../../panels/whyStore.ts';
import { DeskWall } from '../../presenter/lazyWall.ts';
import { ScenarioMenu } from '../ScenarioMenu.tsx';
import barStyles from '../TopBar.module.css';
import { useIsProjected } from '../useIsProjected.ts';
import styles from './DeskBar.module.css';
import { useDeskCommands } from './useDeskCommands.ts';

type DeskBarProps = {
  readonly isPhone: boolean;
  readonly siteMenu: ReactNode;
  /** The link's theme, which the tabs keep. */
  readonly theme: string | undefined;
  /** A workshop's step, which takes the tabs' place. */
  readonly step: ReactNode;
  readonly onOpen: (scenario: Scenario) => void;
  readonly onShare: () => void;
  readonly onFullscreen: () => void;
};

function openSettings(): void {
  closeWhy();
  setOpenDrawer({ drawer: 'what-if' });
}

/** The top bar under the desk: a tab for each playground, or the name of the scenario that the user keeps playing. */
export const DeskBar = memo(function DeskBar({
  isPhone,
  siteMenu,
  theme,
  step,
  onOpen,
  onShare,
  onFullscreen,
}: DeskBarProps) {
  const live = useLiveSession();
  // A workshop's step leaves a phone's bar no room for *Share*.
  const isCrowded = step !== undefined;
  const shareItems = isCrowded ? [{ id: 'share', label: 'Share', onSelect: onShare }] : [];
  const phoneItems = [...shareItems, ...usePhoneItems()];
  const isProjected = useIsProjected();
  const { showsResult, toggleResult } = useDeskCommands();
  // A projected bar needs its room for the facilitator's menu and a live session's badge.
  const wallItems = isProjected
    ? [{ id: 'result', label: 'Result', checked: showsResult, onSelect: toggleResult }]
    : [];
  return (
    <header className={barStyles.bar}>
      {siteMenu}
      <Title theme={theme} isPhone={isPhone} step={step} />
      <div className={styles.tools}>
        {isProjected && <DeskWall />}
        {live && <live.Badge />}
        {!isPhone && !isProjected && (
          <Button kind="plain" pressed={showsResult} onClick={toggleResult}>
            Result
          </Button>
        )}
        {!isPhone && (
          <Button kind="plain" onClick={openSettings}>
            All settings
          </Button>
        )}
        <MenuButton
          kind="plain"
          label="More"
          hideLabel
          icon={<MoreIcon size={20} />}
          menu={(menu) => <ScenarioMenu menu={menu} onOpen={onOpen} firstItems={isPhone ? phoneItems : wallItems} />}
        />
        {isPhone ? (
          !isCrowded && <IconButton label="Share" icon={<ShareIcon size={20} />} onClick={onShare} />
        ) : (
          <>
            <Button icon={<ShareIcon />} aria-keyshortcuts="S" title="Share (S)" onClick={onShare}>
              Share
            </Button>
            <IconButton label="Full screen" keys="F" icon={<FullScreenIcon />} onClick={onFullscreen} />
          </>
        )}
      </div>
    </header>
  );
});

/** What a larger screen has as buttons. */
function usePhoneItems(): MenuProps['items'] {
  const { isFollowing } = useFollowing();
  const { showsMachine, toggleMachine, showsMessages, toggleMessages, showsResult, toggleResult, startAgain } =
    useDeskCommands();
  return [
    { id: 'settings', label: 'All settings', onSelect: openSettings },
    { id: 'machine', label: 'State machine', checked: showsMachine, onSelect: toggleMachine },
    { id: 'messages', label: 'Messages', checked: showsMessages, onSelect: toggleMessages },
    { id: 'result', label: 'Result', checked: showsResult, onSelect: toggleResult },
    ...(isFollowing ? [] : [{ id: 'again', label: 'Start again', onSelect: startAgain }]),
    'line',
  ];
}

type TitleProps = Pick<DeskBarProps, 'theme' | 'isPhone' | 'step'>;

function Title({ theme, isPhone, step }: TitleProps) {
  const opened = useSession((state) => state.opened);
  const setStageView = useSession((state) => state.setStageView);
  const { showsMessages, showsResult } = useDeskCommands();
  const showsBack = isPhone && (showsMessages || showsResult);
  if (!showsBack && !isSandbox(opened)) return <h1 className={styles.title}>{opened.title}</h1>;
  return (
    <>
      <VisuallyHidden>
        <h1>{opened.title}</h1>
      </VisuallyHidden>
      {showsBack ? (
        <Button kind="plain" icon={<ChevronLeftIcon />} onClick={() => setStageView('picture')}>
          Back to the picture
        </Button>
      ) : step ? (
        <div className={styles.step}>{step}</div>
      ) : (
        <Tabs current={opened} theme={theme} isPhone={isPhone} />
      )}
    </>
  );
}

type TabsProps = Omit<TitleProps, 'step'> & { readonly current: Scenario };

/** Where the tabs don't fit, the style sheet shows the select instead. */
function Tabs({ current, theme, isPhone }: TabsProps) {
  const sandboxes = inWorldOrder(SANDBOXES);
  const toHash = (preset: string) => toSandboxLink(preset, theme);
  return (
    <>
      {!isPhone && (
        <nav className={styles.tabs} aria-label="Playgrounds">
          {sandboxes.map(({ preset, name }) => (
            <a key={preset} href={toHash(preset)} aria-current={preset === current.preset ? 'page' : undefined}>
              {name}
            </a>
          ))}
        </nav>
      )}
      <span className={styles.select}>
        <select
          aria-label="Playground"
          value={current.preset}
          onChange={({ target }) => location.assign(toHash(target.value))}
        >
          {sandboxes.map(({ preset, name }) => (
            <option key={preset} value={preset}>
              {name}
            </option>
          ))}
        </select>
        <ChevronDownIcon size={16} />
      </span>
    </>
  );
}
