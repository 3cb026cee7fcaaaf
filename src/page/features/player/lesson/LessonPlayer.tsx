import { type ReactNode, useEffect, useEffectEvent, useLayoutEffect, useMemo, useState } from 'react';
import type { Lesson } from '#engine/curriculum/lesson.ts';
import { getLessonPath, type PlacedStep } from '#engine/curriculum/lessonPath.ts';
import { getReplacedRuns, isPlayed, type Phase } from '#engine/curriculum/step.ts';
import { hasOwnTakeHome, offersTakeHome } from '#engine/curriculum/takeHome.ts';
import { getStepPicture, type WorkshopContent } from '#engine/curriculum/workshop.ts';
import { isSameScenario } from '#engine/simulation/scenarios/scenario.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { isRound } from '../../../state/gameRound.ts';
import { getSavedViewMs } from '../../../state/historyEntries.ts';
import type { OpenLesson } from '../../../state/lessonQuery.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { setShownPlace } from '../../../state/positionStore.ts';
import { hasBegun } from '../../../state/runProgress.ts';
import { lazyComponent, useIsPhone } from '../../../ui/index.ts';
import { findBuiltProgram } from '../../lessons/builtProgram.ts';
import { type LessonHost, LessonHostContext } from '../../lessons/lessonContext.ts';
import type { PanelAction } from '../../lessons/panelStore.ts';
import { usePlan } from '../../lessons/planContext.ts';
import { useIsPlainProjector } from '../../lessons/projectorContext.ts';
import { useStepScenario } from '../../lessons/stepRun.ts';
import { useInterlude } from '../../presenter/interludes.ts';
import { ProgramSlot } from '../../session/layout/ProgramSlot.tsx';
import { useIsProjected } from '../../session/layout/useIsProjected.ts';
import { useSession, useSessionStore } from '../../session/useSession.ts';
import { setStepPicture } from '../../stage/stepPictureStore.ts';
import { useNavigationContext } from '../navigationContext.ts';
import type { StepOwner } from '../useNavigation.ts';
import { ChoiceStep } from './ChoiceStep.tsx';
import { GameStep } from './GameStep.tsx';
import { GoalStep } from './GoalStep.tsx';
import { InterludeRun } from './InterludeRun.tsx';
import { PlayedStep } from './PlayedStep.tsx';
import { PlaygroundStep } from './PlaygroundStep.tsx';
import { ProgramInterlude } from './ProgramInterlude.tsx';
import { ProgramStepHost } from './ProgramStepHost.tsx';
import { ReplacedStep } from './ReplacedStep.tsx';
import type { ShiftStepProps } from './ShiftStep.tsx';
import { StepMenu } from './StepMenu.tsx';
import { StepPreview } from './StepPreview.tsx';
import { StillStep } from './StillStep.tsx';
import { getFirstRun, withStepSide } from './stepOpening.ts';
import { TakeHomeButton, TakeHomeReminder } from './TakeWorkHome.tsx';
import { forgetOtherGoal } from './useGoalProgress.ts';
import { useStepMoves } from './useStepMoves.tsx';

const ShiftStep = lazyComponent<ShiftStepProps>('the shift', () => import('./ShiftStep.tsx'), { preload: false });

type LessonPlayerProps = {
  readonly lesson: Lesson;
  readonly content: WorkshopContent;
  readonly placed: PlacedStep;
  readonly getOwner: (placed: PlacedStep) => StepOwner;
  /** The primary button after the last step. */
  readonly finish: PanelAction;
  /** The link, if it named the step but not its run. */
  readonly bareLink?: OpenLesson | undefined;
};

/** Shows one step of a lesson in the panel: to a learner alone, on the projector, and on the phones that follow it. */
export function LessonPlayer({ lesson, content, placed, getOwner, finish, bareLink }: LessonPlayerProps) {
  const session = useSessionStore();
  const { openScenario, deferGame } = useNavigationContext();
  const { isFollowing } = useFollowing();
  const isProjected = useIsProjected();
  const isPlainProjector = useIsPlainProjector();
  const isPhone = useIsPhone();
  const isPlayground = useSession((state) => state.isPlayground);
  const openPreset = useSession((state) => state.opened.preset);
  const path = getLessonPath(content);
  const { step, stage } = placed;
  const scenario = useStepScenario(step);
  const moves = useStepMoves(content, placed, getOwner, finish);
  const interlude = useInterlude(step);

  // A new link may name the step that is already open.
  const [lastBareLink, setLastBareLink] = useState(bareLink);
  if (bareLink !== undefined && bareLink !== lastBareLink) setLastBareLink(bareLink);

  const enterStep = useEffectEvent((run: Scenario) => {
    const state = session.getState();
    // After a reload or *Back*, the history entry has the moment at which the user left the run. Hiding or
    // reloading the page before the steps have loaded saves the opening moment, which the user didn't choose.
    const { opensAtMs = 0 } = state.scenario;
    const hasMoved = (getSavedViewMs() ?? opensAtMs) !== opensAtMs;
    if (bareLink && !isFollowing && !state.isPlayground && !hasMoved) {
      const first = withStepSide(step, getFirstRun(step, run, content.verdicts));
      const { viewMicros, stageView } = first;
      const isOpen = isSameScenario(state.scenario, first.scenario) && !hasBegun(state) && stageView === undefined;
      if (!isOpen)
        state.open({ ...first.scenario }, { viewMicros, stageView, isPlayground: false, isUrlNavigation: true });
      else if (viewMicros !== undefined) state.seek(viewMicros);
      if (first.selectedSide !== undefined) state.selectSide(first.selectedSide);
    }
  });
  // Not a layout effect: the player opens the link's default run in one.
  // biome-ignore lint/correctness/useExhaustiveDependencies: once for each step and each link to it, when its run has loaded.
  useEffect(() => scenario && enterStep(scenario), [step, scenario, lastBareLink]);

  // The step's text comes before the game's start screen. A layout effect, so that no tap can precede it.
  useLayoutEffect(() => deferGame(step.id), [deferGame, step.id]);
  useEffect(() => forgetOtherGoal(step.id), [step.id]);

  const picture = interlude ? undefined : getStepPicture(content, step);
  useLayoutEffect(() => {
    setStepPicture(picture);
    return () => setStepPicture(undefined);
  }, [picture]);

  useEffect(() => () => setShownPlace(undefined), []);
  const plan = usePlan();
  const onPhase = (phase: Phase) => setShownPlace({ lesson: lesson.id, stage, step: step.id, phase, plan });
  const host = useMemo<LessonHost>(() => ({ onOpen: openScenario }), [openScenario]);

  const endsWithTakeHome = offersTakeHome(path.main, step) && !hasOwnTakeHome(step);
  // A program's levels fill a phone's top bar, but its page scrolls.
  const isOfferBelow = endsWithTakeHome && step.kind === 'program' && isPhone && !isProjected;
  function getEnding(): ReactNode {
    if (!endsWithTakeHome || isOfferBelow) return undefined;
    if (!isProjected) return <TakeHomeButton lesson={lesson} content={content} isInBar />;
    return (isPlainProjector || step.kind === 'program') && <TakeHomeReminder />;
  }

  const menu = { lesson, path, placed, moves, interlude, ending: getEnding() };
  if (isPlayground) return <StepMenu {...menu} next={<PlaygroundStep next={moves.next} onPhase={onPhase} />} />;
  const shared = { placed, scenario, moves, onPhase };
  function getContent(): ReactNode {
    if (interlude === 'program') return <ProgramInterlude step={step} />;
    if (interlude) return <InterludeRun interlude={interlude} onLeave={moves.restart.onPress} onPhase={onPhase} />;
    if (step.kind === 'program') return <ProgramStepHost key={step.id} {...shared} step={step} path={path} />;
    if (step.kind === 'read' && step.deals)
      return <ShiftStep {...shared} step={step} deals={step.deals} lesson={lesson} content={content} />;
    if (!isPlayed(step))
      return (
        <StillStep
          key={step.id}
          {...shared}
          step={step}
          content={content.origins?.get(step.id) ?? content}
          lessonTitle={lesson.title}
          programId={findBuiltProgram(path)}
        />
      );
    // The runs that a choice replaces are its problem and its options.
    if (scenario && step.choice)
      return <ChoiceStep key={step.id} {...shared} step={step} scenario={scenario} choice={step.choice} />;
    const replaced = getReplacedRuns(step).find(({ preset }) => preset === openPreset && preset !== step.preset);
    if (replaced) return <ReplacedStep key={replaced.id} {...shared} step={replaced} />;
    if (scenario && step.kind === 'run' && step.goal)
      return <GoalStep key={step.id} {...shared} step={step} scenario={scenario} goal={step.goal} />;
    if (scenario && step.kind === 'run' && isRound(scenario))
      return <GameStep key={step.id} {...shared} step={step} scenario={scenario} />;
    return <PlayedStep key={step.id} {...shared} step={step} />;
  }
  return (
    <LessonHostContext value={host}>
      <StepMenu {...menu} next={(interlude ?? step.kind) === 'program' ? <ProgramSlot name="bar" /> : undefined} />
      {getContent()}
      {isOfferBelow && <TakeHomeButton lesson={lesson} content={content} />}
      {scenario && step.preview && !interlude && (
        <StepPreview key={`preview-${step.id}`} step={step} scenario={scenario} preview={step.preview} />
      )}
    </LessonHostContext>
  );
}
