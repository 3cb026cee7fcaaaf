import { type KeyboardEvent, useEffect, useEffectEvent, useId, useState } from 'react';
import { useTypedText } from '../../../state/typedText.ts';
import styles from './Actions.module.css';
import { formatField, type TypedField } from './typedField.ts';

type SpanInputProps = {
  readonly field: TypedField;
  /** With it, a text that hasn't been accepted outlasts a reload. */
  readonly name?: string;
  /** Returns the reason if it refuses the text. */
  readonly onCommit: (text: string) => string | undefined;
};

/** It commits on Enter and on blur. A refused text stays, so that it can be corrected. */
export function SpanInput({ field, name, onCommit }: SpanInputProps) {
  const problemId = useId();
  const [draft, setDraft] = useTypedText(name);
  const [problem, setProblem] = useState<string>();
  const saved = formatField(field, field.value);
  const text = draft ?? saved;

  function show(typed: string | undefined, refusal?: string): void {
    setDraft(typed);
    setProblem(refusal);
  }
  function commit(): void {
    const refusal = text === saved ? undefined : onCommit(text);
    show(refusal === undefined ? undefined : text, refusal);
  }
  const commitRestored = useEffectEvent(commit);
  useEffect(() => commitRestored(), []);
  function onKeyDown(event: KeyboardEvent): void {
    if (event.key === 'Escape') show(undefined);
    if (event.key !== 'Enter') return;
    // A commit may move the focus, and the key must not press the next control.
    event.preventDefault();
    commit();
  }

  return (
    <>
      <label className={styles.field}>
        {field.prefix}
        <input
          aria-label={field.kind === 'seconds' ? `${field.label} in seconds` : field.label}
          aria-invalid={problem !== undefined}
          aria-describedby={problem && problemId}
          required={field.placeholder === undefined}
          // A phone's decimal keyboard has neither a minus sign nor letters for a unit.
          inputMode={field.min < 0 || field.kind ? 'text' : 'decimal'}
          autoComplete="off"
          spellCheck={false}
          placeholder={field.placeholder}
          value={text}
          onChange={({ target }) => show(target.value)}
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
