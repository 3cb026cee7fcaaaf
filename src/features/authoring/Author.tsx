import styles from './Signed.module.css';

/** Says whose words these are, beside their title. A name may turn the direction of writing: it turns no words of ours. */
export function Author({ by }: { readonly by: string | undefined }) {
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
