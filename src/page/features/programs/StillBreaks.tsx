import { useStore } from 'zustand';
import { keepUnitsAttached } from '#common/format/units.ts';
import { joinLabel } from '#common/utils/text.ts';
import type { Level } from '#worlds/common/programs/program.ts';
import { Button, PlayIcon, WarningIcon } from '../../ui/index.ts';
import type { PageStore } from './pageStore.ts';
import { findRemainingFailure } from './remainingFailure.ts';
import styles from './WorkshopProgram.module.css';

/** Keeps a plan that ends before the program's last level from ending on a green verdict alone. */
export function StillBreaks({ store, planned }: { readonly store: PageStore; readonly planned: readonly Level[] }) {
  const failure = findRemainingFailure(store.program, planned, useStore(store));
  if (failure === undefined) return null;
  if (failure.kind === 'grading') return <p className={styles.stillBreaks}>Trying this code on the later levels …</p>;
  const { level, sentence } = failure;
  return (
    <section className={styles.stillBreaks} aria-label="What still breaks this code" data-failed="">
      <strong role="status">
        <WarningIcon /> {`The level “${level.title}” still breaks this code.`}
      </strong>
      <Button size="small" icon={<PlayIcon />} onClick={() => store.selectLevel(level)}>
        {`Play “${level.title}”`}
      </Button>
      {sentence && <p>{keepUnitsAttached(joinLabel('In one of its runs', sentence))}</p>}
    </section>
  );
}
