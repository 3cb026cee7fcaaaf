import { useEffect, useState } from 'react';
import type { Card } from '../../curriculum/lesson.ts';
import type { KeptLesson } from '../../state/kept.ts';
import { setLessonPosition, useLessonPosition } from '../../state/lessonPosition.ts';
import { asLesson, type OwnWords } from '../authoring/lessons/asLesson.ts';
import { openRun } from '../authoring/lessons/cards.ts';
import { lessonParts } from '../exercises/lessonParts.ts';
import { WithWords } from '../lessons/WithWords.tsx';
import { Projected } from './Projected.tsx';
import { turnTo } from './place.ts';
import { getCardPosition, setCardPosition } from './projectorStore.ts';

/** Projects a custom lesson one card at a time, like a built-in one. */
export function OwnOnWall({ kept: given }: { readonly kept: KeptLesson }) {
  const kept = useDebouncedLesson(given);
  const lesson = asLesson(kept);
  return (
    <WithWords lesson={lesson} parts={lessonParts}>
      {(words) => <CustomDeck kept={kept} words={words as OwnWords} />}
    </WithWords>
  );
}

const DEBOUNCE_MS = 1_000;

/** Debounces the lesson, which its author may be editing in another window. */
function useDebouncedLesson(kept: KeptLesson): KeptLesson {
  const [debounced, setDebounced] = useState(kept);
  useEffect(() => {
    const timer = setTimeout(() => setDebounced(kept), DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [kept]);
  return debounced.key === kept.key ? debounced : kept;
}

function CustomDeck({ kept, words: { stages, placeOf } }: { readonly kept: KeptLesson; readonly words: OwnWords }) {
  const { cards } = stages.context;
  const lesson = asLesson(kept);
  const card = useLessonPosition()?.card ?? 0;
  // Jump to the card chosen in the list or through browser history, unless the deck is already within it.
  useEffect(() => {
    const { lesson: id, cards: cardIndexes } = getCardPosition();
    const index = id === lesson.id ? cardIndexes.context : undefined;
    if (index !== undefined && placeOf.get(cards[index]!) === card) return;
    const first = cards.findIndex((one) => placeOf.get(one) === card);
    setCardPosition(turnTo({ ...getCardPosition(), lesson: lesson.id, stage: 'context' }, Math.max(0, first)));
  }, [lesson, card, cards, placeOf]);
  return (
    <Projected
      lesson={lesson}
      stage={lesson.stages[0]!}
      onCard={(scenario, stageView, next) => openRun(scenario, { key: kept.key, card: placeOf.get(next) }, stageView)}
      onTurn={(next: Card) => setLessonPosition({ key: kept.key, card: placeOf.get(next)! })}
      onStage={() => {}}
    />
  );
}
