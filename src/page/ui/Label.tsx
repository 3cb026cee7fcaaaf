import type { ReactNode } from 'react';
import { cx } from './cx.ts';
import styles from './Label.module.css';

type LabelProps = { readonly children: ReactNode; readonly className?: string | undefined };

/** Introduces a sentence. A divider sets it apart instead of a colon, because the sentence may have a colon of its own. */
export function Label({ children, className }: LabelProps) {
  return <strong className={cx(styles.label, className)}>{children}</strong>;
}
