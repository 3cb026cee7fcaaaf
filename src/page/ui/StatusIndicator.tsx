import type { ReactNode } from 'react';
import { cx } from './cx.ts';
import styles from './StatusIndicator.module.css';

/** `pending`: not decided yet. `unknown`: can't be determined, which must never be shown as `kept`. */
export type IndicatorState = 'kept' | 'broken' | 'pending' | 'unknown';

const STATE_LABELS: { readonly [state in IndicatorState]: string } = {
  kept: 'Holds',
  broken: 'Violated',
  pending: 'Not decided yet',
  unknown: 'Unknown',
};

/**
 * Shows an invariant's status by shape, text and colour. With `onPress` it is a button, used to jump to the violation.
 */
export function StatusIndicator({
  state,
  label,
  detail,
  onPress,
  compact,
}: {
  readonly state: IndicatorState;
  readonly label: string;
  readonly detail?: ReactNode;
  readonly onPress?: () => void;
  /** Shows the status text to screen readers only. */
  readonly compact?: boolean;
}) {
  const content = (
    <>
      <StatusIcon state={state} />
      <span className={styles.text}>
        <span className={styles.label}>{label}</span>{' '}
        <span className={cx(styles.state, compact && styles.compact)}>{STATE_LABELS[state]}</span>{' '}
        {detail && <span className={styles.detail}>{detail}</span>}
      </span>
    </>
  );
  const className = cx(styles.indicator, styles[state]);
  return onPress ? (
    <button type="button" className={cx(className, styles.clickable)} onClick={onPress}>
      {content}
    </button>
  ) : (
    <div className={className}>{content}</div>
  );
}

/** The icon alone: a disc with a check mark, an octagon with a cross, a half-filled ring or a dashed ring. */
export function StatusIcon({ state }: { readonly state: IndicatorState }) {
  return (
    <svg className={cx(styles.icon, styles[state])} viewBox="0 0 20 20" aria-hidden="true" focusable="false">
      {state === 'kept' && (
        <>
          <circle cx="10" cy="10" r="8" fill="currentColor" />
          <path d="m6 10.4 2.8 2.8L14 7.2" fill="none" stroke="var(--surface)" strokeWidth="2" strokeLinecap="round" />
        </>
      )}
      {state === 'broken' && (
        <>
          <path d="M6.4 1.4h7.2l5 5v7.2l-5 5H6.4l-5-5V6.4Z" fill="currentColor" />
          <path
            d="m6.6 6.6 6.8 6.8M13.4 6.6l-6.8 6.8"
            stroke="var(--surface)"
            strokeWidth="2.2"
            strokeLinecap="round"
          />
        </>
      )}
      {state === 'pending' && (
        <>
          <circle cx="10" cy="10" r="7" fill="none" stroke="currentColor" strokeWidth="2" />
          <path d="M10 5a5 5 0 0 1 0 10Z" fill="currentColor" />
        </>
      )}
      {state === 'unknown' && (
        <circle cx="10" cy="10" r="7" fill="none" stroke="currentColor" strokeWidth="2" strokeDasharray="3.4 2.6" />
      )}
    </svg>
  );
}
