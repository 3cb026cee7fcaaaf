import type { Card, CollapsedCards, StageContent } from '../../curriculum/lesson.ts';

/** The cards of a section, by their places: from the last heading on, up to the next. */
function sectionAt(cards: readonly Card[], at: number): { readonly from: number; readonly to: number } {
  const isHead = ({ heading }: Card) => heading !== undefined;
  const from = cards.findLastIndex((card, place) => place <= at && isHead(card));
  const to = cards.findIndex((card, place) => place > at && isHead(card));
  return { from: Math.max(0, from), to: to < 0 ? cards.length : to };
}

/** The heading under which a card stands; undefined before the first one. */
export const headingAt = (cards: readonly Card[], at: number): string | undefined =>
  cards[sectionAt(cards, at).from]?.heading;

/** What whoever leads reads beside a card: the cards of its section that have notes, and after the last one what leads further. */
export function besideCard(
  { cards, deeper = [] }: StageContent,
  at: number,
): { readonly notes: readonly Card[]; readonly deeper: readonly CollapsedCards[] } {
  const { from, to } = sectionAt(cards, at);
  return {
    notes: cards.slice(from, to).filter(({ notes }) => notes !== undefined),
    deeper: to === cards.length ? deeper : [],
  };
}
