import { type ReactNode, useEffect, useRef } from 'react';
import type { CustomLesson } from '#engine/simulation/scenarios/customLesson.ts';
import { cx } from '../../../ui/index.ts';
import { Byline } from '../Byline.tsx';
import styles from './CustomLesson.module.css';
import type { CardSteps, CustomContent } from './customSteps.ts';

type CustomCardListProps = {
  /** Undefined while it is loading. */
  readonly content: CustomContent | undefined;
  readonly count: number;
  /** Index of the card whose step is open. */
  readonly current?: number | undefined;
  readonly onOpen: (card: number) => void;
  /** What to show below a card's title. */
  readonly children: (card: number) => ReactNode;
};

/** The cards of a custom lesson, numbered like the player's steps. */
export function CustomCardList({ content, count, current, onOpen, children }: CustomCardListProps) {
  const currentItem = useRef<HTMLLIElement>(null);
  useEffect(() => {
    // Scroll only Details, not the page.
    const details = current === undefined ? undefined : currentItem.current?.closest('aside');
    if (details)
      details.scrollTop += currentItem.current!.getBoundingClientRect().top - details.getBoundingClientRect().top;
  }, [current]);
  return (
    <ol className={styles.cards}>
      {Array.from({ length: count }, (_, index) => {
        const card = content?.cards[index];
        const detail = card && describeCard(card);
        return (
          <li
            key={index}
            ref={index === current ? currentItem : undefined}
            className={cx(styles.card, index === current && styles.current)}
          >
            <button type="button" aria-current={index === current ? 'step' : undefined} onClick={() => onOpen(index)}>
              <span className={styles.number} aria-hidden="true">
                {card && content.stages.context.indexOf(card.steps[0]!) + 1}
              </span>
              <span>
                <strong dir="auto" lang={card?.steps[0]?.titleLang}>
                  {card?.title ?? '…'}
                </strong>
                {detail && (
                  <span className={styles.question} dir="auto" lang={card.questionLang}>
                    {detail}
                  </span>
                )}
              </span>
            </button>
            <div className={styles.cardText}>{children(index)}</div>
          </li>
        );
      })}
    </ol>
  );
}

const describeCard = ({ steps, question, section }: CardSteps): string | undefined =>
  section ? `${steps.length === 1 ? 'From' : `${steps.length} steps from`} Workshop ${section.workshop}` : question;

/** The lesson's title and byline. */
export function CustomLessonHeader({ lesson: { title, by, lang } }: { readonly lesson: CustomLesson }) {
  return (
    <header>
      <h2 className={styles.title} dir="auto" lang={lang}>
        {title}
      </h2>
      <Byline by={by} />
    </header>
  );
}
