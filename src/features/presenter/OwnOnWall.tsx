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

/** Somebody's own lesson on a projector: one card at a time, as our workshops have it. */
export function OwnOnWall({ kept: given }: { readonly kept: KeptLesson }) {
  const kept = useSettled(given);
  const lesson = asLesson(kept);
  return (
    <WithWords lesson={lesson} parts={lessonParts}>
      {(words) => <Led kept={kept} words={words as OwnWords} />}
    </WithWords>
  );
}

const SETTLED_MS = 1_000;

/** Somebody may go on writing in another window: the wall shows that when they pause. */
function useSettled(kept: KeptLesson): KeptLesson {
  const [settled, setSettled] = useState(kept);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(kept), SETTLED_MS);
    return () => clearTimeout(timer);
  }, [kept]);
  return settled.key === kept.key ? settled : kept;
}

function Led({ kept, words: { stages, placeOf } }: { readonly kept: KeptLesson; readonly words: OwnWords }) {
  const { cards } = stages.context;
  const lesson = asLesson(kept);
  const card = useLessonPosition()?.card ?? 0;
  // From the list, or by *Back*, one comes to a card; from there on the wall turns them.
  useEffect(() => {
    const { lesson: id, cards: turned } = getCardPosition();
    const at = id === lesson.id ? turned.context : undefined;
    if (at !== undefined && placeOf.get(cards[at]!) === card) return;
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
