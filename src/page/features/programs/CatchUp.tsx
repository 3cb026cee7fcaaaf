import { useState } from 'react';
import { useStore } from 'zustand';
import type { Level } from '#worlds/common/programs/program.ts';
import { Button } from '../../ui/index.ts';
import type { BrowserStore } from './browserStore.ts';
import styles from './WorkshopProgram.module.css';

/** Offers the code from which a workshop's step starts, to someone who has never passed one of the `earlier` levels. */
export function CatchUp({ store, earlier }: { readonly store: BrowserStore; readonly earlier: readonly Level[] }) {
  const { results, passedLevels, mistake, code } = useStore(store);
  const missed = earlier.find(({ id }) => !passedLevels.includes(id));
  // Each *Run* empties the results, and the editor must not jump then.
  const [hasFailed, setFailed] = useState(false);
  if (missed === undefined) return null;
  if (!hasFailed && (mistake !== undefined || typeof results[missed.id] === 'number')) setFailed(true);
  const { title, solution } = earlier.at(-1)!;
  if (!hasFailed || code === solution) return null;
  return (
    <div className={styles.catchUp}>
      <p>
        You haven’t passed “{missed.title}” yet. To catch up, use our solution up to “{title}”.
      </p>
      <Button
        size="small"
        title="You can get your own code back from “Versions”."
        onClick={() => store.replaceCode(solution)}
      >
        Use a solution
      </Button>
    </div>
  );
}
