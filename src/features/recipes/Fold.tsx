import { type ReactNode, useState } from 'react';
import styles from './Fold.module.css';

type FoldProps = { readonly summary: ReactNode; readonly startsOpen?: boolean; readonly children: ReactNode };

/** One line that opens. Its content is mounted only then, so that it loads nothing before. */
export function Fold({ summary, startsOpen = false, children }: FoldProps) {
  const [isOpen, setOpen] = useState(startsOpen);
  return (
    <details className={styles.fold} open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{summary}</summary>
      {isOpen && children}
    </details>
  );
}
