import { type ReactNode, useEffect, useRef, useState } from 'react';
import type { CustomCard, CustomLesson } from '../../../simulation/scenarios/customLesson.ts';
import { cx } from '../../../ui/index.ts';
import { retryWithBackoff } from '../../../ui/retryWithBackoff.ts';
import { Byline } from '../Byline.tsx';
import { CardText } from './CardText.tsx';
import styles from './CustomLesson.module.css';
import { type CardSummary, loadCardSummary } from './customCards.ts';

/** The ordered cards of a custom lesson. The author's text is never rendered as HTML. */
export function CustomCardList({
  lesson,
  current,
  onOpen,
  children,
}: {
  readonly lesson: CustomLesson;
  /** Index of the card whose run is on the stage. */
  readonly current?: number | undefined;
  readonly onOpen: (card: number) => void;
  /** Controls for the current card. */
  readonly children?: ReactNode;
}) {
  const summaries = useCardSummaries(lesson);
  // Scroll the current card to the top, so that a phone does not show the end of the previous one.
  const currentItemRef = useRef<HTMLLIElement>(null);
  const hasSummaries = summaries.length > 0;
  // biome-ignore lint/correctness/useExhaustiveDependencies: both move the current card in the DOM, which the effect measures.
  useEffect(() => {
    // Scroll only the drawer, not the page.
    const drawer = currentItemRef.current?.closest('aside');
    if (drawer)
      drawer.scrollTop += currentItemRef.current!.getBoundingClientRect().top - drawer.getBoundingClientRect().top;
  }, [current, hasSummaries]);
  return (
    <ol className={styles.cards}>
      {lesson.cards.map((card, index) => {
        const summary = summaries[index];
        // A text-only card is titled with its first words, except while the full text is shown below.
        const isTextOnly = typeof card === 'object' && card.run === undefined;
        // The overview shows each card's introduction. Next to a run, only the current card is shown, in full.
        const visibleCard = current === undefined ? getIntroduction(card) : index === current ? card : undefined;
        return (
          <li
            key={index}
            ref={index === current ? currentItemRef : undefined}
            className={cx(styles.card, index === current && styles.current)}
          >
            <button type="button" aria-current={index === current ? 'step' : undefined} onClick={() => onOpen(index)}>
              <span className={styles.number} aria-hidden="true">
                {index + 1}
              </span>
              <span>
                <strong>{isTextOnly && index === current ? 'Words' : (summary?.title ?? '…')}</strong>
                {summary?.question && <span className={styles.question}>{summary.question}</span>}
              </span>
            </button>
            {visibleCard && (
              <div className={styles.cardText}>
                <CardText card={visibleCard} run={summaries.slice(0, index).findLast((one) => one.run)?.run} />
                {index === current && children}
              </div>
            )}
          </li>
        );
      })}
    </ol>
  );
}

function getIntroduction(card: CustomCard | string): CustomCard | undefined {
  if (typeof card === 'string' || card.run === undefined) return undefined;
  const { after: _, ...rest } = card;
  return rest;
}

function useCardSummaries({ cards }: CustomLesson): readonly CardSummary[] {
  const [summaries, setSummaries] = useState<readonly CardSummary[]>([]);
  useEffect(() => retryWithBackoff(() => Promise.all(cards.map(loadCardSummary)), setSummaries), [cards]);
  return summaries;
}

/** The lesson's title and byline. */
export function CustomLessonHeader({ lesson: { title, by } }: { readonly lesson: CustomLesson }) {
  return (
    <header>
      <h2 className={styles.title}>{title}</h2>
      <Byline by={by} />
    </header>
  );
}
