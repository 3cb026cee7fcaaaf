import styles from './Question.module.css';

/** An answer's number, so that an audience can vote by holding up fingers. */
export function AnswerNumber({ index }: { readonly index: number }) {
  return (
    <span className={styles.answerNumber} aria-hidden="true">
      {index + 1}
    </span>
  );
}
