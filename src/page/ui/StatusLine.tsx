import type { ReactNode } from 'react';
import { cx } from './cx.ts';
import styles from './StatusLine.module.css';

/** A status message. It is always mounted, so that screen readers announce its changes. */
export function StatusLine({ children, className }: { readonly children?: ReactNode; readonly className?: string }) {
  return (
    <p role="status" className={cx(styles.status, className)}>
      {children}
    </p>
  );
}
