import type { ReactNode } from 'react';
import styles from './ErrorMessage.module.css';
import { WarningIcon } from './icons.tsx';

/** An error message with recovery actions. */
export function ErrorMessage({
  title,
  children,
  actions,
  details,
}: {
  readonly title: string;
  readonly children?: ReactNode;
  readonly actions?: ReactNode;
  /** Technical details for a bug report. */
  readonly details?: string;
}) {
  return (
    <div className={styles.error} role="alert">
      <p className={styles.title}>
        <WarningIcon size={20} />
        {title}
      </p>
      {children && <div className={styles.text}>{children}</div>}
      {actions && <div className={styles.actions}>{actions}</div>}
      {details && (
        <details className={styles.details}>
          <summary>Details</summary>
          <code translate="no">{details}</code>
        </details>
      )}
    </div>
  );
}
