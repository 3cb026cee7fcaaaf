import type { Card, CollapsedCards, StageContent } from '../../curriculum/lesson.ts';

/** The index range of a card's section: from its heading up to, but not including, the next. */
function getSectionRange(cards: readonly Card[], cardIndex: number): { readonly from: number; readonly to: number } {
  const hasHeading = ({ heading }: Card) => heading !== undefined;
  const from = cards.findLastIndex((card, index) => index <= cardIndex && hasHeading(card));
  const to = cards.findIndex((card, index) => index > cardIndex && hasHeading(card));
  return { from: Math.max(0, from), to: to < 0 ? cards.length : to };
}

/** The heading of a card's section. Undefined before the first heading. */
export const getSectionHeading = (cards: readonly Card[], cardIndex: number): string | undefined =>
  cards[getSectionRange(cards, cardIndex).from]?.heading;

/**
 * What the notes show with a card: the cards of its section that have notes and, in the last section, the optional
 * material.
 */
export function getSectionNotes(
  { cards, deeper = [] }: StageContent,
  cardIndex: number,
): { readonly notes: readonly Card[]; readonly deeper: readonly CollapsedCards[] } {
  const { from, to } = getSectionRange(cards, cardIndex);
  return {
    notes: cards.slice(from, to).filter(({ notes }) => notes !== undefined),
    deeper: to === cards.length ? deeper : [],
  };
}
