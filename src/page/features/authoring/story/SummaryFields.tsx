import { useId } from 'react';
import { plainText } from '#engine/narration/wording.ts';
import { MAX_TEXT_LENGTHS } from '#engine/simulation/scenarios/shape.ts';
import type { Explanation } from '#engine/simulation/scenarios/types.ts';
import type { Story } from '#runs/stories/story.ts';
import { StaleNotice, TextField } from './fields.tsx';
import styles from './StoryEditor.module.css';

type HarmProps = {
  readonly story: Story;
  readonly chosenId: string | undefined;
  readonly onChange: (outcomeId: string) => void;
};

/** Chooses what the story is about, if the run has several harms. */
export function HarmField({ story: { harms, outcomeId }, chosenId, onChange }: HarmProps) {
  const name = useId();
  if (harms.length < 2) return null;
  const currentId = harms.some((harm) => harm.outcomeId === chosenId) ? chosenId : outcomeId;
  return (
    <fieldset className={styles.harms}>
      <legend className={styles.label}>What is your story about?</legend>
      {harms.map((harm) => (
        <label key={harm.outcomeId}>
          <input
            type="radio"
            name={name}
            checked={harm.outcomeId === currentId}
            onChange={() => onChange(harm.outcomeId)}
          />
          {harm.label}
        </label>
      ))}
    </fieldset>
  );
}

type ExplanationProps = {
  readonly label: string;
  /** What an empty field says if there's no draft. */
  readonly prompt: string;
  readonly own: Explanation | undefined;
  readonly drafted: string | undefined;
  readonly onChange: (own: Explanation | undefined) => void;
};

/** It has the draft until the author types, and again once they have left it empty. */
export function ExplanationField({ label, prompt, own, drafted = '', onChange }: ExplanationProps) {
  const given = plainText(drafted);
  return (
    <div className={styles.field}>
      <TextField
        label={label}
        placeholder={given || prompt}
        maxLength={MAX_TEXT_LENGTHS.explanation}
        value={own?.text ?? given}
        onChange={(text) => onChange({ text: text.slice(0, MAX_TEXT_LENGTHS.explanation) })}
        onBlur={() => own?.text.trim() === '' && onChange(undefined)}
      />
      {own && given && <p className={styles.hint}>Readers get this as your words. Clear it to return to our draft.</p>}
      {own?.stale && <StaleNotice onConfirm={() => onChange({ text: own.text })}>this text</StaleNotice>}
    </div>
  );
}
