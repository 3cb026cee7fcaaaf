import { type ReactNode, useId, useLayoutEffect, useState } from 'react';
import { useFollowing } from '../../../state/liveSession.ts';
import { useIsPhone } from '../../../ui/index.ts';
import { TabList } from '../../../ui/TabList.tsx';
import { BreakControls, ControlGroup, RepairButtons } from '../../controls/Controls.tsx';
import { FixControls } from '../../controls/FixControls.tsx';
import { usePlayground } from '../../controls/usePlayground.ts';
import { StepButtons } from '../../panels/Cards/StepButtons.tsx';
import { PlayButton, UndoButton } from '../../panels/Transport/index.ts';
import { useSession } from '../../panels/useSession.ts';
import { hasDares } from '../dares/hasDares.ts';
import { DareCard, DareDots } from '../dares/lazyDares.ts';
import styles from './PlaygroundPanel.module.css';
import { SetupPicker } from './SetupPicker.tsx';

type PlaygroundPanelProps = {
  /** A workshop's last step, which a phone opens at its dares. */
  readonly isStep: boolean;
  /** Without it, the panel has no set-up picker. */
  readonly onSelectSetup: ((preset: string) => void) | undefined;
};

/** A dare, *Break it* and *Fix it*. A phone shows one of them at a time. */
export function PlaygroundPanel({ isStep, onSelectSetup }: PlaygroundPanelProps) {
  const playground = usePlayground();
  const isPhone = useIsPhone();
  const repairButtons = playground.buttons.filter(({ repairParameter }) => repairParameter !== undefined);
  const faultButtons = playground.buttons.filter((button) => !repairButtons.includes(button));
  const breakIt = (
    <ControlGroup title="Break it">
      <BreakControls buttons={faultButtons} sliders={playground.sliders} />
    </ControlGroup>
  );
  const fixIt = (
    <ControlGroup title="Fix it">
      <RepairButtons buttons={repairButtons} cleanupButton={playground.cleanupButton} />
      <FixControls />
    </ControlGroup>
  );
  const dares = useSession(hasDares) && (
    <div className={styles.dare}>
      <DareCard />
    </div>
  );
  const setups = onSelectSetup && <SetupPicker onSelect={onSelectSetup} />;
  if (isPhone)
    return (
      <Dock
        panels={{
          breakIt,
          fixIt,
          dares: dares && (
            <>
              {setups}
              {dares}
            </>
          ),
        }}
        first={isStep ? 'dares' : 'breakIt'}
      />
    );
  return (
    <>
      {setups}
      {dares}
      {breakIt}
      {fixIt}
    </>
  );
}

const TABS = [
  { id: 'breakIt', label: 'Break it' },
  { id: 'fixIt', label: 'Fix it' },
  {
    id: 'dares',
    label: (
      <span className={styles.daresTab}>
        Dares <DareDots />
      </span>
    ),
  },
] as const;
type TabId = (typeof TABS)[number]['id'];

function Dock({ panels, first }: { readonly panels: Record<TabId, ReactNode>; readonly first: TabId }) {
  const id = useId();
  const { isFollowing } = useFollowing();
  const [chosen, setChosen] = useState(first);
  const linkedDare = useSession((state) => state.linkedDare);
  useLayoutEffect(() => {
    if (linkedDare?.isNew) setChosen('dares');
  }, [linkedDare]);
  const current = panels[chosen] ? chosen : 'breakIt';
  return (
    <>
      <div id={id} className={styles.tabPanel} role="tabpanel" aria-labelledby={`${id}-${current}`}>
        {panels[current]}
      </div>
      <div className={styles.dock}>
        {!isFollowing && <PlayButton kind="plain" />}
        {!isFollowing && <StepButtons isIcon />}
        <TabList
          label="Controls"
          panelId={id}
          tabs={TABS.filter((tab) => panels[tab.id])}
          current={current}
          onSelect={setChosen}
        />
        {!isFollowing && <UndoButton />}
      </div>
    </>
  );
}
