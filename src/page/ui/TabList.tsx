import type { ComponentProps, KeyboardEvent, ReactNode } from 'react';
import styles from './TabList.module.css';

type Tabs<Id> = { readonly panelId: string; readonly current: Id; readonly onSelect: (id: Id) => void };

export const getTabId = (panelId: string, tab: string): string => `${panelId}-${tab}`;

type TabProps<Id> = Tabs<Id> & { readonly tab: Id; readonly ids: readonly Id[] } & Omit<
    ComponentProps<'button'>,
    'onSelect'
  >;

/** A tab of the ARIA pattern, with automatic activation. */
export function Tab<Id extends string>({ tab, ids, panelId, current, onSelect, ...button }: TabProps<Id>) {
  function onKeyDown(event: KeyboardEvent): void {
    const at = ids.indexOf(tab);
    const index = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: -1 }[event.key];
    // With Alt, the arrows belong to the browser's history.
    if (index === undefined || event.altKey) return;
    event.preventDefault();
    const target = ids.at(index % ids.length)!;
    onSelect(target);
    document.getElementById(getTabId(panelId, target))?.focus();
  }
  return (
    <button
      {...button}
      id={getTabId(panelId, tab)}
      type="button"
      role="tab"
      aria-selected={tab === current}
      aria-controls={panelId}
      tabIndex={tab === current ? 0 : -1}
      onKeyDown={onKeyDown}
      onClick={() => onSelect(tab)}
    />
  );
}

type TabListProps<Id> = Tabs<Id> & { readonly label: string; readonly tabs: readonly { id: Id; label: ReactNode }[] };

export function TabList<Id extends string>({ label, tabs, ...shared }: TabListProps<Id>) {
  return (
    <div className={styles.tabs} role="tablist" aria-label={label}>
      {tabs.map((tab) => (
        <Tab key={tab.id} tab={tab.id} ids={tabs.map(({ id }) => id)} {...shared}>
          {tab.label}
        </Tab>
      ))}
    </div>
  );
}
