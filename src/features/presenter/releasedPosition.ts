import { getLessonState, setLessonState } from '../../state/lessonPosition.ts';
import { RELEASED_CARD_STEPS } from '../../state/migrations/releasedCards.ts';
import { sum } from '../../utils/math.ts';
import type { LessonClock } from './lessonClock.ts';

/** The projector's position as releases up to 1.2.0 stored it. */
export type CardPosition = {
  readonly lesson: string;
  readonly stage: string;
  /** The card index, by stage. */
  readonly cards: { readonly [stage: string]: number };
  /** The time spent in each stage, before the visit that began at `sinceMs`. */
  readonly spentMs: { readonly [stage: string]: number };
  readonly sinceMs?: number | undefined;
};

/** Moves the history entry to the card's step, if its URL names the card's stage and no step. Returns the clock. */
export function restoreCardPosition({ lesson, stage, cards, spentMs, sinceMs }: CardPosition): LessonClock {
  const step = RELEASED_CARD_STEPS[lesson]?.[stage]?.[cards[stage] ?? 0];
  const [path, search] = location.hash.split('?');
  const query = new URLSearchParams(search);
  const isOpen = path === `#/learn/${lesson}` && (query.get('stage') ?? 'context') === stage && !query.has('step');
  if (step !== undefined && isOpen) setLessonState({ ...getLessonState(), step: { id: step } });
  const times = sinceMs !== undefined && { startedAtMs: sinceMs - sum(Object.values(spentMs)), stepSinceMs: sinceMs };
  return { lesson, step: step ?? '', ...times };
}
