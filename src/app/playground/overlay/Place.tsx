import styles from './Question.module.css';

/** People in a room hold up so many fingers. */
export function Place({ at }: { readonly at: number }) {
  return (
    <span className={styles.place} aria-hidden="true">
      {at + 1}
    </span>
  );
}
