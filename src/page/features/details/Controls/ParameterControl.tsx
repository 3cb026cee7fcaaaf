import { type ReactNode, useId, useState } from 'react';
import type { Json } from '#engine/simulation/kernel/types.ts';
import { formatParameterValue, getUnitLabel } from '#engine/simulation/scenarios/formatParameter.ts';
import { getSliderMax, restartsRun } from '#engine/simulation/scenarios/parameters.ts';
import type { ParameterDescription } from '#engine/simulation/scenarios/types.ts';
import { NumberField, Select, Slider, Switch } from '../../../ui/index.ts';
import { useOptimisticValue } from '../../../ui/useOptimisticValue.ts';
import styles from './Controls.module.css';

/** One parameter, as a slider, switch, list or field. It commits once, at the end of a drag. */
export function ParameterControl({
  parameter,
  subtitle,
  value,
  changed,
  isChangedMidRun = false,
  isPlayground = false,
  onCommit,
}: {
  readonly parameter: ParameterDescription;
  readonly subtitle?: ReactNode;
  readonly value: Json;
  readonly changed: boolean;
  /** The value differs from the one that the run started with. */
  readonly isChangedMidRun?: boolean;
  readonly isPlayground?: boolean;
  readonly onCommit: (value: Json) => void;
}) {
  const sentence = describeParameter(parameter, isChangedMidRun, restartsRun(parameter, isPlayground));
  switch (parameter.kind) {
    case 'number':
      return (
        <Slider
          Field={NumberField}
          label={parameter.label}
          subtitle={subtitle}
          value={Number(value)}
          // A link or the run itself may have set a value below the playground's minimum.
          min={isPlayground ? Math.min(Number(value), parameter.playgroundMin ?? parameter.min) : parameter.min}
          max={getSliderMax(parameter)}
          fieldMax={parameter.max}
          step={parameter.step}
          unit={getUnitLabel(parameter)}
          scale={parameter.scale}
          valueLabels={parameter.words}
          displayMultiplier={parameter.unit === 'probability' ? 100 : 1}
          format={(number) => formatParameterValue(parameter, number)}
          description={sentence}
          changed={changed}
          onCommit={onCommit}
        />
      );
    case 'boolean':
      return (
        <ChangeIndicator is={changed}>
          <Switch
            label={parameter.label}
            subtitle={subtitle}
            checked={value === true}
            description={sentence}
            onChange={onCommit}
          />
        </ChangeIndicator>
      );
    case 'choice':
      return (
        <ChangeIndicator is={changed}>
          <Select
            label={parameter.label}
            subtitle={subtitle}
            value={String(value)}
            options={parameter.choices}
            description={sentence}
            onChange={onCommit}
          />
        </ChangeIndicator>
      );
    case 'numbers':
      return (
        <ChangeIndicator is={changed}>
          <NumbersField parameter={parameter} value={value} sentence={sentence} onCommit={onCommit} />
        </ChangeIndicator>
      );
  }
}

function describeParameter(
  { sentence, changes, appliesToNew }: ParameterDescription,
  isChangedMidRun: boolean,
  restarts: boolean,
): string {
  if (restarts) return `${sentence} Changing this restarts the run.`;
  if (changes === 'now' || !isChangedMidRun) return sentence;
  return `${sentence} The change applies ${appliesToNew ? `only to new ${appliesToNew}` : 'from the next time it is used'}.`;
}

/** Adds a "changed" indicator to a control. Sliders have their own. */
function ChangeIndicator({ is, children }: { readonly is: boolean; readonly children: ReactNode }) {
  return (
    <div className={styles.changeable}>
      {children}
      {is && (
        <span className={styles.changed} title="Changed">
          <span aria-hidden="true">•</span>
        </span>
      )}
    </div>
  );
}

function NumbersField({
  parameter,
  sentence,
  ...props
}: {
  readonly parameter: Extract<ParameterDescription, { kind: 'numbers' }>;
  readonly value: Json;
  readonly sentence: string;
  readonly onCommit: (value: Json) => void;
}) {
  const [value, onCommit] = useOptimisticValue(props.value, props.onCommit);
  const id = useId();
  const [draft, setDraft] = useState<string>();
  const shown = draft ?? (Array.isArray(value) ? value.join(', ') : '');
  const tokens = shown.split(/[\s,;]+/).filter((token) => token !== '');
  const numbers = tokens.map(Number);
  const isInvalid =
    numbers.length > parameter.most ||
    new Set(numbers).size !== numbers.length ||
    numbers.some((number) => !Number.isInteger(number) || number < parameter.min || number > parameter.max);
  const commit = () => {
    if (draft === undefined) return;
    setDraft(undefined);
    if (!isInvalid && JSON.stringify(numbers) !== JSON.stringify(value)) onCommit(numbers);
  };
  return (
    <div className={styles.field}>
      <label htmlFor={id} className={styles.label}>
        {parameter.label}
      </label>
      <input
        id={id}
        className={styles.input}
        type="text"
        inputMode="numeric"
        autoComplete="off"
        placeholder="none"
        value={shown}
        aria-invalid={isInvalid || undefined}
        aria-describedby={`${id}-about`}
        onChange={(event) => setDraft(event.target.value)}
        onBlur={commit}
        onKeyDown={(event) => {
          // A refused text stays, so that it can be corrected.
          if (event.key === 'Enter' && !isInvalid) commit();
        }}
      />
      <p id={`${id}-about`} className={styles.about}>
        {isInvalid
          ? `Up to ${parameter.most} different whole numbers from ${parameter.min} to ${parameter.max}, separated by commas.`
          : sentence}
      </p>
    </div>
  );
}
