import { useEffect, useMemo, useRef, useState, useSyncExternalStore } from 'react';
import type { Lesson, Stage, StageId } from '../../curriculum/lesson.ts';
import { OwnColumn } from '../../features/authoring/lessons/OwnColumn.tsx';
import { lessonParts } from '../../features/exercises/lessonParts.ts';
import { NextWorkshop } from '../../features/lessons/NextWorkshop.tsx';
import { StageCards } from '../../features/lessons/parts/Cards.tsx';
import { LessonRoom, type LessonRoomValue } from '../../features/lessons/room.ts';
import { WithWords } from '../../features/lessons/WithWords.tsx';
import { useSession } from '../../features/panels/useSession.ts';
import { OwnOnWall } from '../../features/presenter/OwnOnWall.tsx';
import { Projected } from '../../features/presenter/Projected.tsx';
import type { StageView } from '../../simulation/scenarios/stageView.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { readLessons } from '../../state/kept.ts';
import type { OpenLesson } from '../../state/lessonOf.ts';
import { getLessonPosition, setLessonPosition, useLessonPosition } from '../../state/lessonPosition.ts';
import { useParticipant } from '../../state/liveSession.ts';
import { useStored } from '../../state/storage.ts';
import { Button, ChevronLeftIcon, ChevronRightIcon, cx } from '../../ui/index.ts';
import { lessonAbout, lessons } from '../../worlds/lessons.ts';
import styles from './LessonColumn.module.css';

export type LessonColumnProps = {
  /** What the address names; without it the column opens at the beginning. */
  readonly open: OpenLesson | undefined;
  /** Sets a scenario up on the stage. */
  readonly onOpen: LessonRoomValue['onOpen'];
  /** Hears which run the card on the projector is about, where it is another one. */
  readonly onCard: (scenario: Scenario, stageView?: StageView) => void;
  /** Hears which stage is read, so that the address can say so. */
  readonly onStage: (lesson: string, stage: StageId) => void;
};

/** Whether the page has the projector's theme. */
function useIsProjected(): boolean {
  return useSyncExternalStore(
    (changed) => {
      const observer = new MutationObserver(changed);
      observer.observe(document.documentElement, { attributeFilter: ['data-theme'] });
      return () => observer.disconnect();
    },
    () => document.documentElement.dataset.theme === 'projector',
  );
}

/** The workshop beside the run: six stages with their minutes, and the words of the one that is open. */
export default function LessonColumn({ open, onOpen, onCard, onStage }: LessonColumnProps) {
  const isProjected = useIsProjected();
  const participant = useParticipant();
  const world = useSession((state) => state.world.id);
  const lesson = lessons.find(({ id }) => id === open?.id) ?? lessonAbout(world) ?? lessons[0];
  const [own, setOwn] = useState<StageId>();
  const stageId = open?.stage ?? own ?? 'context';
  const top = useRef<HTMLDivElement>(null);
  const title = useRef<HTMLHeadingElement>(null);
  const room = useMemo<LessonRoomValue>(
    () => ({
      notes: false,
      // What one opens from a card of somebody's own lesson stays beside it.
      onOpen(scenario, viewMicros, stageView) {
        const place = getLessonPosition();
        onOpen(scenario, viewMicros, stageView);
        if (place) setLessonPosition(place);
      },
    }),
    [onOpen],
  );
  // Another stage begins at its top, also for people who use the keyboard.
  const last = useRef(stageId);
  useEffect(() => {
    if (last.current === stageId) return;
    last.current = stageId;
    top.current?.scrollIntoView?.({ block: 'start' });
    title.current?.focus({ preventScroll: true });
  }, [stageId]);
  const ownPlace = useLessonPosition();
  // Asked for here, it stays until one goes to a workshop.
  const [askedAt, setAskedAt] = useState<string>();
  const workshop = `${open?.id} ${open?.stage}`;
  const isOwn = ownPlace !== undefined || askedAt === workshop;
  const kept = useStored(readLessons).find(({ key }) => key === ownPlace?.key);
  if (isOwn && isProjected && kept)
    return (
      <LessonRoom value={room}>
        <OwnOnWall kept={kept} />
      </LessonRoom>
    );
  if (isOwn)
    return (
      <LessonRoom value={room}>
        <OwnColumn
          onClose={() => {
            setAskedAt(undefined);
            setLessonPosition(undefined);
          }}
        />
      </LessonRoom>
    );
  if (lesson === undefined) return null;
  const place = Math.max(
    0,
    lesson.stages.findIndex(({ id }) => id === stageId),
  );
  const stage = lesson.stages[place]!;
  const go = (next: Stage | undefined) => {
    if (next === undefined) return;
    setOwn(next.id);
    onStage(lesson.id, next.id);
  };
  if (isProjected)
    return (
      <LessonRoom value={room}>
        <Projected
          lesson={lesson}
          stage={stage}
          onCard={onCard}
          onOwn={() => setAskedAt(workshop)}
          onStage={(id) => go(lesson.stages.find((one) => one.id === id))}
        />
      </LessonRoom>
    );
  return (
    <LessonRoom value={room}>
      <div ref={top} className={styles.lesson}>
        <header className={styles.head}>
          <p className={styles.name}>
            <span className={styles.workshop}>{`Workshop ${lesson.number}`}</span>
            {lesson.title}
          </p>
          <Button size="small" onClick={() => setAskedAt(workshop)}>
            Your lesson
          </Button>
        </header>
        <Rail lesson={lesson} current={stage.id} onGo={go} />
        <article className={styles.text}>
          <h2 ref={title} tabIndex={-1} className={styles.title}>
            {stage.title}
          </h2>
          <p className={styles.aim}>{`${stage.aim} ${stage.minutes} minutes.`}</p>
          {stage.id === 'reflect' && participant && <participant.TakeHome />}
          <WithWords lesson={lesson} parts={lessonParts}>
            {({ stages }) => <StageCards key={stage.id} stage={stages[stage.id]} />}
          </WithWords>
        </article>
        <nav className={styles.ways} aria-label="Previous and next stage">
          {place > 0 ? (
            <Button size="small" icon={<ChevronLeftIcon />} onClick={() => go(lesson.stages[place - 1])}>
              {lesson.stages[place - 1]?.title}
            </Button>
          ) : (
            <span />
          )}
          {place < lesson.stages.length - 1 ? (
            <Button kind="primary" size="small" onClick={() => go(lesson.stages[place + 1])}>
              {`Next: ${lesson.stages[place + 1]?.title} `}
              <ChevronRightIcon />
            </Button>
          ) : (
            <NextWorkshop lesson={lesson} />
          )}
        </nav>
      </div>
    </LessonRoom>
  );
}

function Rail({
  lesson,
  current,
  onGo,
}: {
  readonly lesson: Lesson;
  readonly current: StageId;
  readonly onGo: (stage: Stage) => void;
}) {
  return (
    <nav aria-label="Stages">
      <ol className={styles.rail}>
        {lesson.stages.map((stage, place) => (
          <li key={stage.id}>
            <button
              type="button"
              className={cx(styles.stop, stage.id === current && styles.here)}
              aria-current={stage.id === current ? 'step' : undefined}
              title={stage.aim}
              onClick={() => onGo(stage)}
            >
              <span className={styles.number} aria-hidden="true">
                {place + 1}
              </span>
              {stage.title}
              <span className={styles.minutes}>{`${stage.minutes} min`}</span>
            </button>
          </li>
        ))}
      </ol>
    </nav>
  );
}
