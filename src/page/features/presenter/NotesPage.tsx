import { useContext, useEffect, useMemo, useRef, useState } from 'react';
import type { Plan } from '#engine/curriculum/plan.ts';
import { resolvePlan } from '#engine/curriculum/resolvePlan.ts';
import { lessons } from '#worlds/registry/lessons.ts';
import { isCustomLessonId } from '../../state/lessonPosition.ts';
import { type OpenLesson, parseLessonQuery, validateLessonQuery } from '../../state/lessonQuery.ts';
import { Button, Lazy } from '../../ui/index.ts';
import { getPresentedLesson } from '../authoring/lessons/presentedLesson.ts';
import { getLessonSteps } from '../lessons/lessonSteps.ts';
import { PlanContext } from '../lessons/planContext.ts';
import BadLink from '../share/BadLink.tsx';
import { LessonNotes } from './LessonNotes.tsx';
import type { LessonClock } from './lessonClock.ts';
import styles from './NotesPage.module.css';
import { NotesWithoutLesson } from './NotesWithoutLesson.tsx';
import { connectToTab } from './notesChannel.ts';
import { RemoteNotesContext } from './notesContext.ts';
import type { ConnectNotes, NotesCommand, NotesConnection, NotesUpdate, ProjectorState } from './notesProtocol.ts';

/** Facilitator notes, in a second window or on the presenter's phone. They follow and control the projected page. */
export default function NotesPage({ query }: { readonly query: URLSearchParams }) {
  const tab = query.get('tab');
  const remoteNotes = useContext(RemoteNotesContext);
  const connect = useMemo(
    () =>
      remoteNotes ??
      (tab === null ? undefined : (onUpdate: (update: NotesUpdate) => void) => connectToTab(tab, onUpdate)),
    [remoteNotes, tab],
  );
  const [isCommandLost, setIsCommandLost] = useState(false);
  const problem = validateLessonQuery(query);
  const requested = parseLessonQuery(query);
  if (problem === undefined && (requested !== undefined || connect !== undefined))
    return (
      <>
        <ConnectedNotes connect={connect} requested={requested} setIsCommandLost={setIsCommandLost} />
        {isCommandLost && (
          <div role="alert" className={styles.lostCommand}>
            <p>Your last press may not have reached the screen. If nothing happened there, try again.</p>
            <Button onClick={() => setIsCommandLost(false)}>Close</Button>
          </div>
        )}
      </>
    );
  return (
    <BadLink text={location.hash} problem={problem ?? { where: 'lesson', sentence: 'the link names no workshop' }} />
  );
}

type ConnectedNotesProps = {
  readonly connect: ConnectNotes | undefined;
  readonly requested: OpenLesson | undefined;
  readonly setIsCommandLost: (isLost: boolean) => void;
};

function ConnectedNotes({ connect, requested, setIsCommandLost }: ConnectedNotesProps) {
  // The step, the plan and a custom lesson's link outlast the connection, so that the notes stay while the projector reloads.
  const [clock, setClock] = useState<LessonClock | undefined>(
    requested && { lesson: requested.id, step: requested.step ?? '' },
  );
  const [plan, setPlan] = useState<Plan>(requested?.plan ?? {});
  const [ownLink, setOwnLink] = useState<string>();
  const [projector, setProjector] = useState<ProjectorState>();
  const connection = useRef<NotesConnection>(undefined);
  useEffect(() => {
    function onUpdate(update: NotesUpdate): void {
      setProjector(update.do === 'follow' ? update : undefined);
      if (update.do !== 'follow') return;
      const { place, room, own } = update;
      if (own) setOwnLink(own);
      if (place) setPlan(place.plan ?? {});
      if (place) setClock({ ...update.clock, lesson: place.lesson, step: place.step });
      else if (room) setClock(undefined);
    }
    connection.current = connect?.(onUpdate, (isDelivered) => setIsCommandLost(!isDelivered));
    return connection.current?.stop;
  }, [connect, setIsCommandLost]);
  const sendCommand = (command: NotesCommand) => connection.current?.sendCommand(command);
  function moveWithoutProjector(moved: LessonClock): void {
    setClock(moved);
    connection.current?.goToAfterReload?.(moved.step);
  }

  const isCustom = ownLink !== undefined && isCustomLessonId(clock?.lesson ?? '');
  const lesson = isCustom ? getPresentedLesson(ownLink) : lessons.find(({ id }) => id === clock?.lesson);
  if (clock === undefined || lesson === undefined)
    return (
      <NotesWithoutLesson
        run={projector?.run}
        liveStatus={projector?.room}
        buttons={projector?.buttons}
        sendCommand={sendCommand}
      />
    );
  return (
    <Lazy key={lesson.id} name="the workshop" module={getLessonSteps(lesson)}>
      {(content) => {
        const resolved = resolvePlan(content, plan);
        return (
          <PlanContext value={resolved.plan}>
            <LessonNotes
              lesson={lesson}
              content={resolved.content}
              clock={clock}
              setClock={moveWithoutProjector}
              sendCommand={sendCommand}
              stage={requested?.stage}
              projector={projector?.place && projector}
              canFollow={connect !== undefined}
            />
          </PlanContext>
        );
      }}
    </Lazy>
  );
}
