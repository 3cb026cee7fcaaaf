import { type ReactNode, useId } from 'react';
import { cx } from './cx.ts';
import { ChevronDownIcon } from './moreIcons.tsx';
import styles from './Select.module.css';
import { useOptimisticValue } from './useOptimisticValue.ts';
import hidden from './VisuallyHidden.module.css';

type SelectOption<Value extends string> = {
  readonly value: Value;
  readonly label: string;
  /** A one-sentence description of the option. */
  readonly sentence?: string;
  /** The label of the option's `<optgroup>`. */
  readonly group?: string;
  /** Translators leave the label alone. */
  readonly isCode?: boolean;
};

export type SelectProps<Value extends string> = {
  readonly label: ReactNode;
  /** Shown under the label. */
  readonly subtitle?: ReactNode;
  readonly value: Value;
  readonly options: readonly SelectOption<Value>[];
  readonly onChange: (value: Value) => void;
  readonly description?: string;
  readonly disabled?: boolean;
  readonly hideLabel?: boolean;
};

/** A native `<select>`, with the selected option's description below it. */
export function Select<Value extends string>({
  label,
  subtitle,
  options,
  description,
  disabled,
  hideLabel,
  ...props
}: SelectProps<Value>) {
  const [value, onChange] = useOptimisticValue(props.value, props.onChange);
  const id = useId();
  const helpText = options.find((option) => option.value === value)?.sentence ?? description;
  return (
    <div className={cx(styles.select, hideLabel && styles.labelHidden)}>
      <label className={hideLabel ? hidden.hidden : styles.label} htmlFor={id}>
        {label}
      </label>
      {subtitle}
      <span className={styles.box}>
        <select
          id={id}
          className={styles.native}
          value={value}
          disabled={disabled}
          aria-describedby={helpText ? `${id}-about` : undefined}
          onChange={(event) => onChange(event.target.value as Value)}
        >
          {[...new Set(options.map(({ group }) => group))].map((group) => {
            const elements = options
              .filter((option) => option.group === group)
              .map((option) => (
                <option key={option.value} value={option.value} translate={option.isCode ? 'no' : undefined}>
                  {option.label}
                </option>
              ));
            return group === undefined ? (
              elements
            ) : (
              <optgroup key={group} label={group}>
                {elements}
              </optgroup>
            );
          })}
        </select>
        <ChevronDownIcon size={14} />
      </span>
      {helpText && (
        <p id={`${id}-about`} className={styles.description}>
          {helpText}
        </p>
      )}
    </div>
  );
}
