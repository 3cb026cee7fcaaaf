import type { KeyboardEvent, ReactNode } from 'react';
import type { Session } from '../../../playback/session.ts';
import { SIDES } from '../../../simulation/scenarios/compare.ts';
import type { SideName } from '../../../simulation/scenarios/types.ts';
import { hasBegun } from '../../../state/runProgress.ts';
import { cx } from '../../../ui/index.ts';
import { SessionContext, useHeadline, useSession, useSessionStore } from '../../panels/useSession.ts';
import { releasePointerFocus } from '../releasePointerFocus.ts';
import { SideMenu } from './SideMenu.tsx';
import styles from './SideTabs.module.css';

type SideTabsProps = {
  readonly sessions: { readonly [side in SideName]: Session };
  /** The id of the element that holds the pictures. */
  readonly panelId: string;
  /** Controls at the end of the row. */
  readonly children: ReactNode;
};

export const getTabId = (panelId: string, side: SideName): string => `${panelId}-${side}`;

/** A tab for each side of a comparison, with its name, its menu and its number. It follows the ARIA tabs pattern. */
export function SideTabs({ sessions, panelId, children }: SideTabsProps) {
  return (
    <div className={styles.tabs}>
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
            <SideTab side={side} panelId={panelId} />
          </SessionContext>
          {side === 'second' && children}
        </div>
      ))}
    </div>
  );
}

function SideTab({ side, panelId }: { readonly side: SideName; readonly panelId: string }) {
  const { selectSide } = useSessionStore().getState();
  const label = useSession(({ scenario }) => scenario.compare?.[side].label);
  const isSelected = useSession(({ selectedSide }) => selectedSide === side);
  const isHidden = useSession(({ isOneSideShown }) => isOneSideShown) && !isSelected;
  const isQuestionOpen = useSession((state) => state.opened.question !== undefined && !hasBegun(state));
  const headline = useHeadline(true);
  const id = getTabId(panelId, side);

  function onKeyDown(event: KeyboardEvent): void {
    const other = side === 'first' ? 'second' : 'first';
    const targets: Record<string, SideName> = { ArrowLeft: other, ArrowRight: other, Home: 'first', End: 'second' };
    const target = targets[event.key];
    // With Alt, the arrows belong to the browser's history.
    if (target === undefined || event.altKey) return;
    event.preventDefault();
    selectSide(target);
    document.getElementById(getTabId(panelId, target))?.focus();
  }

  return (
    <div className={cx(styles.tab, isSelected && styles.selected, isHidden && styles.hidden)}>
      <button
        id={id}
        type="button"
        role="tab"
        aria-selected={isSelected}
        aria-controls={panelId}
        aria-describedby={`${id}-number`}
        tabIndex={isSelected ? 0 : -1}
        className={styles.name}
        onClick={() => {
          selectSide(side);
          releasePointerFocus();
        }}
        onKeyDown={onKeyDown}
      >
        {label}
      </button>
      <SideMenu side={side} className={styles.menu} />
      <span id={`${id}-number`} className={styles.number}>
        {isQuestionOpen ? '' : headline}
      </span>
    </div>
  );
}
