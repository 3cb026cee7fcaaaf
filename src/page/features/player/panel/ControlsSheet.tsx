import { type ReactNode, useEffect, useId, useLayoutEffect } from 'react';
import { isNewStory } from '../../../state/navigation.ts';
import type { SheetTab } from '../../../state/sidePanel/sidePanel.machine.ts';
import { openSheet, sendToPanel, useSidePanel } from '../../../state/sidePanel/sidePanel.ts';
import { createIcon } from '../../../ui/createIcon.tsx';
import { Button, ChevronDownIcon, useMediaQuery } from '../../../ui/index.ts';
import { getTabId, TabList } from '../../../ui/TabList.tsx';
import { useSession, useSessionStore } from '../../session/useSession.ts';
import { DareDots } from '../dares/lazyDares.ts';
import styles from './PlaygroundPanel.module.css';

const SlidersIcon = createIcon(<path d="M3 6h14M3 14h14M7 3.5v5M13 11.5v5" />);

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

/** Beside the picture, the sheet takes nothing from it. But it would hide an incident's form. */
const useIsAlwaysOpen = (): boolean => useMediaQuery('(orientation: landscape)') && !isNewStory();

type ControlsSheetProps = {
  readonly panels: Record<SheetTab, ReactNode>;
  /** What shows while the sheet is closed. */
  readonly children: ReactNode;
};

/** A playground's controls on a phone. The picture shrinks to make room for them, so nothing is covered. */
export function ControlsSheet({ panels, children }: ControlsSheetProps) {
  const id = useId();
  const session = useSessionStore();
  const isOpen = useSidePanel((panel) => panel.isSheetOpen);
  const tab = useSidePanel((panel) => panel.sheetTab);
  const isAlwaysOpen = useIsAlwaysOpen();
  const linkedDare = useSession((state) => state.linkedDare);
  useLayoutEffect(() => () => sendToPanel({ type: 'sheet.reset' }), []);
  useLayoutEffect(() => {
    if (linkedDare?.isNew) sendToPanel({ type: 'sheet.prepare', tab: 'dares' });
  }, [linkedDare]);
  // Only the picture fits above the sheet.
  useEffect(
    () =>
      session.subscribe(({ stageView }, before) => {
        if (stageView !== before.stageView && stageView !== 'picture') sendToPanel({ type: 'sheet.close' });
      }),
    [session],
  );
  if (!isOpen && !isAlwaysOpen) return children;
  const current = panels[tab] ? tab : 'breakIt';
  return (
    <>
      <div className={styles.tabs}>
        <TabList
          label="Controls"
          panelId={id}
          tabs={TABS.filter((one) => panels[one.id])}
          current={current}
          onSelect={openSheet}
        />
      </div>
      <div id={id} className={styles.tabPanel} role="tabpanel" aria-labelledby={getTabId(id, current)}>
        {panels[current]}
      </div>
    </>
  );
}

export function ControlsToggle({ isCovered }: { readonly isCovered: boolean }) {
  const isShown = useSidePanel((panel) => panel.isSheetOpen) && !isCovered;
  if (useIsAlwaysOpen()) return null;
  return (
    <Button
      kind="plain"
      icon={isShown ? <ChevronDownIcon /> : <SlidersIcon />}
      aria-expanded={isShown}
      onClick={() => (isShown ? sendToPanel({ type: 'sheet.close' }) : openSheet())}
    >
      Controls
    </Button>
  );
}
