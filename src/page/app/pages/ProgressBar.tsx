import page from './page.module.css';
import styles from './WorkshopsPage.module.css';

/** A row's progress in words, above one segment for each stage or level. */
export function ProgressBar({ label, reached }: { readonly label: string; readonly reached: readonly boolean[] }) {
  return (
    <div>
      <p className={page.muted}>{label}</p>
      <div className={styles.bar} aria-hidden="true">
        {reached.map((isReached, index) => (
          <span key={index} className={isReached ? styles.reached : undefined} />
        ))}
      </div>
    </div>
  );
}
