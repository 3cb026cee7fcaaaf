import { useId } from 'react';
import { MAX_ANSWERS, MAX_TEXT_LENGTHS } from '#engine/simulation/scenarios/shape.ts';
import type { AnswerOption } from '#engine/simulation/scenarios/types.ts';
import type { Bet } from './edits.ts';
import { StaleNotice, TextField } from './fields.tsx';
import styles from './StoryEditor.module.css';

const isFilled = ({ text }: AnswerOption): boolean => text.trim() !== '';

/** There's always an empty field for one more answer. */
export function BetFields({ bet, onChange }: { readonly bet: Bet; readonly onChange: (bet: Bet) => void }) {
  const group = useId();
  const { question } = bet;
  const hasRoom = bet.answers.length < MAX_ANSWERS && bet.answers.every(isFilled);
  const answers = hasRoom ? [...bet.answers, { text: '' }] : bet.answers;
  const rightIndex = answers.findIndex(({ right }) => right);
  const right = answers[rightIndex];
  const isComplete = question.trim() !== '' && answers.filter(isFilled).length >= 2 && right && isFilled(right);

  /** A change to the right answer counts as its review. */
  function changeAnswer(index: number, changes: Partial<AnswerOption>): void {
    const changed = answers.map((other, place) => {
      const { stale: _, right: __, ...plain } = other;
      if (place === index) return { ...plain, ...(other.right && { right: other.right }), ...changes };
      return changes.right ? plain : other;
    });
    onChange({ question, answers: changed });
  }

  return (
    <>
      <TextField
        isOneLine
        aria-label="Question"
        placeholder="What should readers bet on before they watch?"
        autoFocus={question === '' && !answers.some(isFilled)}
        maxLength={MAX_TEXT_LENGTHS.question}
        value={question}
        onChange={(text) => onChange({ ...bet, question: text })}
      />
      {answers.map((answer, index) => (
        <div key={index} className={styles.answer}>
          <label>
            <input
              type="radio"
              name={group}
              checked={index === rightIndex}
              aria-label={`Answer ${index + 1} is right`}
              onChange={() => changeAnswer(index, { right: true })}
            />
            Right
          </label>
          <TextField
            isOneLine
            aria-label={`Answer ${index + 1}`}
            placeholder={`Answer ${index + 1}`}
            maxLength={MAX_TEXT_LENGTHS.answer}
            value={answer.text}
            onChange={(text) => changeAnswer(index, { text })}
          />
        </div>
      ))}
      {right && isFilled(right) && (
        <TextField
          aria-label="Why it’s right"
          placeholder="Why it’s right (optional)"
          maxLength={MAX_TEXT_LENGTHS.because}
          value={right.because ?? ''}
          onChange={(because) => changeAnswer(rightIndex, { because })}
        />
      )}
      {right?.stale && <StaleNotice onConfirm={() => changeAnswer(rightIndex, {})}>the right answer</StaleNotice>}
      <p className={styles.hint}>
        {isComplete
          ? 'Readers bet first, so they get the headline after the steps.'
          : 'Readers get the bet once it has a question, two answers and a right one.'}
      </p>
    </>
  );
}
