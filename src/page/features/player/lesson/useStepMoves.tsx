import { PLAYGROUND_STEP_ID } from '#engine/curriculum/lesson.ts';
import { FIX_LABEL, getLessonPath, type PlacedStep } from '#engine/curriculum/lessonPath.ts';
import { isChoiceAfter } from '#engine/curriculum/step.ts';
import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
import { asSentence } from '#engine/simulation/scenarios/validation.ts';
import { LOAD_FAILED_NOTICE } from '../../../state/catalogues.ts';
import type { StepState } from '../../../state/lessonPosition.ts';
import { discardDetails } from '../../../state/sidePanel/sidePanel.ts';
import { RestartIcon } from '../../../ui/index.ts';
import type { PanelAction } from '../../lessons/panelStore.ts';
import { loadStepScenario } from '../../lessons/stepRun.ts';
import { useSessionStore } from '../../session/useSession.ts';
import { useNavigationContext } from '../navigationContext.ts';
import type { RunToOpen, StepOwner } from '../useNavigation.ts';
import { getFirstRun, getLastRun, withStepSide } from './stepOpening.ts';

type StepProgress = Omit<StepState, 'id'>;

export type StepMoves = {
  /** Opens a step at its first phase. */
  readonly goTo: (step: string, progress?: StepProgress) => void;
  /** Opens a step as it was left for a detour. */
  readonly returnTo: (step: string) => void;
  /** Opens another of this step's runs, paused: a goal's solution, or an option of a choice. */
  readonly show: (run: RunToOpen, progress: StepProgress) => void;
  /** Like `show`, and starts playback. */
  readonly play: (run: RunToOpen, progress: StepProgress) => void;
  readonly next: PanelAction;
  readonly back: PanelAction | undefined;
  readonly restart: PanelAction;
  /** Set if an optional step plays the fix of this step's verdict. */
  readonly tryFix: (() => void) | undefined;
  /** A choice of fixes follows, as the next step or an optional one. This step's verdict must not give it away. */
  readonly isChoiceNext: boolean;
  /** The primary button after the verdict is *Try the fix*. */
  readonly isFixNext: boolean;
};

export const BACK_TO_STEP = 'Back to the step';

/** The ways out of a step. */
export function useStepMoves(
  content: WorkshopContent,
  placed: PlacedStep,
  getOwner: (placed: PlacedStep) => StepOwner,
  finish: PanelAction,
): StepMoves {
  const session = useSessionStore();
  const { openStep } = useNavigationContext();
  const path = getLessonPath(content);

  async function open(id: string, progress?: StepProgress): Promise<void> {
    const target = path.all.get(id);
    // The notes may know another version of a custom lesson.
    if (target === undefined) return;
    const { step } = target;
    const isSameRun = step.preset === placed.step.preset && step.own === placed.step.own;
    if ('isContinuation' in step && isSameRun && step !== placed.step) {
      discardDetails();
      return openStep(getOwner(target), { id });
    }
    const checked = await loadStepScenario(step).catch(() => undefined);
    if (checked === undefined) return session.setState({ notice: LOAD_FAILED_NOTICE });
    if (!checked.ok)
      return session.setState({ notice: `That step’s run can’t be opened: ${asSentence(checked.problem.sentence)}` });
    const getRun = progress?.isReturn ? getLastRun : getFirstRun;
    discardDetails();
    const run = getRun(step, checked.value, content.verdicts);
    openStep(getOwner(target), { id, ...progress }, withStepSide(step, run));
  }

  function show(run: RunToOpen, progress: StepProgress): void {
    discardDetails();
    openStep(getOwner(placed), { id: placed.step.id, ...progress }, withStepSide(placed.step, run));
  }

  function play(run: RunToOpen, progress: StepProgress): void {
    show(run, progress);
    session.getState().play();
  }

  const { step, previous, next, fix, detour } = placed;
  const goTo = (id: string, progress?: StepProgress) => void open(id, progress);
  const returnTo = (id: string) => goTo(id, { isReturn: true });
  const leaveDetour = detour && (() => returnTo(detour.from));
  const nextStep = next === undefined ? undefined : path.all.get(next)?.step;
  const isChoiceNext = isChoiceAfter(step, nextStep);
  const fixStep = fix === undefined ? undefined : path.all.get(fix)?.step;
  const isFixNext = next !== undefined && next === fix && !isChoiceNext;

  function getNext(): PanelAction {
    const leadsBack = leaveDetour !== undefined && step.id !== PLAYGROUND_STEP_ID;
    if (next === undefined)
      return leadsBack ? { label: BACK_TO_STEP, onPress: leaveDetour } : { ...finish, leavesLesson: true };
    const label = isChoiceNext ? 'Choose a fix' : isFixNext ? FIX_LABEL : 'Next';
    return { label, leadsOn: true, onPress: () => goTo(next) };
  }
  const goBack = previous === undefined ? leaveDetour : () => goTo(previous);
  return {
    goTo,
    returnTo,
    show,
    play,
    next: getNext(),
    back: goBack && { label: 'Previous step', onPress: goBack },
    restart: { label: 'Restart this step', icon: <RestartIcon size={20} />, onPress: () => goTo(step.id) },
    tryFix: fix === undefined || fix === next ? undefined : () => goTo(fix),
    isChoiceNext: isChoiceNext || isChoiceAfter(step, fixStep),
    isFixNext,
  };
}
