import type { ReactNode } from 'react';
import { useState } from 'react';
import { concepts } from '../../../curriculum/reference/concepts.ts';
import { Popover } from '../../../ui/index.ts';
import styles from './parts.module.css';

/** A glossary term that shows its definition in a popover, with a link to the full entry. */
export function Concept({ id, children }: { readonly id: string; readonly children: ReactNode }) {
  const [anchor, setAnchor] = useState<HTMLButtonElement>();
  const entry = concepts.find((one) => one.id === id);
  if (entry === undefined) return children;
  return (
    <>
      <button
        type="button"
        className={styles.concept}
        aria-haspopup="dialog"
        aria-expanded={anchor !== undefined}
        onClick={(event) => setAnchor(event.currentTarget)}
      >
        {children}
      </button>
      {anchor && (
        <Popover label={entry.name} anchor={anchor} onClose={() => setAnchor(undefined)}>
          <div className={styles.meaning}>
            <strong>{entry.name}</strong>
            <p>{entry.what}</p>
            <a href={`#/concepts/${id}`}>When to use it, and what it costs</a>
          </div>
        </Popover>
      )}
    </>
  );
}
