import type { CSSProperties, ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { clamp } from '#common/utils/math.ts';
import type { Lesson } from '#engine/curriculum/lesson.ts';
import type { LessonPath, PlacedStep } from '#engine/curriculum/lessonPath.ts';
import { getStages } from '#engine/curriculum/stages.ts';
import { getForWorld } from '#worlds/registry/ids.ts';
import { PLAYGROUNDS } from '#worlds/registry/playgrounds.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { ChevronDownIcon, MenuButton, type MenuItem, useIsPhone } from '../../../ui/index.ts';
import { ProjectorLesson, ProjectorMenu } from '../../presenter/lazyProjector.ts';
import type { Interlude } from '../../presenter/notesProtocol.ts';
import { useIsProjected } from '../../session/layout/useIsProjected.ts';
import { useTitleSlot } from '../bar/titleSlot.ts';
import styles from './StepMenu.module.css';
import { BACK_TO_STEP, type StepMoves } from './useStepMoves.tsx';

type StepMenuProps = {
  readonly lesson: Lesson;
  readonly path: LessonPath;
  readonly placed: PlacedStep;
  readonly moves: StepMoves;
  readonly interlude: Interlude | undefined;
  /** For a step without a guide: the way on, or a program's levels. The menu then stands beside it in the top bar. */
  readonly next?: ReactNode;
  /** For the top bar of the last step: *Save my take-home*, or the projector's reminder of it. */
  readonly ending?: ReactNode;
};

/** Puts the lesson's title into the top bar, says where in the lesson the step is, and lists the others. */
export function StepMenu({ lesson, path, placed, moves, interlude, next, ending }: StepMenuProps) {
  const slot = useTitleSlot();
  const isInBar = useIsPhone() || next !== undefined;
  const { isFollowing } = useFollowing();
  const isProjected = useIsProjected();
  const { main } = path;
  const stages = getStages(path);
  const stageTitle = stages.length > 1 ? stages.find(({ id }) => id === placed.stage)?.title : 'Step';
  const place = (
    <>
      <span className={styles.stage}>
        <strong>{stageTitle}</strong>
        {' · '}
      </span>
      {placed.detour ? 'optional' : `${placed.index + 1} of ${main.length}`}
    </>
  );
  const items: (MenuItem | 'line')[] = [
    { id: 'skip', label: 'Skip this step', onSelect: moves.next.onPress },
    ...(placed.detour
      ? [{ id: 'return', label: BACK_TO_STEP, onSelect: () => moves.returnTo(main[placed.index]!.step.id) }]
      : []),
    ...stages.flatMap(({ title, steps }) => [
      'line' as const,
      ...steps.map(({ step, index }, at) => ({
        id: `step-${step.id}`,
        label: `${index + 1}. ${at === 0 && stages.length > 1 ? `${title}: ` : ''}${step.title}`,
        lang: step.titleLang,
        checked: index === placed.index,
        onSelect: () => moves.goTo(step.id),
      })),
    ]),
  ];
  const title = isProjected ? (
    <ProjectorMenu className={styles.facilitator} lesson={lesson} placed={placed} />
  ) : (
    <span className={styles.lesson} dir="auto" lang={lesson.own?.lang}>
      {lesson.own ? lesson.title : `Workshop ${lesson.number}`}
      {!lesson.own && !isInBar && `: ${getForWorld(PLAYGROUNDS, lesson.world).name}`}
    </span>
  );
  const steps = (
    <nav className={styles.head} aria-label="Steps">
      {isFollowing ? (
        <span className={styles.place}>{place}</span>
      ) : (
        <MenuButton kind="plain" size="small" className={styles.place} label="Steps" items={items}>
          {place} <ChevronDownIcon size={14} />
        </MenuButton>
      )}
      <div className={styles.progress} aria-hidden="true">
        {stages.map(({ id, steps }) => {
          const share = clamp((placed.index + 1 - (steps[0]?.index ?? 0)) / steps.length, 0, 1);
          return <i key={id} style={{ flex: steps.length, '--done': `${share * 100}%` } as CSSProperties} />;
        })}
      </div>
    </nav>
  );
  const bar = (
    <>
      {title}
      {isInBar && steps}
      {ending}
      {next}
    </>
  );
  return (
    <>
      {isProjected && <ProjectorLesson lesson={lesson} interlude={interlude} goTo={moves.goTo} path={path} />}
      {slot && createPortal(bar, slot)}
      {!isInBar && steps}
    </>
  );
}
