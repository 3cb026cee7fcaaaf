import type { LessonContent } from '../../../curriculum/lesson.ts';
import styles from './parts.module.css';

/** Our names beside those that people may know already. */
export function Names({ pairs, beside }: NonNullable<LessonContent['names']>) {
  return (
    <dl className={styles.names}>
      {pairs.map(({ ours, theirs, is }) => (
        <div key={ours}>
          <dt>
            <code>{ours}</code> <span className={styles.soft}>{`${beside}: ${theirs}`}</span>
          </dt>
          <dd>{is}</dd>
        </div>
      ))}
    </dl>
  );
}
