import { useEffect, useRef } from 'react';
import {
  type CustomCard,
  type CustomLesson,
  MAX_LESSON_TEXT_LENGTHS,
} from '../../../simulation/scenarios/customLesson.ts';
import { Button } from '../../../ui/index.ts';
import { visible } from '../plain.ts';
import { usePiece } from './CardText.tsx';
import styles from './Own.module.css';
import { asOwnCards } from './pieces.ts';

/**
 * What an author does with the card whose run stands on the stage. `onWrite` gets it with other words, `onChange` all cards, and which of
 * them that is now.
 */
export function EditCard({
  cards,
  at,
  runHere,
  onWrite,
  onChange,
}: {
  readonly cards: CustomLesson['cards'];
  readonly at: number;
  readonly runHere: () => CustomCard;
  readonly onWrite: (card: CustomCard) => void;
  readonly onChange: (cards: CustomLesson['cards'], at: number) => void;
}) {
  const card = cards[at]!;
  const found = usePiece(card);
  const own = found && asOwnCards(found);
  const move = (by: number) => {
    onChange(cards.toSpliced(at, 1).toSpliced(at + by, 0, card), at + by);
    // The card stands elsewhere in the list, and its buttons with it.
    requestAnimationFrame(() => {
      const [same, other] = [by, -by].map((one) => document.querySelector<HTMLButtonElement>(`[data-move="${one}"]`));
      (same?.disabled ? other : same)?.focus();
    });
  };
  return (
    <>
      {typeof card === 'object' && <OwnWords card={card} onChange={onWrite} />}
      <div className={styles.buttons}>
        <Button size="small" data-move={-1} disabled={at === 0} onClick={() => move(-1)}>
          Up
        </Button>
        <Button size="small" data-move={1} disabled={at === cards.length - 1} onClick={() => move(1)}>
          Down
        </Button>
        {own && (
          <Button size="small" onClick={() => onChange(cards.toSpliced(at, 1, ...own), at)}>
            Change these words
          </Button>
        )}
        {typeof card === 'object' && card.run !== undefined && (
          <Button size="small" onClick={() => onChange(cards.with(at, { ...card, ...runHere() }), at)}>
            Take the run as it is now
          </Button>
        )}
      </div>
    </>
  );
}

type Words = 'say' | 'after' | 'notes';

function OwnWords({ card, onChange }: { readonly card: CustomCard; readonly onChange: (card: CustomCard) => void }) {
  // The author writes next.
  const first = useRef<HTMLTextAreaElement>(null);
  useEffect(() => first.current?.select(), []);
  const write = (key: Words, value: string) => {
    const { [key]: _, ...rest } = card;
    // Words without a run are all that the card has.
    if (value !== '' || key !== 'say' || card.run !== undefined)
      onChange(value === '' ? rest : { ...card, [key]: visible(value) });
  };
  const field = (key: Words, label: string) => (
    <label className={styles.field}>
      {label}
      <textarea
        ref={key === 'say' ? first : undefined}
        rows={3}
        maxLength={MAX_LESSON_TEXT_LENGTHS[key]}
        value={card[key] ?? ''}
        onChange={({ target: { value } }) => write(key, value)}
      />
    </label>
  );
  const hasNumber = /\{[\w.]+\}/.test(`${card.say} ${card.after}`);
  return (
    <>
      {field('say', card.run ? 'What you say beside this run' : 'What you say')}
      {card.run && field('after', 'What you say after it')}
      {hasNumber && <p className={styles.hint}>What stands in {'{ }'} is a number of the run: it stays true.</p>}
      {field('notes', 'Notes for whoever leads: the link leaves them out')}
    </>
  );
}
