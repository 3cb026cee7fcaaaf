import type { Exercise } from '#worlds/common/exercises/exercise.ts';
import styles from './ApiReference.module.css';

/** The fields and helpers that a rule can use. It stands above the code, so that a long rule can't push it out of view. */
export function ApiReference({ api }: Pick<Exercise, 'api'>) {
  return (
    <dl className={styles.reference}>
      {api.map(({ signature, description }) => (
        <div key={signature}>
          <dt translate="no">{signature}</dt>
          <dd>{description}</dd>
        </div>
      ))}
    </dl>
  );
}
