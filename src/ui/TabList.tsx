import type { KeyboardEvent, ReactNode } from 'react';
import styles from './TabList.module.css';

type TabListProps<Id extends string> = {
  readonly label: string;
  /** The id of the tab panel. Each tab has the id `${panelId}-${id}`. */
  readonly panelId: string;
  readonly tabs: readonly { readonly id: Id; readonly label: ReactNode }[];
  readonly current: Id;
  readonly onSelect: (id: Id) => void;
};

/** Tabs that follow the ARIA pattern, with automatic activation. */
export function TabList<Id extends string>({ label, panelId, tabs, current, onSelect }: TabListProps<Id>) {
  function onKeyDown(event: KeyboardEvent): void {
    const at = tabs.findIndex(({ id }) => id === current);
    const target = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: -1 }[event.key];
    if (target === undefined) return;
    event.preventDefault();
    const { id } = tabs.at(target % tabs.length)!;
    onSelect(id);
    document.getElementById(`${panelId}-${id}`)?.focus();
  }
  return (
    <div className={styles.tabs} role="tablist" aria-label={label} onKeyDown={onKeyDown}>
      {tabs.map(({ id, label }) => (
        <button
          key={id}
          id={`${panelId}-${id}`}
          type="button"
          role="tab"
          aria-selected={id === current}
          aria-controls={panelId}
          tabIndex={id === current ? 0 : -1}
          onClick={() => onSelect(id)}
        >
          {label}
        </button>
      ))}
    </div>
  );
}
