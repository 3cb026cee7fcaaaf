import { sum } from '#common/utils/math.ts';
import { isObject } from '#common/utils/values.ts';
import { getLessonState, setLessonState } from '../lessonPosition.ts';
import { RELEASED_CARD_STEPS } from './releasedCards.ts';

/** The projector's position as releases up to 1.2.0 stored it. A clock and the history entry's step replace it. */
type CardPosition = {
  readonly lesson: string;
  readonly stage: string;
  /** The card index, by stage. */
  readonly cards: { readonly [stage: string]: number };
  /** The time spent in each stage, before the visit that began at `sinceMs`. */
  readonly spentMs: { readonly [stage: string]: number };
  readonly sinceMs?: number | undefined;
};

const isCardPosition = (value: unknown): value is CardPosition =>
  isObject(value) && isObject(value.cards) && isObject(value.spentMs);

const findStep = ({ lesson, stage, cards }: CardPosition) => RELEASED_CARD_STEPS[lesson]?.[stage]?.[cards[stage] ?? 0];

function toClock(card: CardPosition) {
  const { lesson, spentMs, sinceMs } = card;
  const times = sinceMs !== undefined && { startedAtMs: sinceMs - sum(Object.values(spentMs)), stepSinceMs: sinceMs };
  return { lesson, step: findStep(card) ?? '', ...times };
}

/** The card's step for a history entry, if the entry's URL names the card's stage and no step. */
function findEntryStep(card: CardPosition, hash: string) {
  const id = findStep(card);
  const [path, search] = hash.split('?');
  const query = new URLSearchParams(search);
  const isAtStage = path === `#/learn/${card.lesson}` && (query.get('stage') ?? 'context') === card.stage;
  return id !== undefined && isAtStage && !query.has('step') ? { id } : undefined;
}

/** Converts a presenter's saved position of version 1. Any other value is returned as it is. */
export function migratePresenterPosition(stored: unknown): unknown {
  if (!isObject(stored) || stored.version !== 1 || !isCardPosition(stored.card)) return stored;
  const { card, hash, historyState } = stored;
  const step = findEntryStep(card, String(hash));
  const withStep = step && { ...(isObject(historyState) && historyState), step };
  return { version: 2, hash, historyState: withStep ?? historyState, clock: toClock(card) };
}

/** Converts the state of a projector's tab, and moves the tab's history entry to the card's step. */
export function migrateProjectorState<State extends object>(stored: State): State {
  if (!('place' in stored) || !isCardPosition(stored.place)) return stored;
  const step = findEntryStep(stored.place, location.hash);
  if (step !== undefined) setLessonState({ ...getLessonState(), step });
  return { ...stored, clock: toClock(stored.place) };
}
