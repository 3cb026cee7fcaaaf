import { useStore } from 'zustand';
import { CheckIcon, CrossIcon } from '../../ui/index.ts';
import type { Level } from '../../worlds/shared/programs/program.ts';
import styles from './Program.module.css';
import type { PageStore } from './pageStore.ts';
import type { SubmittedStore } from './submittedStore.ts';

/** A tab for each level. A level that lies ahead shows no result, because a wrong program can pass it by luck. */
export function LevelTabs({
  store,
  levels,
}: {
  readonly store: PageStore | SubmittedStore;
  readonly levels: readonly Level[];
}) {
  const { level: current, results, passedLevels, ranCode } = useStore(store);
  return (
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
  );
}
