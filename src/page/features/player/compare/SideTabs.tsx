import type { ReactNode } from 'react';
import { SIDES } from '#engine/simulation/scenarios/compare.ts';
import type { SideName } from '#engine/simulation/scenarios/types.ts';
import type { Session } from '#runs/playback/session.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { hasBegun } from '../../../state/runProgress.ts';
import { cx } from '../../../ui/index.ts';
import { getTabId, Tab } from '../../../ui/TabList.tsx';
import { formatSideHeadline } from '../../session/comparisonHeadline.ts';
import { releasePointerFocus } from '../../session/releasePointerFocus.ts';
import { SessionContext, useSession, useSessionStore, useUnthrottledSession } from '../../session/useSession.ts';
import { useSideLabels } from './openBet.ts';
import { SideMenu } from './SideMenu.tsx';
import styles from './SideTabs.module.css';
import { useDifferingOutcome } from './useDifferingOutcome.ts';

type SideTabsProps = {
  readonly sessions: { readonly [side in SideName]: Session };
  /** The id of the element that holds the pictures. */
  readonly panelId: string;
  /** Controls at the end of the row. */
  readonly children: ReactNode;
};

/** A tab for each side of a comparison, with its name, its menu and its number. It follows the ARIA tabs pattern. */
export function SideTabs({ sessions, panelId, children }: SideTabsProps) {
  const isSwitch = useSession(({ isOneSideShown }) => isOneSideShown);
  const outcome = useDifferingOutcome(sessions.second);
  return (
    <div className={cx(styles.tabs, isSwitch && styles.switch)}>
      {isSwitch && <span className={styles.prompt}>Showing</span>}
      {/* A tab list may contain only tabs, and a menu stands between these. So it owns them by id. */}
      <div
        role="tablist"
        aria-label="Sides of the comparison"
        aria-owns={SIDES.map((side) => getTabId(panelId, side)).join(' ')}
        className={styles.list}
      />
      {SIDES.map((side) => (
        <div key={side} className={styles.half}>
          <SessionContext value={sessions[side]}>
            <SideTab side={side} panelId={panelId} outcome={outcome} />
          </SessionContext>
          {side === 'second' && children}
        </div>
      ))}
    </div>
  );
}

type SideTabProps = { readonly side: SideName; readonly panelId: string; readonly outcome: Outcome | undefined };

function SideTab({ side, panelId, outcome }: SideTabProps) {
  const session = useSessionStore();
  const { selectSide } = session.getState();
  const label = useSideLabels()[side];
  const current = useSession(({ selectedSide }) => selectedSide);
  const isSelected = current === side;
  const isQuestionOpen = useSession((state) => state.opened.question !== undefined && !hasBegun(state));
  const headline = useUnthrottledSession(session, (state) => formatSideHeadline(state, outcome));
  const id = `${panelId}-${side}-number`;
  const onSelect = (next: SideName) => {
    selectSide(next);
    releasePointerFocus();
  };
  return (
    <div className={cx(styles.tab, isSelected && styles.selected)}>
      <Tab tab={side} ids={SIDES} {...{ panelId, current, onSelect }} className={styles.name} aria-describedby={id}>
        {label}
      </Tab>
      <SideMenu side={side} className={styles.menu} />
      <span id={id} className={styles.number}>
        {isQuestionOpen ? '' : headline}
      </span>
    </div>
  );
}
