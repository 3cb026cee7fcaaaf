import { type KeyboardEvent, useId, useState } from 'react';
import styles from './Actions.module.css';
import { formatField, type SpanField } from './spanFields.ts';

type SpanInputProps = {
  readonly field: SpanField;
  /** Returns the reason if it refuses the text. */
  readonly onCommit: (text: string) => string | undefined;
};

/** It commits on Enter and on blur. A refused text stays, so that it can be corrected. */
export function SpanInput({ field, onCommit }: SpanInputProps) {
  const problemId = useId();
  const [draft, setDraft] = useState<{ readonly text: string; readonly problem?: string }>();
  const saved = formatField(field, field.value);
  const { text = saved, problem } = draft ?? {};

  function commit(): void {
    const refusal = text === saved ? undefined : onCommit(text);
    setDraft(refusal === undefined ? undefined : { text, problem: refusal });
  }
  function onKeyDown(event: KeyboardEvent): void {
    if (event.key === 'Enter') commit();
    if (event.key === 'Escape') setDraft(undefined);
  }

  return (
    <>
      <label className={styles.field}>
        {field.prefix}
        <input
          aria-label={field.unit === 's' ? `${field.label} in seconds` : field.label}
          aria-invalid={problem !== undefined}
          aria-describedby={problem && problemId}
          // A phone's decimal keyboard has no minus sign.
          inputMode={field.min < 0 ? 'text' : 'decimal'}
          autoComplete="off"
          placeholder={field.placeholder}
          value={text}
          onChange={({ target }) => setDraft({ text: target.value })}
          onFocus={({ target }) => target.select()}
          onBlur={commit}
          onKeyDown={onKeyDown}
        />
        {field.unit}
      </label>
      {problem && (
        <p id={problemId} className={styles.problem} role="alert">
          {problem}
        </p>
      )}
    </>
  );
}
