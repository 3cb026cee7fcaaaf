import { findAuthorName } from '#engine/simulation/scenarios/migrations/authorName.ts';
import styles from './Byline.module.css';

/** Byline for user-written content. `<bdi>` stops a right-to-left name from reordering the text around it. */
export function Byline({ by }: { readonly by: string | undefined }) {
  const name = findAuthorName(by);
  // Nobody may sign with our name.
  const isNamed = name !== undefined && !/lockstep/i.test(name);
  return (
    <p className={styles.author}>
      {isNamed ? (
        <>
          By <bdi>{name}</bdi>
        </>
      ) : (
        'By a Lockstep user'
      )}
    </p>
  );
}
