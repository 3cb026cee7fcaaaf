import { type ReactNode, useId } from 'react';
import styles from './Switch.module.css';
import { useOptimisticValue } from './useOptimisticValue.ts';

export type SwitchProps = {
  readonly label: ReactNode;
  /** Shown under the label. */
  readonly subtitle?: ReactNode;
  readonly checked: boolean;
  readonly onChange: (checked: boolean) => void;
  readonly description?: string;
  /** A description that only screen readers get. */
  readonly 'aria-description'?: string;
  readonly disabled?: boolean;
};

/** A toggle that takes effect immediately: a native checkbox with `role="switch"`. */
export function Switch({ label, subtitle, description, disabled, ...props }: SwitchProps) {
  const [checked, onChange] = useOptimisticValue(props.checked, props.onChange);
  const id = useId();
  return (
    <div className={styles.switch}>
      <label className={styles.row}>
        <span className={styles.label}>{label}</span>
        <input
          className={styles.box}
          type="checkbox"
          role="switch"
          checked={checked}
          aria-checked={checked}
          disabled={disabled}
          aria-describedby={description ? id : undefined}
          aria-description={props['aria-description']}
          onChange={(event) => onChange(event.target.checked)}
        />
      </label>
      {subtitle}
      {description && (
        <p id={id} className={styles.description}>
          {description}
        </p>
      )}
    </div>
  );
}
