import { useStore } from 'zustand';
import { type Level, listEarlierLevels } from '#worlds/common/programs/program.ts';
import { CheckIcon, ChevronDownIcon, CrossIcon, MenuButton, useIsPhone } from '../../ui/index.ts';
import styles from './Program.module.css';
import type { PageStore } from './pageStore.ts';
import type { SubmittedStore } from './submittedStore.ts';

/** More tabs don't fit a laptop with their names, or a phone at all. */
const MAX_FULL_TABS = 7;

type Props = {
  readonly store: PageStore | SubmittedStore;
  readonly levels: readonly Level[];
};

/** A tab for each level. A level that lies ahead shows no result, because a wrong program can pass it by luck. */
export function LevelTabs({ store, levels }: Props) {
  const { level: current, results, passedLevels, ranCode } = useStore(store);
  const isPhone = useIsPhone();
  const isCrowded = levels.length > MAX_FULL_TABS;
  const earlier = listEarlierLevels(store.program, current);

  function getStatus(level: Level): 'passed' | 'failed' | 'open' {
    const result = results[level.id];
    const isEarlier = earlier.includes(level);
    if (typeof result === 'number') return isEarlier ? 'failed' : 'open';
    if (passedLevels.includes(level.id)) return 'passed';
    return result === 'passed' && (isEarlier || level === current) ? 'passed' : 'open';
  }
  const tabs = levels.map((level, index) => ({ level, number: index + 1, status: getStatus(level) }));

  if (isPhone && isCrowded) {
    const position = levels.includes(current) ? `${levels.indexOf(current) + 1} of ${levels.length}: ` : '';
    const label = position + current.title;
    const items = tabs.map(({ level, number, status }) => ({
      id: level.id,
      label: `${number}. ${level.title}${status === 'open' ? '' : ` (${status})`}`,
      onSelect: () => store.selectLevel(level),
    }));
    return (
      <nav className={styles.levelMenu} aria-label="Levels" inert={ranCode === undefined}>
        <MenuButton kind="plain" label={label} aria-label={label} items={items}>
          {label} <ChevronDownIcon size={14} />
        </MenuButton>
      </nav>
    );
  }
  return (
    <nav className={styles.levels} aria-label="Levels" data-crowded={isCrowded}>
      {tabs.map(({ level, number, status }) => (
        <button
          key={level.id}
          type="button"
          title={level.title}
          aria-current={level === current ? 'step' : undefined}
          aria-label={`Level ${number}, ${level.title}: ${status === 'open' ? 'not passed yet' : status}`}
          disabled={ranCode === undefined}
          onClick={() => store.selectLevel(level)}
        >
          <i data-status={status}>
            {{ passed: <CheckIcon size={12} />, failed: <CrossIcon size={12} />, open: number }[status]}
          </i>{' '}
          <span>{level.title}</span>
        </button>
      ))}
    </nav>
  );
}
