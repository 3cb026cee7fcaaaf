import { useEffect, useState } from 'react';
import type { Card } from '../../curriculum/lesson.ts';
import { setLessonPosition, useLessonPosition } from '../../state/lessonPosition.ts';
import type { SavedLesson } from '../../state/savedLessons.ts';
import { adaptCustomLesson, type CustomLessonContent } from '../authoring/lessons/adaptCustomLesson.ts';
import { openLessonRun } from '../authoring/lessons/customCards.ts';
import { lessonParts } from '../exercises/lessonParts.ts';
import { LessonContentLoader } from '../lessons/LessonContentLoader.tsx';
import { moveToCard } from './cardPosition.ts';
import { ProjectedLesson } from './ProjectedLesson.tsx';
import { getCardPosition, setCardPosition } from './projectorStore.ts';

/** Projects a custom lesson one card at a time, like a built-in one. */
export function ProjectedCustomLesson({ kept: given }: { readonly kept: SavedLesson }) {
  const kept = useDebouncedLesson(given);
  const lesson = adaptCustomLesson(kept);
  return (
    <LessonContentLoader lesson={lesson} parts={lessonParts}>
      {(words) => <CustomDeck kept={kept} words={words as CustomLessonContent} />}
    </LessonContentLoader>
  );
}

const DEBOUNCE_MS = 1_000;

/** Debounces the lesson, which its author may be editing in another window. */
function useDebouncedLesson(kept: SavedLesson): SavedLesson {
  const [debounced, setDebounced] = useState(kept);
  useEffect(() => {
    const timer = setTimeout(() => setDebounced(kept), DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [kept]);
  return debounced.key === kept.key ? debounced : kept;
}

function CustomDeck({
  kept,
  words: { stages, sourceCardIndexes },
}: {
  readonly kept: SavedLesson;
  readonly words: CustomLessonContent;
}) {
  const { cards } = stages.context;
  const lesson = adaptCustomLesson(kept);
  const card = useLessonPosition()?.card ?? 0;
  // Jump to the card chosen in the list or through browser history, unless the deck is already within it.
  useEffect(() => {
    const { lesson: id, cards: cardIndexes } = getCardPosition();
    const index = id === lesson.id ? cardIndexes.context : undefined;
    if (index !== undefined && sourceCardIndexes.get(cards[index]!) === card) return;
    const first = cards.findIndex((one) => sourceCardIndexes.get(one) === card);
    setCardPosition(moveToCard({ ...getCardPosition(), lesson: lesson.id, stage: 'context' }, Math.max(0, first)));
  }, [lesson, card, cards, sourceCardIndexes]);
  return (
    <ProjectedLesson
      lesson={lesson}
      stage={lesson.stages[0]!}
      onOpenCardRun={(scenario, stageView, next) =>
        openLessonRun(scenario, { key: kept.key, card: sourceCardIndexes.get(next) }, stageView)
      }
      onCardChange={(next: Card) => setLessonPosition({ key: kept.key, card: sourceCardIndexes.get(next)! })}
      onStage={() => {}}
    />
  );
}
