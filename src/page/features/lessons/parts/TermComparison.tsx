import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
import styles from './parts.module.css';

/** Maps Lockstep's terms to those of systems that the reader may know. */
export function TermComparison({ pairs, beside }: NonNullable<WorkshopContent['names']>) {
  return (
    <dl className={styles.names}>
      {pairs.map(({ ours, theirs, is }) => (
        <div key={ours}>
          <dt>
            <code translate="no">{ours}</code> <span className={styles.muted}>{`${beside}: ${theirs}`}</span>
          </dt>
          <dd>{is}</dd>
        </div>
      ))}
    </dl>
  );
}
