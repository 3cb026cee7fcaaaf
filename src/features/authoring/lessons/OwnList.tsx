import { type ReactNode, useEffect, useRef, useState } from 'react';
import type { CustomCard, CustomLesson } from '../../../simulation/scenarios/customLesson.ts';
import { cx } from '../../../ui/index.ts';
import { keepTrying } from '../../../ui/keepTrying.ts';
import { Author } from '../Author.tsx';
import { CardText } from './CardText.tsx';
import { type Head, headOf } from './cards.ts';
import styles from './Own.module.css';

/** The cards of a lesson in their order. What its author wrote is plain text. */
export function OwnList({
  lesson,
  current,
  onOpen,
  children,
}: {
  readonly lesson: CustomLesson;
  /** The card whose run stands on the stage. */
  readonly current?: number | undefined;
  readonly onOpen: (card: number) => void;
  /** What one can do with the current card. */
  readonly children?: ReactNode;
}) {
  const heads = useHeads(lesson);
  // On a phone its words come into view, and not the end of those before.
  const here = useRef<HTMLLIElement>(null);
  const isNamed = heads.length > 0;
  // biome-ignore lint/correctness/useExhaustiveDependencies: both move the current card in the DOM, which the effect measures.
  useEffect(() => {
    // The page itself stays where it is.
    const drawer = here.current?.closest('aside');
    if (drawer) drawer.scrollTop += here.current!.getBoundingClientRect().top - drawer.getBoundingClientRect().top;
  }, [current, isNamed]);
  return (
    <ol className={styles.cards}>
      {lesson.cards.map((card, place) => {
        const head = heads[place];
        // Their beginning is their name, but not above themselves.
        const isWords = typeof card === 'object' && card.run === undefined;
        // The lesson's first page shows how the author begins, and beside a run stands all that is said about it.
        const said = current === undefined ? beginningOf(card) : place === current ? card : undefined;
        return (
          <li
            key={place}
            ref={place === current ? here : undefined}
            className={cx(styles.card, place === current && styles.here)}
          >
            <button type="button" aria-current={place === current ? 'step' : undefined} onClick={() => onOpen(place)}>
              <span className={styles.number} aria-hidden="true">
                {place + 1}
              </span>
              <span>
                <strong>{isWords && place === current ? 'Words' : (head?.title ?? '…')}</strong>
                {head?.question && <span className={styles.question}>{head.question}</span>}
              </span>
            </button>
            {said && (
              <div className={styles.say}>
                <CardText card={said} run={heads.slice(0, place).findLast((one) => one.run)?.run} />
                {place === current && children}
              </div>
            )}
          </li>
        );
      })}
    </ol>
  );
}

function beginningOf(card: CustomCard | string): CustomCard | undefined {
  if (typeof card === 'string' || card.run === undefined) return undefined;
  const { after: _, ...rest } = card;
  return rest;
}

function useHeads({ cards }: CustomLesson): readonly Head[] {
  const [heads, setHeads] = useState<readonly Head[]>([]);
  useEffect(() => keepTrying(() => Promise.all(cards.map(headOf)), setHeads), [cards]);
  return heads;
}

/** The title of a lesson, and whose it is. */
export function OwnHead({ lesson: { title, by } }: { readonly lesson: CustomLesson }) {
  return (
    <header>
      <h2 className={styles.title}>{title}</h2>
      <Author by={by} />
    </header>
  );
}
