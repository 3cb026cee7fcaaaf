import { getLessonPath } from '../../../curriculum/lessonPath.ts';
import type { WorkshopContent } from '../../../curriculum/workshop.ts';
import { readGuess } from './Guess.tsx';
import styles from './parts.module.css';

/** What the learner wrote in text fields that the lesson no longer has, under their questions. */
export function EarlierNotes({ content }: { readonly content: WorkshopContent }) {
  const notes = [...getLessonPath(content).all.values()]
    .flatMap(({ step }) => Object.entries(step.removedFields ?? {}))
    .map(([field, question]) => ({ field, question, text: readGuess(field) }))
    .filter(({ text }) => text);
  if (notes.length === 0) return null;
  return (
    <section className={styles.guess} aria-label="Your earlier notes">
      <p>
        <strong>Your earlier notes</strong>
      </p>
      {notes.map(({ field, question, text }) => (
        <div key={field}>
          <p>{question}</p>
          <blockquote className={styles.quote}>{text}</blockquote>
        </div>
      ))}
    </section>
  );
}
