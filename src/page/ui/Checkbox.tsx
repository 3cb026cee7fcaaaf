import styles from './Checkbox.module.css';
import { useOptimisticValue } from './useOptimisticValue.ts';

export type CheckboxProps = {
  readonly label: string;
  readonly checked: boolean;
  readonly onChange: (checked: boolean) => void;
  /** Hides the label where the context already shows it. */
  readonly hideLabel?: boolean;
};

export function Checkbox({ label, hideLabel, ...props }: CheckboxProps) {
  const [checked, onChange] = useOptimisticValue(props.checked, props.onChange);
  return (
    <label className={styles.checkbox} title={hideLabel ? label : undefined}>
      <input
        type="checkbox"
        aria-label={hideLabel ? label : undefined}
        checked={checked}
        onChange={(event) => onChange(event.target.checked)}
      />
      {!hideLabel && label}
    </label>
  );
}
