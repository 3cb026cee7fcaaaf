import { type ReactNode, useId } from 'react';
import { cx } from './cx.ts';
import styles from './Panel.module.css';

export type PanelProps = {
  /** The title: the question that this panel answers. */
  readonly question: string;
  readonly children?: ReactNode;
  /** The empty state. If given, it replaces the content. */
  readonly empty?: ReactNode;
  /** Beside the title: a filter, a small button. */
  readonly actions?: ReactNode;
  readonly id?: string;
  readonly className?: string;
  /** Removes the padding, for tables, charts and the stage. */
  readonly flush?: boolean;
};

/** A card whose title is a question and whose content is the answer. */
export function Panel({ question, children, empty, actions, id, className, flush }: PanelProps) {
  const headingId = useId();
  const isEmpty = empty !== undefined && empty !== null && empty !== false;
  return (
    <section id={id} className={cx(styles.panel, className)} aria-labelledby={headingId}>
      <header className={styles.head}>
        <h2 id={headingId} className={styles.question}>
          {question}
        </h2>
        {actions && <div className={styles.actions}>{actions}</div>}
      </header>
      <div className={cx(styles.body, flush && !isEmpty && styles.flush)}>
        {isEmpty ? <div className={styles.empty}>{empty}</div> : children}
      </div>
    </section>
  );
}
