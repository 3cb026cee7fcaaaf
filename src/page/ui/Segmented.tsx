import { type ReactNode, useId } from 'react';
import styles from './Segmented.module.css';
import { useOptimisticValue } from './useOptimisticValue.ts';
import hidden from './VisuallyHidden.module.css';

export type SegmentedProps<Value extends string> = {
  readonly label: string;
  readonly value: Value;
  readonly options: readonly { readonly value: Value; readonly label: string; readonly icon?: ReactNode }[];
  readonly onChange: (value: Value) => void;
  /** Called for every click, also on the option that is already chosen. */
  readonly onClick?: (value: Value) => void;
  readonly hideLabel?: boolean;
};

/** A segmented control built from native radio buttons. */
export function Segmented<Value extends string>({
  label,
  options,
  onClick,
  hideLabel,
  ...props
}: SegmentedProps<Value>) {
  const [value, onChange] = useOptimisticValue(props.value, props.onChange);
  const name = useId();
  return (
    // biome-ignore lint/a11y/noNoninteractiveElementToInteractiveRole: HTML allows a fieldset this role
    <fieldset role="radiogroup" className={styles.group}>
      <legend className={hideLabel ? hidden.hidden : styles.label}>{label}</legend>
      <div className={styles.row}>
        {options.map((option) => (
          <label key={option.value} className={styles.option}>
            <input
              className={hidden.hidden}
              type="radio"
              name={name}
              value={option.value}
              checked={option.value === value}
              onClick={() => onClick?.(option.value)}
              onChange={() => onChange(option.value)}
            />
            {option.icon}
            <span>{option.label}</span>
          </label>
        ))}
      </div>
    </fieldset>
  );
}
