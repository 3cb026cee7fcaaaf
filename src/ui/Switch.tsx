import { useId } from 'react';
import styles from './Switch.module.css';

export type SwitchProps = {
  readonly label: string;
  readonly checked: boolean;
  readonly onChange: (checked: boolean) => void;
  readonly description?: string;
  readonly disabled?: boolean;
};

/** A toggle that takes effect immediately: a native checkbox with `role="switch"`. */
export function Switch({ label, checked, onChange, description, disabled }: SwitchProps) {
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
          onChange={(event) => onChange(event.target.checked)}
        />
      </label>
      {description && (
        <p id={id} className={styles.description}>
          {description}
        </p>
      )}
    </div>
  );
}
