import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { CheckIcon, CrossIcon } from '../../ui/index.ts';
import styles from './Program.module.css';
import type { PageStore } from './pageStore.ts';
import { ShareButton } from './ShareButton.tsx';

/** The title, a tab for each level, and the link to the run. A level that lies ahead shows no result, because a wrong program can pass it by luck. */
export function ProgramBar({ store, siteMenu }: { readonly store: PageStore; readonly siteMenu: ReactNode }) {
  const { title, levels } = store.program;
  const { level: current, results, passedLevels, ranCode } = useStore(store);
  return (
    <>
      {siteMenu}
      <h1 className={styles.title}>{title}</h1>
      <nav className={styles.levels} aria-label="Levels">
        {levels.map((level, index) => {
          const isReached = index <= levels.indexOf(current) || passedLevels.includes(level.id);
          const result = isReached
            ? (results[level.id] ?? (passedLevels.includes(level.id) ? 'passed' : undefined))
            : undefined;
          const hasFailed = typeof result === 'number' && index < levels.indexOf(current);
          const status = result === 'passed' ? result : hasFailed ? 'failed' : 'open';
          return (
            <button
              key={level.id}
              type="button"
              aria-current={level === current ? 'step' : undefined}
              aria-label={`Level ${index + 1}, ${level.title}: ${status}`}
              disabled={ranCode === undefined}
              onClick={() => store.selectLevel(level)}
            >
              <i data-status={status}>
                {{ passed: <CheckIcon size={12} />, failed: <CrossIcon size={12} />, open: index + 1 }[status]}
              </i>{' '}
              <span>{level.title}</span>
            </button>
          );
        })}
      </nav>
      <ShareButton store={store} />
    </>
  );
}
