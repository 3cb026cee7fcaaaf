import { useEffect, useMemo } from 'react';
import { findStep, getLessonPath } from '#engine/curriculum/lessonPath.ts';
import { saveLessonPlace } from '../../../state/customLessonPlace.ts';
import { type LessonPosition, setLessonState, useStepState } from '../../../state/lessonPosition.ts';
import { getSavedLessonLink, readLessons, type SavedLesson } from '../../../state/savedLessons.ts';
import { useStored } from '../../../state/storage.ts';
import { Lazy } from '../../../ui/index.ts';
import { adaptCustomLesson, getCustomContent } from '../../authoring/lessons/adaptCustomLesson.ts';
import { type CustomContent, getCardOfStep } from '../../authoring/lessons/customSteps.ts';
import { useStepEdits } from '../../authoring/lessons/stepEdits.ts';
import { useLoadedLesson } from '../../authoring/lessons/useLoadedLesson.ts';
import { CustomLessonContext } from '../../lessons/takeaways/customLessonContext.ts';
import { useSessionStore } from '../../session/useSession.ts';
import { LessonPlayer } from './LessonPlayer.tsx';

type CustomLessonProps = { readonly position: LessonPosition };

/** The user-written lesson that the history entry names. */
export function CustomLesson(props: CustomLessonProps) {
  const session = useSessionStore();
  const saved = useStored(readLessons).find(({ key }) => key === props.position.key);
  const isMissing = saved === undefined;
  useEffect(() => {
    if (!isMissing) return;
    setLessonState({});
    session.setState({ notice: 'This run’s lesson is no longer saved in this browser.' });
  }, [session, isMissing]);
  return saved && <SavedCustomLesson key={saved.key} {...props} latest={saved} />;
}

function SavedCustomLesson({ latest, ...props }: CustomLessonProps & { readonly latest: SavedLesson }) {
  const saved = useLoadedLesson(latest);
  return (
    <Lazy name="the lesson" module={getCustomContent(saved.lesson)}>
      {(content) => <LoadedCustomLesson {...props} saved={saved} content={content} />}
    </Lazy>
  );
}

function LoadedCustomLesson({
  position: { card = 0 },
  saved,
  content,
}: CustomLessonProps & { readonly saved: SavedLesson; readonly content: CustomContent }) {
  const path = getLessonPath(content);
  const stepId = useStepState()?.id;
  // The editor stores only a card, and the author may have removed the step since.
  const first = (content.cards[card] ?? content.cards.at(-1)!).steps[0]!;
  const placed = findStep(path, stepId) ?? findStep(path, first.id)!;
  const { key, lesson } = saved;
  const isLast = placed.index === path.main.length - 1;
  useStepEdits(key, placed.step);
  useEffect(() => saveLessonPlace(key, placed.step.id, isLast), [key, placed.step.id, isLast]);
  const played = useMemo(() => ({ key, lang: lesson.lang, content }), [key, lesson.lang, content]);
  return (
    <CustomLessonContext value={played}>
      <LessonPlayer
        content={content}
        placed={placed}
        lesson={adaptCustomLesson(saved)}
        getOwner={({ step }) => ({ key, card: getCardOfStep(step.id) })}
        finish={{ label: 'Back to the overview', onPress: () => location.assign(getSavedLessonLink(key)) }}
      />
    </CustomLessonContext>
  );
}
