import styles from './Question.module.css';

/** An answer's number, so that an audience can vote by holding up fingers. */
export function AnswerNumber({ at }: { readonly at: number }) {
  return (
    <span className={styles.place} aria-hidden="true">
      {at + 1}
    </span>
  );
}
