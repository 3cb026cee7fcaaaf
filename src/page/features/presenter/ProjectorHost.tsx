import { useContext, useEffect, useEffectEvent, useLayoutEffect } from 'react';
import type { LessonPath } from '#engine/curriculum/lessonPath.ts';
import { useLiveSession } from '../../state/liveSession.ts';
import { usePositionStore } from '../../state/positionStore.ts';
import { resetChallengeSettings } from '../lessons/challengeSettings.ts';
import { RoomByHand } from '../room/RoomByHand.tsx';
import { useSessionStore } from '../session/useSession.ts';
import { JoiningScreen } from './JoiningScreen.tsx';
import { moveClock, startClock } from './lessonClock.ts';
import { hostNotes } from './notesChannel.ts';
import { LiveNotesContext } from './notesContext.ts';
import {
  getLessonClock,
  type ProjectedLesson,
  setJoining,
  setLessonClock,
  setProjectedLesson,
  startJoining,
  useIsJoining,
} from './projectorStore.ts';
import { resetProjectorEditors } from './resetProjectorEditors.ts';

/** Makes the player a projector: it answers its notes and times the lesson. */
export function ProjectorHost() {
  const session = useSessionStore();
  const liveNotes = useContext(LiveNotesContext);
  useEffect(() => hostNotes(session, liveNotes), [session, liveNotes]);

  const shown = usePositionStore((state) => state.shown);
  const isJoining = useIsJoining();
  useEffect(() => {
    if (!shown?.lesson || isJoining) return;
    setLessonClock(startClock(moveClock(getLessonClock(), shown.lesson, shown.step, Date.now()), Date.now()));
  }, [shown, isJoining]);
  return null;
}

type ProjectorLessonProps = ProjectedLesson & { readonly path: LessonPath };

/** Hands the lesson to the notes. It must mount with the step, because the notes send commands once they know the step. */
export function ProjectorLesson({ lesson, interlude, goTo, path }: ProjectorLessonProps) {
  const live = useLiveSession();
  const isJoining = useIsJoining();
  const openStep = useEffectEvent(goTo);
  useLayoutEffect(() => setProjectedLesson({ lesson, interlude, goTo: (step) => openStep(step) }), [lesson, interlude]);
  useLayoutEffect(() => () => setProjectedLesson(undefined), []);
  function startNewWorkshop(): void {
    resetProjectorEditors([...path.all.values()].flatMap(({ step }) => (step.kind === 'code' ? step.exercise : [])));
    resetChallengeSettings(lesson.id);
    startJoining();
    goTo(path.main[0]!.step.id);
  }
  if (live !== undefined) return null;
  return (
    <>
      {isJoining && <JoiningScreen lesson={lesson} onBegin={() => setJoining(false)} />}
      <RoomByHand key={lesson.id} lesson={lesson} onNewWorkshop={startNewWorkshop} />
    </>
  );
}
