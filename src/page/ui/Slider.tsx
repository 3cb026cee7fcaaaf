import {
  type ChangeEvent,
  type ComponentType,
  type KeyboardEvent,
  type ReactNode,
  useEffect,
  useId,
  useRef,
  useState,
} from 'react';
import { cx } from './cx.ts';
import { snap } from './decimals.ts';
import type { NumberFieldProps } from './NumberField.tsx';
import styles from './Slider.module.css';
import { positionToValue, type Range, SLIDER_POSITIONS, stepFrom, valueToPosition } from './sliderScale.ts';
import { useOptimisticValue } from './useOptimisticValue.ts';
import { useSliderPointer } from './useSliderPointer.ts';

export type SliderProps = {
  readonly label: string;
  /** Shown under the label. */
  readonly subtitle?: ReactNode;
  readonly value: number;
  readonly min: number;
  readonly max: number;
  /** The largest value that can be typed, if it lies beyond the track's end. */
  readonly fieldMax?: number;
  readonly step: number;
  /** After the number: "ms", "%", "per second". */
  readonly unit?: string;
  /** Help text below the slider. */
  readonly description?: string;
  readonly scale?: 'linear' | 'log';
  /** Display multiplier: 100 with the unit "%" shows 0.2 as 20 %. */
  readonly displayMultiplier?: number;
  /** Labels for special values: `{ 0: 'off' }`. */
  readonly valueLabels?: { readonly [value: number]: string };
  /** Formats the value for display and for screen readers. Defaults to the number with its unit. */
  readonly format?: (value: number) => string;
  /** Called continuously during a drag. If the browser cancels the drag, the last call has the value from before it. */
  readonly onChange?: (value: number) => void;
  /**
   * Called once per change: on pointer up, after a pause in key presses, on blur or unload, or when a number is typed.
   * Not called if the value is unchanged.
   */
  readonly onCommit?: (value: number) => void;
  readonly disabled?: boolean;
  /** Shows a marker next to the label that the value was changed. */
  readonly changed?: boolean;
  /**
   * Pass `NumberField` to let users type the value. It is a prop to keep it out of the initial chunk. Without it, the
   * value is plain text.
   */
  readonly Field?: ComponentType<NumberFieldProps>;
  /** Dense layout for a control that is dragged a lot: one row, if its container `slider` is wide enough. */
  readonly wide?: true;
};

/**
 * A native range input with its value. Between `onChange` and `onCommit` it holds a draft value, so the thumb never
 * jumps back.
 */
export function Slider({
  label,
  subtitle,
  min,
  max,
  fieldMax = max,
  step,
  unit,
  description,
  scale = 'linear',
  displayMultiplier = 1,
  valueLabels,
  format,
  onChange,
  disabled,
  changed,
  Field,
  wide,
  ...props
}: SliderProps) {
  const [value, onCommit] = useOptimisticValue(props.value, props.onCommit);
  const id = useId();
  const range: Range = { min, max, step, scale };
  const [draft, setDraft] = useState<number>();
  const activeInput = useRef<'pointer' | 'key' | undefined>(undefined);
  const commitTimer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const startValue = useRef<number | undefined>(undefined);
  const shown = draft ?? value;
  const latest = useRef(shown);
  latest.current = shown;

  const commit = () => {
    clearTimeout(commitTimer.current);
    activeInput.current = undefined;
    if (startValue.current === undefined) return;
    const started = startValue.current;
    startValue.current = undefined;
    setDraft(undefined);
    // The value may have followed `onChange`, and then a return to the start is a change too.
    if (latest.current !== started || latest.current !== value) onCommit(latest.current);
  };
  const commitRef = useRef(commit);
  commitRef.current = commit;

  // `beforeunload` precedes `pagehide`, in which the page saves its state.
  const hasDraft = draft !== undefined;
  useEffect(() => {
    if (!hasDraft) return;
    const flush = () => commitRef.current();
    window.addEventListener('beforeunload', flush);
    return () => window.removeEventListener('beforeunload', flush);
  }, [hasDraft]);

  const moveTo = (next: number) => {
    if (next === latest.current) return;
    startValue.current ??= value;
    latest.current = next;
    setDraft(next);
    onChange?.(next);
    // Moved by assistive technology, so no pointer or key release will follow.
    if (activeInput.current === undefined) commit();
  };

  const pointer = useSliderPointer({
    onStart() {
      // A cancelled drag must not take back an earlier key press.
      commit();
      activeInput.current = 'pointer';
    },
    onMove: moveTo,
    onEnd: commit,
    onCancel() {
      moveTo(startValue.current ?? latest.current);
      commit();
    },
  });

  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>) => {
    const steps = STEPS_BY_KEY[event.key];
    const isEnd = event.key === 'Home' || event.key === 'End';
    // Any other key commits the current value.
    if (steps === undefined && !isEnd) return commit();
    clearTimeout(commitTimer.current);
    event.preventDefault();
    activeInput.current = 'key';
    moveTo(steps !== undefined ? stepFrom(latest.current, steps, range) : event.key === 'Home' ? min : max);
  };

  const formatValue = (raw: number): string => {
    const number = String(Number((raw * displayMultiplier).toFixed(9)));
    return valueLabels?.[raw] ?? format?.(raw) ?? (unit ? `${number} ${unit}` : number);
  };
  const valueText = formatValue(shown);
  const isLog = scale === 'log';
  const fraction = valueToPosition(shown, range) / SLIDER_POSITIONS;

  const track = (
    <input
      id={id}
      className={styles.range}
      style={{ '--share': fraction } as React.CSSProperties}
      type="range"
      min={isLog ? 0 : min}
      max={isLog ? SLIDER_POSITIONS : max}
      step={isLog ? 'any' : step}
      value={isLog ? valueToPosition(shown, range) : Math.min(shown, max)}
      aria-valuetext={valueText}
      aria-describedby={description ? `${id}-about` : undefined}
      disabled={disabled}
      onPointerDown={pointer.onPointerDown}
      onChange={(event: ChangeEvent<HTMLInputElement>) => {
        const position = Number(event.target.value);
        pointer.onInput(isLog ? positionToValue(position, range) : snap(position, range));
      }}
      onKeyDown={onKeyDown}
      onKeyUp={() => {
        if (activeInput.current === 'key')
          commitTimer.current = setTimeout(() => commitRef.current(), KEY_COMMIT_DELAY_MS);
      }}
      onBlur={commit}
    />
  );
  return (
    <div className={cx(styles.slider, wide && styles.wide, disabled && styles.disabled)}>
      <div className={styles.head}>
        <label className={styles.label} htmlFor={id}>
          {label}
          {changed && (
            <span className={styles.changed} title="Changed">
              <span aria-hidden="true">•</span>
            </span>
          )}
        </label>
        {(valueLabels?.[shown] || !Field) && (
          <span className={styles.valueLabel} aria-hidden="true">
            {valueText}
          </span>
        )}
        {Field && (
          <Field
            label={`${label}, as a number`}
            hideLabel
            value={shown}
            min={min}
            max={fieldMax}
            step={step}
            unit={unit}
            displayMultiplier={displayMultiplier}
            disabled={disabled}
            onCommit={(next) => {
              onChange?.(next);
              onCommit(next);
            }}
          />
        )}
      </div>
      {subtitle}
      {track}
      {description && (
        <p id={`${id}-about`} className={styles.description}>
          {description}
        </p>
      )}
    </div>
  );
}

/** Key presses within this interval count as one change, like a drag. */
const KEY_COMMIT_DELAY_MS = 500;

const STEPS_BY_KEY: { readonly [key: string]: number } = {
  ArrowRight: 1,
  ArrowUp: 1,
  ArrowLeft: -1,
  ArrowDown: -1,
  PageUp: 10,
  PageDown: -10,
};
