import { useEffect, useRef } from 'react';
import {
  type CustomCard,
  type CustomLesson,
  MAX_LESSON_TEXT_LENGTHS,
} from '../../../simulation/scenarios/customLesson.ts';
import { Button } from '../../../ui/index.ts';
import { replaceControlCharacters } from '../sanitizeText.ts';
import { useLessonSection } from './CardText.tsx';
import styles from './CustomLesson.module.css';
import { toCustomCards } from './sections.ts';

/**
 * Editor for the current card. `onTextChange` receives the card after a text edit. `onChange` receives the new list
 * of cards and the current card's index in it.
 */
export function CardEditor({
  cards,
  at,
  createCardFromCurrentRun,
  onTextChange,
  onChange,
}: {
  readonly cards: CustomLesson['cards'];
  /** Index of the current card. */
  readonly at: number;
  readonly createCardFromCurrentRun: () => CustomCard;
  readonly onTextChange: (card: CustomCard) => void;
  readonly onChange: (cards: CustomLesson['cards'], at: number) => void;
}) {
  const card = cards[at]!;
  const found = useLessonSection(card);
  const editableCards = found && toCustomCards(found);
  const move = (offset: number) => {
    onChange(cards.toSpliced(at, 1).toSpliced(at + offset, 0, card), at + offset);
    // Moving the card remounts its buttons, so restore the focus.
    requestAnimationFrame(() => {
      const [same, other] = [offset, -offset].map((direction) =>
        document.querySelector<HTMLButtonElement>(`[data-move="${direction}"]`),
      );
      (same?.disabled ? other : same)?.focus();
    });
  };
  return (
    <>
      {typeof card === 'object' && <CardTextFields card={card} onChange={onTextChange} />}
      <div className={styles.buttons}>
        <Button size="small" data-move={-1} disabled={at === 0} onClick={() => move(-1)}>
          Up
        </Button>
        <Button size="small" data-move={1} disabled={at === cards.length - 1} onClick={() => move(1)}>
          Down
        </Button>
        {editableCards && (
          <Button size="small" onClick={() => onChange(cards.toSpliced(at, 1, ...editableCards), at)}>
            Change these words
          </Button>
        )}
        {typeof card === 'object' && card.run !== undefined && (
          <Button size="small" onClick={() => onChange(cards.with(at, { ...card, ...createCardFromCurrentRun() }), at)}>
            Take the run as it is now
          </Button>
        )}
      </div>
    </>
  );
}

type TextField = 'say' | 'after' | 'notes';

function CardTextFields({
  card,
  onChange,
}: {
  readonly card: CustomCard;
  readonly onChange: (card: CustomCard) => void;
}) {
  // Select the text so that the author can type at once.
  const firstFieldRef = useRef<HTMLTextAreaElement>(null);
  useEffect(() => firstFieldRef.current?.select(), []);
  const write = (key: TextField, value: string) => {
    const { [key]: _, ...rest } = card;
    // A text-only card must not become empty.
    if (value !== '' || key !== 'say' || card.run !== undefined)
      onChange(value === '' ? rest : { ...card, [key]: replaceControlCharacters(value) });
  };
  const field = (key: TextField, label: string) => (
    <label className={styles.field}>
      {label}
      <textarea
        ref={key === 'say' ? firstFieldRef : undefined}
        rows={3}
        maxLength={MAX_LESSON_TEXT_LENGTHS[key]}
        value={card[key] ?? ''}
        onChange={({ target: { value } }) => write(key, value)}
      />
    </label>
  );
  const hasPlaceholder = /\{[\w.]+\}/.test(`${card.say} ${card.after}`);
  return (
    <>
      {field('say', card.run ? 'What you say beside this run' : 'What you say')}
      {card.run && field('after', 'What you say after it')}
      {hasPlaceholder && <p className={styles.hint}>What stands in {'{ }'} is a number of the run: it stays true.</p>}
      {field('notes', 'Notes for whoever leads: the link leaves them out')}
    </>
  );
}
