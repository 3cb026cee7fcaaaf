import { useEffect, useEffectEvent, useMemo, useState } from 'react';
import { formatFullChecklist } from '#engine/curriculum/checklist.ts';
import { PLAYGROUND_STEP_ID } from '#engine/curriculum/lesson.ts';
import { getLessonPath } from '#engine/curriculum/lessonPath.ts';
import type { AskStep, CodeStep, ReadStep } from '#engine/curriculum/step.ts';
import { isRecap, offersTakeHome, SAVE_TAKE_HOME } from '#engine/curriculum/takeHome.ts';
import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
import type { ProgramId } from '#engine/simulation/programs/programId.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import { setPastStepText, updateStepState, useStepState } from '../../../state/lessonPosition.ts';
import { useFollowing, useParticipant, usePresenter } from '../../../state/liveSession.ts';
import { usePositionStore } from '../../../state/positionStore.ts';
import { Button, useIsPhone } from '../../../ui/index.ts';
import { Exercise } from '../../exercises/lazyExercises.ts';
import { LessonHostContext, useLessonHost } from '../../lessons/lessonContext.ts';
import { type PanelAction, usePanelControls } from '../../lessons/panelStore.ts';
import { Guess, RecalledGuess } from '../../lessons/parts/Guess.tsx';
import { useRoom } from '../../lessons/roomStore.ts';
import { RUN_CHECKS_LABEL, type StepTask, StepTaskContext } from '../../lessons/stepTask.ts';
import { useDiffersFromStep } from '../../lessons/stepVersion.ts';
import { useIsProjected } from '../../session/layout/useIsProjected.ts';
import { useSession, useSessionStore } from '../../session/useSession.ts';
import { PanelRecipe } from '../guide/PanelRecipe.tsx';
import styles from '../guide/text.module.css';
import { useRunKey } from '../guide/useRunKey.ts';
import { OtherRun } from './OtherRun.tsx';
import { ProjectorDares } from './ProjectorDares.tsx';
import { StepFigure } from './StepFigure.tsx';
import { DetourLinks, type StepProps, StepText } from './stepParts.tsx';
import { Takeaways, TakeHomeReminder } from './TakeWorkHome.tsx';
import { BACK_TO_STEP } from './useStepMoves.tsx';

type StillStepProps = StepProps<ReadStep | AskStep | CodeStep> & {
  readonly content: WorkshopContent;
  readonly lessonTitle: string;
  /** The program that the lesson's main path builds, for the recap. */
  readonly programId: ProgramId | undefined;
};

/** The task of an exercise whose code is still loading. */
const PENDING_TASK: StepTask = { label: RUN_CHECKS_LABEL, isDisabled: true, isDone: false, onPress: () => {} };

const PENDING_TAKE_HOME: StepTask = { ...PENDING_TASK, label: SAVE_TAKE_HOME, isOptional: true };

/** A step that doesn't play its run: a text, a question or an exercise. */
export function StillStep(props: StillStepProps) {
  const { step, scenario, moves, onPhase } = props;
  const key = useRunKey();
  const isOwnRun = useStepState()?.isOwnRun === true;
  const isParticipant = useParticipant() !== undefined;
  const differs = useDiffersFromStep(scenario);
  const isSetup = useSession(({ opened }) => step.id === PLAYGROUND_STEP_ID && isPlaygroundPreset(opened));
  // An editor replaces the step's run with its own, and a participant works on whatever the projector shows.
  const isWorkKept = step.kind === 'code' || (isParticipant && (needsScreen(step) || 'field' in step));
  if (differs && !isOwnRun && !isSetup && !isWorkKept)
    return <OtherRun key={key} onLeave={() => moves.goTo(step.id)} onPhase={onPhase} />;
  return <StillStepContent {...props} />;
}

const needsScreen = (step: StillStepProps['step']): boolean =>
  step.kind === 'code' || (step.kind === 'read' && step.part !== undefined);

function StillStepContent({ step, placed, scenario, moves, onPhase, content, lessonTitle, programId }: StillStepProps) {
  const session = useSessionStore();
  const isPhone = useIsPhone();
  const isProjected = useIsProjected();
  const room = useRoom();
  const { isFollowing } = useFollowing();
  const participant = useParticipant();
  const isPresenter = usePresenter() !== undefined;
  const isOwnRecap = isRecap(step) && !isProjected;

  const answer = step.kind === 'ask' ? step.answer : undefined;
  const stepState = useStepState();
  const [isAnswerShown, setAnswerShown] = useState(stepState?.isPastText ?? stepState?.isReturn === true);
  const showAnswer = (isShown: boolean) => {
    setAnswerShown(isShown);
    setPastStepText(step.id, isShown);
  };
  const presented = usePositionStore((state) => state.presented?.phase);
  const showsAnswer = answer !== undefined && (isFollowing ? presented === 'verdict' : isAnswerShown);
  const phase = showsAnswer ? 'verdict' : 'read';
  const reportPhase = useEffectEvent(onPhase);
  useEffect(() => reportPhase(phase), [phase]);

  // On a phone, a run that an exercise or a table opens takes the step's place for a while.
  const [isWatching, setWatching] = useState(false);
  const outerHost = useLessonHost();
  const host = useMemo<typeof outerHost>(
    () => ({
      ...outerHost,
      onOpen(...run) {
        outerHost.onOpen(...run);
        updateStepState(step.id, { isOwnRun: true });
        setWatching(true);
      },
    }),
    [outerHost, step.id],
  );
  const showsRun = isPhone && isWatching;

  const isExercise = step.kind === 'code';
  const [offeredTask, setTask] = useState<StepTask>();
  const task = offeredTask ?? (isExercise ? PENDING_TASK : isOwnRecap ? PENDING_TAKE_HOME : undefined);
  // The projector doesn't wait for the trainer's own solution.
  const isTaskPrimary = task !== undefined && (isFollowing || !(task.isDone || isProjected));

  function getPrimary(): PanelAction | undefined {
    if (showsRun) {
      const stopWatching = () => {
        session.getState().autoPause();
        setWatching(false);
      };
      return { label: BACK_TO_STEP, onPress: stopWatching };
    }
    if (isTaskPrimary) return task;
    if (isFollowing) return undefined;
    if (answer !== undefined && !showsAnswer)
      return { label: 'Show an answer', leadsOn: true, onPress: () => showAnswer(true) };
    // A plan that ends here ends with the take-home, not with an offer of the next workshop.
    return isRecap(step) && moves.next.leavesLesson ? { ...moves.next, isQuiet: true } : moves.next;
  }
  const back = showsAnswer ? { label: 'Back to the question', onPress: () => showAnswer(false) } : moves.back;
  const canSkipTask = isTaskPrimary && task.isOptional && !isFollowing && !showsRun;
  const field = step.kind === 'ask' ? step.field : undefined;
  // Above *Send* and the following bar, there's no room for both a text field and the picture, which the projector shows.
  const fillsPhone = needsScreen(step) || (isFollowing && field !== undefined);
  const activity = isFollowing ? undefined : placed.links.find(({ isButton }) => isButton);
  const offer = activity && { label: activity.label, onPress: () => moves.goTo(activity.step) };
  usePanelControls({
    layout: showsRun ? 'run' : step.hidesRun ? 'page' : fillsPhone ? 'full' : 'text',
    hasNoVerdict: true,
    primary: getPrimary(),
    skip: canSkipTask ? { label: 'Next', leadsOn: true, onPress: moves.next.onPress } : isProjected ? offer : undefined,
    back: isFollowing || showsRun ? undefined : back,
  });

  // A participant may still be writing when the projector shows the answer.
  const isWriting = !showsAnswer || participant !== undefined;
  const quote = field && !isWriting && <RecalledGuess id={field} />;
  const text = (markup: string | undefined) => markup && <StepText step={step} scenario={scenario} text={markup} />;
  return (
    <LessonHostContext value={host}>
      <StepTaskContext value={setTask}>
        {/* Hidden, not unmounted, so that the exercise keeps its state. */}
        <div className={styles.step} hidden={showsRun} data-exercise={isExercise || undefined}>
          {!('isContinuation' in step) && <h2 className={styles.title}>{step.title}</h2>}
          <div className={styles.prose}>
            {!showsAnswer && text(isOwnRecap ? formatFullChecklist(step) : step.say)}
            {step.kind === 'read' && step.part && <StepFigure part={step.part} content={content} />}
            {step.kind === 'ask' && step.recalls && <RecalledGuess id={step.recalls} />}
            {step.kind === 'ask' &&
              (field && isWriting ? (
                <Guess id={field}>{step.question}</Guess>
              ) : (
                <p>
                  <strong>{step.question}</strong>
                </p>
              ))}
            {!isPresenter && quote}
            {showsAnswer && text(answer)}
            {/* The room's sentences could push the answer off the projector. */}
            {isPresenter && quote}
            {step.kind === 'code' && (
              <Exercise id={step.exercise} challenge={step.sliders === undefined ? undefined : content.challenge}>
                {text(step.sliders)}
              </Exercise>
            )}
            {isRecap(step) && isProjected && offersTakeHome(getLessonPath(content).main, step) && <TakeHomeReminder />}
            {isRecap(step) && scenario && (
              <Takeaways
                programId={programId}
                step={step}
                content={content}
                title={lessonTitle}
                isPrivate={!isProjected}
                onKeep={room?.keep}
              />
            )}
          </div>
          {offeredTask && !isTaskPrimary && !offeredTask.isDone && (
            <Button className={styles.task} disabled={offeredTask.isDisabled} onClick={offeredTask.onPress}>
              {offeredTask.label}
            </Button>
          )}
          {offer && !isProjected && (
            <Button className={styles.task} onClick={offer.onPress}>
              {offer.label}
            </Button>
          )}
          {step.id === PLAYGROUND_STEP_ID && <ProjectorDares />}
          {step.recipe && <PanelRecipe source={{ topic: step.recipe }} isFolded={isExercise} />}
          <div className={styles.links}>
            {(answer === undefined || showsAnswer) && <DetourLinks placed={placed} moves={moves} />}
          </div>
        </div>
      </StepTaskContext>
    </LessonHostContext>
  );
}
