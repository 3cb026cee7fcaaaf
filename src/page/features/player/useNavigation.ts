import { type RefObject, useMemo, useRef } from 'react';
import { PLAYGROUND_STEP_ID, type StageId } from '#engine/curriculum/lesson.ts';
import type { Plan } from '#engine/curriculum/plan.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import type { OpenedLink, StageChoice } from '#engine/simulation/scenarios/linkFormat.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import type { StageView } from '#engine/simulation/scenarios/stageView.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { toPlayground } from '#runs/playback/playground.ts';
import type { Session } from '#runs/playback/session.ts';
import { isUnanswered } from '../../state/bets.ts';
import { getLoadedPreset } from '../../state/catalogues.ts';
import { isRound } from '../../state/gameRound.ts';
import { getHistoryEntryId } from '../../state/historyEntries.ts';
import {
  getLessonState,
  type LessonPosition,
  type LessonState,
  markLessonDetour,
  type StepState,
  setLessonState,
} from '../../state/lessonPosition.ts';
import type { OpenLesson } from '../../state/lessonQuery.ts';
import { createLink, createVerifiedLink, isTooLongForLink, toLessonLink } from '../../state/links.ts';
import { useLiveSession } from '../../state/liveSession.ts';
import { longRuns } from '../../state/longRuns.ts';
import { PLAYGROUND_PANEL_ID } from '../../state/panelIds.ts';
import { openPlaygroundTab, type TabRun } from '../../state/playgroundTabs.ts';
import { withPlan } from '../../state/route.ts';
import type { UrlContext } from '../../state/urlSync.ts';
import { getPlayground } from '../../state/worldModules.ts';
import { useIsProjected } from '../session/layout/useIsProjected.ts';

export type RunToOpen = {
  readonly scenario: Scenario;
  readonly viewMicros?: Micros | undefined;
  readonly stageView?: StageView | undefined;
  readonly selectedSide?: StageChoice['selectedSide'];
  readonly edits?: Pick<TabRun, 'state' | 'steps'>;
};

/** A step's lesson: a workshop, which the URL names, or a custom lesson, which only the history entry does. */
export type StepOwner = { readonly id: string; readonly stage: StageId; readonly plan: Plan } | LessonPosition;

/** Opens scenarios and steps of a lesson. Each adds an entry to the browser's history. */
export function useNavigation(
  session: Session,
  link: OpenedLink,
  lesson: OpenLesson | undefined,
  urlContext: RefObject<UrlContext>,
  showGame: () => void,
) {
  const live = useLiveSession();
  const isProjected = useIsProjected();
  const linkView = link.view;
  const { theme } = linkView;
  /** The set-ups that the user has left at a workshop's playground step, by preset. */
  const leftSetups = useRef(new Map<string | undefined, RunToOpen>());

  return useMemo(() => {
    function pushEntry(hash: string, state: LessonState): void {
      if (new URL(hash, location.href).hash === location.hash) history.pushState(null, '');
      else location.hash = hash;
      setLessonState(state);
      urlContext.current = { ...urlContext.current, entry: getHistoryEntryId() };
    }

    const isInLesson = () => lesson !== undefined || getLessonState().step !== undefined;
    const isPlaygroundStep = (id: string | undefined) =>
      lesson !== undefined && id === PLAYGROUND_STEP_ID && !isProjected;

    /** Opens a scenario, paused. The step stays. Returns false if the scenario is invalid. */
    function openInEntry(scenario: Scenario, viewMicros?: Micros, choice?: StageChoice): boolean {
      const fragment = createLink(scenario, { theme, ...choice });
      if (fragment === undefined) return false;
      const { lesson: custom, step } = getLessonState();
      const stepId = step?.id ?? lesson?.step;
      const isPlayground = isPlaygroundPreset(scenario) && (!isInLesson() || isPlaygroundStep(stepId));
      session.getState().open(scenario, { viewMicros, ...choice, isPlayground });
      if (isRound(scenario)) showGame();
      pushEntry(toLessonLink(fragment, lesson?.id, lesson?.stage, stepId, lesson?.plan), {
        lesson: custom,
        step: step && { id: step.id },
      });
      return true;
    }

    /** Opens a scenario and plays it, unless it starts with a question that the user has yet to answer. */
    function openScenario(scenario: Scenario, viewMicros?: Micros, choice?: StageChoice): void {
      const isOpen = openInEntry(scenario, viewMicros, choice);
      if (isOpen && (viewMicros !== undefined || !isUnanswered(scenario, live))) session.getState().play();
    }

    /** A history entry needs a link, so a run that is too long for one takes the open run's place. */
    function openVariant(scenario: Scenario, at: StageChoice & { readonly viewMicros: Micros }): void {
      const { viewMicros, ...choice } = at;
      if (isTooLongForLink(scenario)) session.getState().open(scenario, at);
      else openInEntry(scenario, viewMicros, choice);
    }

    /** Opens a step with its run, paused. A custom lesson's step may keep the open run instead. */
    function openStep(owner: StepOwner, step: StepState, run?: RunToOpen): void {
      if (run === undefined) {
        session.getState().autoPause();
        history.pushState(history.state, '');
        return setLessonState({ ...getLessonState(), ...('key' in owner && { lesson: owner }), step });
      }
      const { scenario, viewMicros, stageView, selectedSide, edits } = run;
      const toLink = (linked: Scenario) => createVerifiedLink(linked, { theme, stageView, selectedSide });
      const fragment = (edits && toLink(edits.state.scenario)) ?? toLink(scenario);
      const isPlayground = isPlaygroundStep(step.id);
      // A copy, so that opening the same run again starts its phases again.
      session
        .getState()
        .open({ ...scenario }, { viewMicros, stageView, selectedSide, isPlayground, edits, isUrlNavigation: true });
      if ('key' in owner && fragment === undefined) {
        longRuns.open(scenario);
        setLessonState({ lesson: owner, step });
      } else if ('key' in owner) pushEntry(fragment!, { lesson: owner, step });
      else pushEntry(toLessonLink(fragment!, owner.id, owner.stage, step.id, owner.plan), { step });
    }

    /** Opens the playground on the run at the moment in view. It leaves a lesson, and Back returns to the verdict. */
    function keepPlaying(): void {
      const { scenario, world, viewMicros, frame, open, play } = session.getState();
      const endless = toPlayground(scenario, world, viewMicros, frame.view.parameters);
      open(endless, { viewMicros, isPlayground: true, isUrlNavigation: true });
      const fragment = createVerifiedLink(session.getState().opened, { theme, panel: PLAYGROUND_PANEL_ID });
      play();
      if (fragment === undefined) return;
      const isDetour = isInLesson();
      pushEntry(fragment, {});
      if (isDetour) markLessonDetour();
    }

    /** Opens the set-up that is nearest to the open run. A comparison's second side has its fix. */
    function openPlayground(): void {
      const isDetour = isInLesson();
      const { opened } = session.getState();
      const { preset } = getPlayground(getSideScenario(opened, 'second'));
      openPlaygroundTab(preset, theme);
      if (isDetour) markLessonDetour();
    }

    /** Opens another of the world's set-ups. A workshop stays at its playground step. */
    function openSetup(preset: string): void {
      if (lesson === undefined) return openPlaygroundTab(preset, theme);
      const { opened, viewMicros, isPlayground, playing } = session.getState();
      const edits = { state: session.getEditableScenario(), steps: session.steps() };
      if (isPlayground) leftSetups.current.set(opened.preset, { scenario: opened, viewMicros, edits });
      const left = isPlayground ? leftSetups.current.get(preset) : undefined;
      openStep(lesson, { id: PLAYGROUND_STEP_ID }, left ?? { scenario: getLoadedPreset(preset)! });
      if (left !== undefined && playing) session.getState().play();
    }

    /** The room keeps its language. */
    function openLesson(id: string): void {
      location.hash = withPlan(`#/learn/${id}${theme ? `?theme=${theme}` : ''}`, { language: lesson?.plan.language });
    }

    return { openScenario, openVariant, openStep, keepPlaying, openPlayground, openSetup, openLesson, linkView };
  }, [session, lesson, linkView, theme, live, isProjected, urlContext, showGame]);
}
