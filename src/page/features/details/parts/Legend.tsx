import type { ReactNode } from 'react';
import styles from './Legend.module.css';

/** A collapsible legend. */
export function Legend({ children }: { readonly children: ReactNode }) {
  return (
    <details className={styles.legend}>
      <summary>What the symbols mean</summary>
      <ul>{children}</ul>
    </details>
  );
}

export function LegendItem({ mark, children }: { readonly mark: ReactNode; readonly children: ReactNode }) {
  return (
    <li>
      <span className={styles.mark} aria-hidden="true">
        {mark}
      </span>
      {children}
    </li>
  );
}
