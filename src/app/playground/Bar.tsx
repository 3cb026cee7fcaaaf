import { memo, type ReactNode, useMemo, useState } from 'react';
import { Ask } from '../../features/authoring/Ask.tsx';
import { Signed } from '../../features/authoring/Signed.tsx';
import { useSecondSide } from '../../features/panels/useSecondSide.ts';
import { useFrame, useSession, useTheSession } from '../../features/panels/useSession.ts';
import type { StageView } from '../../simulation/scenarios/stageView.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { isChangedRun } from '../../state/changed.ts';
import { isRound } from '../../state/isRound.ts';
import { hasBegun } from '../../state/isShown.ts';
import { useLiveSession } from '../../state/liveSession.ts';
import { Button, FullScreenIcon, IconButton, MenuButton, MoreIcon, ShareIcon } from '../../ui/index.ts';
import styles from './Bar.module.css';
import { Common } from './compare/Common.tsx';
import { ScenarioMenu } from './ScenarioMenu.tsx';
import { ViewSwitch } from './ViewSwitch.tsx';

export type BarProps = {
  readonly isPhone: boolean;
  readonly siteMenu: ReactNode;
  readonly onOpen: (scenario: Scenario) => void;
  readonly onShare: () => void;
  readonly onFullscreen: () => void;
  /** Undefined where there is nothing to choose. */
  readonly view: StageView | undefined;
  readonly onView: (view: StageView) => void;
};

/** The one bar: the way to the rest of the site, the scenario, the one number in words, Share, full screen. It never wraps. */
export const Bar = memo(function Bar({ siteMenu, onShare, onFullscreen, view, onView, ...menu }: BarProps) {
  const live = useLiveSession();
  return (
    <header className={styles.bar}>
      {siteMenu}
      <div className={styles.left}>
        <ScenarioName {...menu} />
        {!menu.isPhone && <Signed />}
      </div>
      <Headline isShort={menu.isPhone} />
      <div className={styles.tools}>
        {live && <live.Badge />}
        {menu.isPhone ? (
          <>
            {view && <ViewSwitch isPhone view={view} onView={onView} />}
            <IconButton label="Share" icon={<ShareIcon size={20} />} onClick={onShare} />
          </>
        ) : (
          <>
            {view && <ViewSwitch view={view} onView={onView} />}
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

/** The one number; where each of two sides has its own, what both have in common. */
function Headline({ isShort }: { readonly isShort: boolean }) {
  if (useSecondSide(useTheSession()) === undefined) return <OneNumber isShort={isShort} />;
  return (
    <p className={styles.headline}>
      <Common isShort={isShort} />
    </p>
  );
}

function OneNumber({ isShort }: { readonly isShort: boolean }) {
  const world = useSession((state) => state.world);
  const id = useSession((state) => state.scenario.headline);
  const title = useSession((state) => state.scenario.title);
  const isOpen = useSession((state) => state.opened.question !== undefined && !hasBegun(state));
  const frame = useFrame(250);
  // "0 jobs lost" would tell what is going to happen. On a phone the title has no other place.
  const words = isOpen ? (isShort ? title : '') : world.headline(id ?? '', frame.figures, isShort);
  return (
    <p className={styles.headline} title={words}>
      {unbroken(words)}
    </p>
  );
}

/** The scenario's name, and behind it its menu. */
function ScenarioName({ isPhone, onOpen }: Pick<BarProps, 'isPhone' | 'onOpen'>) {
  const opened = useSession((state) => state.opened);
  const scenario = useSession((state) => state.scenario);
  const isChanged = useMemo(() => !isRound(scenario) && isChangedRun(opened, scenario), [opened, scenario]);
  const [isAsking, setAsking] = useState(false);
  return (
    <h1 className={styles.name}>
      <MenuButton
        kind="plain"
        label={isChanged ? `${scenario.title} (changed)` : scenario.title}
        hideLabel={isPhone}
        icon={isPhone && <MoreIcon size={20} />}
        menu={(menu) => <ScenarioMenu {...{ menu, onOpen }} onAsk={() => setAsking(true)} />}
      />
      {isAsking && <Ask onClose={() => setAsking(false)} />}
    </h1>
  );
}

/** A number stays on one line with its word. */
const unbroken = (words: string): string => words.replace(/(\d) (?=[a-z])/g, '$1\u00a0');
