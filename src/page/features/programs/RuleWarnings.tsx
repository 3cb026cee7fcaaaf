import { useStore } from 'zustand';
import { formatWarningPlace, getWarningKey } from '#runs/grader/programs/ruleWarnings.ts';
import type { RuleWarning } from '#worlds/common/programs/program.ts';
import { WarningIcon } from '../../ui/index.ts';
import { Label } from '../../ui/Label.tsx';
import { listRuleWarnings, type ProgramStore } from './programStore.ts';
import styles from './RuleWarnings.module.css';

/** The rules that the code breaks in any graded run, whereas the editor marks only those of the run on the stage. */
export function RuleWarnings({ store }: { readonly store: ProgramStore }) {
  const state = useStore(store);
  const warnings = listRuleWarnings(store.program, state);
  if (warnings.length === 0) return null;

  /** Names the level that the sentence is about, unless that is the open one. */
  function describeSource(warning: RuleWarning): string {
    const source = store.program.levels.find(({ id }) => state.warnings?.[id]?.includes(warning));
    return source === undefined || source === state.level ? '' : `In the level “${source.title}”: `;
  }

  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard must be able to scroll it.
    <ul className={styles.warnings} aria-label="Warnings" tabIndex={0}>
      {warnings.map((warning) => (
        <li key={getWarningKey(warning)}>
          <WarningIcon />
          <span>
            <Label>{formatWarningPlace(warning, state.ranCode)}</Label> {describeSource(warning)}
            {warning.sentence}
          </span>
        </li>
      ))}
    </ul>
  );
}
