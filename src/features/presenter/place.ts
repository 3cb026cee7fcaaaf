import type { Stage, StageId } from '../../curriculum/lesson.ts';

/** Where the projected lesson is, and for how long. Both windows reckon with it. */
export type CardPosition = {
  readonly lesson: string;
  readonly stage: StageId;
  /** The card of each stage that was shown: a run sheet leaves a stage and comes back to it. */
  readonly cards: { readonly [stage in StageId]?: number };
  /** How long each stage was shown before this visit to it, in milliseconds. */
  readonly spentMs: { readonly [stage in StageId]?: number };
  /** Since when the stage is shown; undefined before the workshop begins. */
  readonly sinceMs?: number | undefined;
};

export const placeIn = (lesson: string, stage: StageId): CardPosition => ({ lesson, stage, cards: {}, spentMs: {} });

export const cardIn = ({ cards, stage }: CardPosition): number => cards[stage] ?? 0;

const spentOn = ({ stage, spentMs, sinceMs }: CardPosition, one: StageId, nowMs: number): number =>
  (spentMs[one] ?? 0) + (one === stage && sinceMs !== undefined ? Math.max(0, nowMs - sinceMs) : 0);

/** Goes to a stage. Another lesson begins with a new clock. */
export function goTo(place: CardPosition, lesson: string, stage: StageId, nowMs: number): CardPosition {
  if (lesson !== place.lesson) return placeIn(lesson, stage);
  if (stage === place.stage) return place;
  const spentMs = { ...place.spentMs, [place.stage]: spentOn(place, place.stage, nowMs) };
  return { ...place, stage, spentMs, sinceMs: place.sinceMs === undefined ? undefined : nowMs };
}

/** Turns to a card of the stage. */
export const turnTo = (place: CardPosition, card: number): CardPosition => ({
  ...place,
  cards: { ...place.cards, [place.stage]: card },
});

/** Counts the time from now on, and keeps the cards. */
export const restart = (place: CardPosition, nowMs: number): CardPosition => ({
  ...place,
  spentMs: {},
  sinceMs: nowMs,
});

/** Lets the time run. */
export const begin = (place: CardPosition, nowMs: number): CardPosition => ({
  ...place,
  sinceMs: place.sinceMs ?? nowMs,
});

/** What is left of the stage's minutes; negative when they are over. */
export const minutesLeft = (place: CardPosition, { id, minutes }: Stage, nowMs: number): number =>
  Math.ceil(minutes - spentOn(place, id, nowMs) / 60_000);

/** How many minutes ago the workshop began. */
export const minutesGone = (place: CardPosition, nowMs: number): number =>
  Math.floor(
    Object.values(place.spentMs).reduce(
      (sum, ms) => sum + ms,
      place.sinceMs === undefined ? 0 : Math.max(0, nowMs - place.sinceMs),
    ) / 60_000,
  );
