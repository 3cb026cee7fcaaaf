import { isSameScenario } from '#engine/simulation/scenarios/scenario.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { type EditableScenario, toEditableScenario } from './editableScenario.ts';
import { NO_STOP, type SessionCore } from './sessionCore.ts';
import { withInheritedTextsMarked } from './staleTexts.ts';
import type { SessionActions } from './types.ts';
import { EMPTY_UNDO_HISTORY, type UndoHistory, type UndoStep } from './undoStack.ts';

/**
 * Whether `next` is a variant of the same scenario: with other settings, its counterpart, or with a comparison added or
 * removed.
 */
const isVariantOf = (scenario: Scenario, next: Scenario): boolean =>
  scenario.world === next.world &&
  (scenario.preset === undefined || next.preset === undefined
    ? scenario.title === next.title
    : [scenario.preset, ...(scenario.pair ?? [])].includes(next.preset));

type OpenActions = Pick<SessionActions, 'open' | 'openCounterpart' | 'undo' | 'redo' | 'swapRunA'>;

/** Creates the session actions that replace the scenario with a new or an earlier one. */
export function createOpenActions(core: SessionCore): OpenActions {
  const { recording, playhead, undoStack } = core;
  /** The counterpart that was last open, so that switching back restores its user actions. */
  let lastCounterpart: { readonly opened: Scenario; readonly current: EditableScenario } | undefined;

  /** Captures the current state as the inverse of a step that is being undone or redone. */
  function captureStep({ atMicros, opened: other }: Pick<UndoStep, 'atMicros' | 'opened'>): UndoStep {
    const { current, opened, isPlayground } = recording;
    if (other === undefined) return { state: current, atMicros };
    // The runs before and after a restart each have their own time.
    return {
      state: current,
      atMicros: isPlayground ? playhead.targetMicros : atMicros,
      opened,
      previousRun: core.state.previousRun,
    };
  }

  /** Restores a step's scenario and seeks to the time of its change. */
  function restoreStep(step: UndoStep | undefined): void {
    if (step === undefined) return;
    const isOpening = step.opened !== undefined;
    const previousRun = isOpening ? step.previousRun : recording.captureRun();
    if (isOpening) core.load(step.opened, step.state);
    else recording.switchTo(step.state);
    const playing = recording.isPlayground && core.state.playing;
    core.seek(
      { toMicros: recording.clamp(step.atMicros) },
      { previousRun, playing, notice: undefined, ...(isOpening && { selection: undefined, baseline: [] }) },
    );
  }

  /** The undo history with the current scenario pushed, for a replacement that can be undone. */
  const historyWithCurrent = (): UndoHistory =>
    undoStack.withStep(captureStep({ atMicros: playhead.targetMicros, opened: recording.opened }));

  /** Opening a variant of the current scenario can be undone. Any other scenario starts with an empty history. */
  function historyAfterOpening(scenario: Scenario): UndoHistory {
    if (!isVariantOf(recording.opened, scenario)) return EMPTY_UNDO_HISTORY;
    return isSameScenario(recording.current.scenario, scenario) ? undoStack.steps : historyWithCurrent();
  }

  function replaceScenario(scenario: Scenario, state: EditableScenario, steps: UndoHistory): void {
    const before = recording.current.scenario;
    core.load(scenario, state);
    undoStack.saveAndSwitch(before, steps);
  }

  return {
    open(given, at) {
      // Subscribers recognise a new run by the identity of `opened`.
      const copy = given === recording.opened ? { ...given } : given;
      const scenario = at?.edits ? copy : withInheritedTextsMarked(copy, recording.current.scenario, recording);
      const { state, steps } = at?.edits ?? {
        state: recording.createInitialState(scenario, at?.isPlayground),
        steps: at?.isUrlNavigation ? undoStack.getSaved(scenario) : historyAfterOpening(scenario),
      };
      replaceScenario(scenario, state, steps);
      lastCounterpart = undefined;
      core.seek(
        {
          toMicros: at?.viewMicros === undefined ? recording.openingMicros : recording.clamp(at.viewMicros),
          arrive: core.showStopAtPlayhead,
        },
        {
          ...NO_STOP,
          openCount: core.state.openCount + 1,
          playing: false,
          isPausedByUser: false,
          ...core.getDefaultSpeedState(),
          baseline: [],
          previousRun: undefined,
          selection: undefined,
          stageView: at?.stageView ?? 'picture',
          selectedSide: at?.selectedSide ?? 'first',
          showsBoth: at?.showsBoth,
          notice: undefined,
        },
      );
    },

    openCounterpart(scenario) {
      const { opened, current } = recording;
      const baseline = playhead.deriveState(true).frontier.series();
      const micros = playhead.targetMicros;
      const isKnown = lastCounterpart !== undefined && isSameScenario(lastCounterpart.opened, scenario);
      replaceScenario(
        scenario,
        isKnown ? lastCounterpart!.current : toEditableScenario(scenario),
        historyWithCurrent(),
      );
      lastCounterpart = { opened, current };
      core.stopTracker.markPassedUntil(scenario.stops ?? [], micros);
      // The Messages and States views show the selected process, so they keep it.
      const selection = core.state.stageView === 'picture' ? undefined : core.state.selection;
      core.seek(
        { toMicros: recording.clamp(micros) },
        { openCount: core.state.openCount + 1, baseline, selection, previousRun: undefined, notice: undefined },
      );
    },

    undo() {
      restoreStep(undoStack.undo(captureStep));
    },

    redo() {
      const step = undoStack.redo(captureStep);
      // An action comes a microsecond after its step's time. In a playground, a paused run must show it.
      const isGesture = step?.state.isPlayground === true && step.opened === undefined;
      restoreStep(isGesture ? { ...step, atMicros: step.atMicros + 1 } : step);
    },

    swapRunA() {
      const { previousRun } = core.state;
      if (previousRun === undefined) return;
      const currentRun = recording.captureRun();
      recording.restoreRun(previousRun);
      core.seek(
        {
          toMicros: recording.clamp(playhead.targetMicros),
          frontierMicros: Math.min(previousRun.frontierMicros, recording.untilMicros),
        },
        { previousRun: currentRun, notice: undefined, playing: recording.isPlayground && core.state.playing },
      );
    },
  };
}
