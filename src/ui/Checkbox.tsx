import styles from './Checkbox.module.css';

export type CheckboxProps = {
  readonly label: string;
  readonly checked: boolean;
  readonly onChange: (checked: boolean) => void;
  /** Hides the label where the context already shows it. */
  readonly isLabelHidden?: boolean;
};

export function Checkbox({ label, checked, onChange, isLabelHidden }: CheckboxProps) {
  return (
    <label className={styles.tick} title={isLabelHidden ? label : undefined}>
      <input
        type="checkbox"
        aria-label={isLabelHidden ? label : undefined}
        checked={checked}
        onChange={(event) => onChange(event.target.checked)}
      />
      {!isLabelHidden && label}
    </label>
  );
}
