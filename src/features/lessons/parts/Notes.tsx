import type { ReactNode } from 'react';
import type { DiscussionQuestion } from '../../../curriculum/lesson.ts';
import { useLessonHost } from '../lessonContext.ts';
import styles from './parts.module.css';

/** Facilitator notes. Rendered only on the notes page, never for the audience. */
export function Notes({ children }: { readonly children: ReactNode }) {
  return useLessonHost().notes ? <div className={styles.notes}>{children}</div> : null;
}

/** A discussion question. Its note and misconception appear only on the notes page. */
export function Question({
  discussionQuestion: { n, question, note, misconception },
  children,
}: {
  readonly discussionQuestion: DiscussionQuestion;
  readonly children: ReactNode;
}) {
  const { notes } = useLessonHost();
  return (
    <section className={styles.question} aria-label={`Question ${n}`}>
      <span className={styles.n} aria-hidden="true">
        {n}
      </span>
      <div>
        <p>{question}</p>
        <Notes>
          <p>{note}</p>
        </Notes>
        {children}
        {notes && <p className={styles.misconception}>{`Common misconception: “${misconception}”`}</p>}
      </div>
    </section>
  );
}
