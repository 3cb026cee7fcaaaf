import { useId, useState } from 'react';
import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { parseDurationMs } from '#common/format/parseDuration.ts';
import { cx } from './cx.ts';
import { parseNumber, snap } from './decimals.ts';
import styles from './NumberField.module.css';
import { useOptimisticValue } from './useOptimisticValue.ts';

export type NumberFieldProps = {
  readonly label: string;
  readonly value: number;
  readonly min: number;
  readonly max: number;
  readonly step?: number;
  /** With "ms", the field also takes other units: `45s`, `5m`. */
  readonly unit?: string;
  /** Display multiplier: 100 shows 0.2 as 20. */
  readonly displayMultiplier?: number;
  /** Called on Enter, on blur and on each arrow key, only with a value in range. */
  readonly onCommit: (value: number) => void;
  readonly disabled?: boolean;
  /** Shows the label to screen readers only. */
  readonly hideLabel?: boolean;
  readonly describedBy?: string;
};

/** A numeric input with arrow-key stepping. Out-of-range input shows an error and keeps the last valid value. */
export function NumberField({
  label,
  min,
  max,
  step = 1,
  unit,
  displayMultiplier = 1,
  disabled,
  hideLabel,
  describedBy,
  ...props
}: NumberFieldProps) {
  const [value, onCommit] = useOptimisticValue(props.value, props.onCommit);
  const id = useId();
  const [draft, setDraft] = useState<string>();
  const isDuration = unit === 'ms';
  const format = (raw: number) =>
    isDuration && isLongAndRound(raw) ? formatExactMs(raw) : String(Number((raw * displayMultiplier).toFixed(9)));
  const text = draft ?? format(value);
  const shownUnit = isDuration && /[a-z]/i.test(text) ? undefined : unit;
  const parsed = draft === undefined ? value : (isDuration ? parseTypedDuration : parseNumber)(draft);
  const typed = parsed === undefined || draft === undefined ? parsed : parsed / displayMultiplier;
  const isInvalid = typed === undefined || typed < min || typed > max;

  const commit = () => {
    if (draft === undefined) return;
    setDraft(undefined);
    if (isInvalid) return;
    const next = snap(typed, { min, max, step: isDuration ? 1 : step });
    if (next !== value) onCommit(next);
  };
  const stepBy = (steps: number) => {
    const from = isInvalid ? value : typed;
    setDraft(undefined);
    const next = snap(from + steps * step, { min, max, step });
    if (next !== value) onCommit(next);
  };

  return (
    <span className={styles.field}>
      {!hideLabel && (
        <label className={styles.label} htmlFor={id}>
          {label}
        </label>
      )}
      <span className={cx(styles.box, isInvalid && styles.invalid)}>
        <input
          id={id}
          className={styles.input}
          type="text"
          // A phone's decimal keyboard has no letters for the unit.
          inputMode={isDuration ? 'text' : 'decimal'}
          spellCheck={false}
          autoComplete="off"
          role="spinbutton"
          aria-label={hideLabel ? label : undefined}
          aria-valuenow={isInvalid ? value : typed}
          aria-valuemin={min}
          aria-valuemax={max}
          aria-valuetext={shownUnit ? `${text} ${shownUnit}` : unit && text}
          aria-invalid={isInvalid || undefined}
          aria-describedby={isInvalid ? `${id}-wrong` : describedBy}
          disabled={disabled}
          size={Math.max(format(min).length, format(max).length, isDuration ? 8 : 3, text.length)}
          value={text}
          onChange={(event) => setDraft(event.target.value)}
          onFocus={(event) => event.target.select()}
          onBlur={commit}
          onKeyDown={(event) => {
            if (event.key === 'Enter') {
              // A refused text stays, so that it can be corrected.
              if (!isInvalid) commit();
            } else if (event.key === 'Escape' && draft !== undefined) {
              // It drops only the draft, and doesn't close a dialog around the field too.
              event.preventDefault();
              event.stopPropagation();
              setDraft(undefined);
            } else if (event.key === 'ArrowUp' || event.key === 'ArrowDown') {
              event.preventDefault();
              stepBy((event.key === 'ArrowUp' ? 1 : -1) * (event.shiftKey ? 10 : 1));
            }
          }}
        />
        {shownUnit && (
          <span className={styles.unit} aria-hidden="true">
            {shownUnit}
          </span>
        )}
      </span>
      {isInvalid && (
        <span id={`${id}-wrong`} className={styles.message} role="alert">
          {isDuration
            ? `Enter ${formatExactMs(min)} to ${formatExactMs(max)}, such as 500ms or 2s.`
            : `Enter a number from ${format(min)} to ${format(max)}.`}
        </span>
      )}
    </span>
  );
}

/** Accepts a decimal comma, except where it could separate thousands: "300,000" must not become 300. */
const parseTypedDuration = (text: string): number | undefined => parseDurationMs(text.replace(/,(?!\d{3})/, '.'));

/** Such a value is easier to read with units: "5 min" for 300000. */
const isLongAndRound = (ms: number): boolean => ms >= 60_000 && formatMs(ms) === formatExactMs(ms);
