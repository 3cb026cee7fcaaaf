import { type ReactNode, useState } from 'react';
import { useIsStaticPage } from '../../ui/staticPage.ts';
import styles from './Fold.module.css';

type FoldProps = { readonly summary: ReactNode; readonly startsOpen?: boolean; readonly children: ReactNode };

/** One line that opens. In the app, its content is mounted only then, so that it loads nothing before. */
export function Fold({ summary, startsOpen = false, children }: FoldProps) {
  const [isOpen, setOpen] = useState(startsOpen);
  const isStatic = useIsStaticPage();
  return (
    <details className={styles.fold} open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{summary}</summary>
      {(isOpen || isStatic) && children}
    </details>
  );
}
