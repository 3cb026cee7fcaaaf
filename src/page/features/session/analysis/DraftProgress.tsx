import { useStore } from 'zustand';
import type { StoreApi } from 'zustand/vanilla';
import styles from './DraftProgress.module.css';

/** A bar below the sentence that says what we're waiting for. `progress` is in percent. */
export function DraftProgress({ progress }: { readonly progress: StoreApi<number> }) {
  const percent = useStore(progress);
  return <progress className={styles.bar} aria-label="Replaying the run" max={100} value={percent || undefined} />;
}
