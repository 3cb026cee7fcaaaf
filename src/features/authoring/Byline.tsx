import styles from './Byline.module.css';

/** Byline for user-written content. `<bdi>` stops a right-to-left name from reordering the text around it. */
export function Byline({ by }: { readonly by: string | undefined }) {
  return (
    <p className={styles.author}>
      {by === undefined ? (
        'Not written by Lockstep'
      ) : (
        <>
          Written by “<bdi>{by}</bdi>”, not by Lockstep
        </>
      )}
    </p>
  );
}
