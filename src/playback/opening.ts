import { isSameScenario } from '../simulation/scenarios/scenario.ts';
import type { Scenario } from '../simulation/scenarios/types.ts';
import { type Deck, GOES_ON } from './deck.ts';
import { asOpened, type OwnedScenario } from './scripts.ts';
import { boundedSpeed } from './speed.ts';
import type { SessionActions } from './types.ts';
import { NO_STEPS, type Step, type Steps } from './undoStack.ts';

/**
 * Whether `next` is a variant of the same scenario: with other settings, its twin, or with a comparison added or
 * removed.
 */
const isVariantOf = (scenario: Scenario, next: Scenario): boolean =>
  scenario.world === next.world &&
  (scenario.preset === undefined || next.preset === undefined
    ? scenario.title === next.title
    : [scenario.preset, ...(scenario.pair ?? [])].includes(next.preset));

type OpenActions = Pick<SessionActions, 'open' | 'openTwin' | 'undo' | 'redo' | 'swapRunA'>;

/** Creates the session actions that replace the scenario with a new or an earlier one. */
export function openingOn(core: Deck): OpenActions {
  const { recording, playhead, undoStack } = core;
  /** The twin that was last open, so that switching back restores its user actions. */
  let otherTwin: { readonly opened: Scenario; readonly current: OwnedScenario } | undefined;

  /** Captures the current state as the inverse of a step that is being undone or redone. */
  function captureStep({ atMicros, opened: other }: Pick<Step, 'atMicros' | 'opened'>): Step {
    const { current, opened } = recording;
    return { state: current, atMicros, ...(other !== undefined && { opened, runA: core.state.runA }) };
  }

  /** Restores a step's scenario and seeks to the time of its change. */
  function restoreStep(step: Step | undefined): void {
    if (step === undefined) return;
    const isOpening = step.opened !== undefined;
    const runA = isOpening ? step.runA : recording.asRun();
    if (isOpening) core.takeUp(step.opened, step.state);
    else recording.adopt(step.state);
    core.go(
      { toMicros: recording.inBounds(step.atMicros) },
      { runA, playing: false, notice: undefined, ...(isOpening && { selection: undefined, ghost: [] }) },
    );
  }

  /** The undo history with the current scenario pushed, for a replacement that can be undone. */
  const historyWithCurrent = (): Steps =>
    undoStack.with(captureStep({ atMicros: playhead.micros, opened: recording.opened }));

  /** Opening a variant of the current scenario can be undone. Any other scenario starts with an empty history. */
  function historyAfterOpening(scenario: Scenario): Steps {
    if (!isVariantOf(recording.opened, scenario)) return NO_STEPS;
    return isSameScenario(recording.current.scenario, scenario) ? undoStack.steps : historyWithCurrent();
  }

  function replaceScenario(scenario: Scenario, state: OwnedScenario, steps: Steps): void {
    const before = recording.current.scenario;
    core.takeUp(scenario, state);
    undoStack.leave(before, steps);
  }

  return {
    open(scenario, at) {
      replaceScenario(
        scenario,
        asOpened(scenario),
        at?.isByAddress ? undoStack.leftWith(scenario) : historyAfterOpening(scenario),
      );
      otherTwin = undefined;
      const speed = boundedSpeed(scenario.speed);
      core.go(
        {
          toMicros: at?.viewMicros === undefined ? recording.openingMicros : recording.inBounds(at.viewMicros),
          arrive: core.sayRemark,
        },
        {
          ...GOES_ON,
          playing: false,
          speed,
          effectiveSpeed: speed,
          ghost: [],
          runA: undefined,
          selection: undefined,
          stageView: at?.stageView ?? 'picture',
          notice: undefined,
        },
      );
    },

    openTwin(scenario) {
      const { opened, current } = recording;
      const ghost = playhead.look(true).series;
      const { micros } = playhead;
      const isKnown = otherTwin !== undefined && isSameScenario(otherTwin.opened, scenario);
      replaceScenario(scenario, isKnown ? otherTwin!.current : asOpened(scenario), historyWithCurrent());
      otherTwin = { opened, current };
      core.stopping.passUntil(scenario.stops ?? [], micros);
      core.go({ toMicros: recording.inBounds(micros) }, { ghost, runA: undefined, notice: undefined });
    },

    undo() {
      restoreStep(undoStack.undo(captureStep));
    },

    redo() {
      restoreStep(undoStack.redo(captureStep));
    },

    swapRunA() {
      const { runA } = core.state;
      if (runA === undefined) return;
      const currentRun = recording.asRun();
      recording.adoptRun(runA);
      core.go(
        {
          toMicros: recording.inBounds(playhead.micros),
          frontierMicros: Math.min(runA.frontierMicros, recording.untilMicros),
        },
        { runA: currentRun, notice: undefined, playing: false },
      );
    },
  };
}
