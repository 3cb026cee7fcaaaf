import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Command, Micros, WorldView } from '#engine/simulation/kernel/types.ts';
import { DAY_MS } from '#engine/simulation/scenarios/commands.ts';
import { getSideScenario, withParameter, withSeed } from '#engine/simulation/scenarios/compare.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import { restartsRun } from '#engine/simulation/scenarios/parameters.ts';
import { checkChange } from '#engine/simulation/scenarios/scriptValidation.ts';
import type { Scenario, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { asSentence } from '#engine/simulation/scenarios/validation.ts';
import {
  type EditableScenario,
  findReplacedSettings,
  getEntryMicros,
  withActions,
  withEntriesDisabled,
  withEntriesReplaced,
  withEntryEnabled,
  withTriedMove,
} from './editableScenario.ts';
import { describeMissedCommand, getMissedCommands, isIssuedByEntry } from './folds.ts';
import { getLogReplayParameters, withLogReplayEnded } from './logReplay.ts';
import { getExtendedUntilMs } from './playground.ts';
import { RULE_CHANGE_BUDGET_MS, type SessionCore } from './sessionCore.ts';
import { recordOrigins, withStaleTextsMarked } from './staleTexts.ts';
import { allowsTakeover, describeTakeover, isFault, withoutLaterFaults } from './takeover.ts';
import type { GestureOptions, SessionActions } from './types.ts';

export const PAST_CHANGED = 'You changed the past. The previous run is kept.';
export const RUN_STARTED_AGAIN = 'The run starts again with this change. The previous run is kept.';
export const RUN_HAS_ENDED = 'This run has reached its time limit. Rewind to make a change.';

type EditActions = Pick<
  SessionActions,
  | 'perform'
  | 'performAll'
  | 'setParameter'
  | 'editFromStart'
  | 'setSeed'
  | 'setRule'
  | 'write'
  | 'changeSide'
  | 'removeEntry'
  | 'enableEntry'
  | 'replaceEntries'
  | 'tryScript'
>;

type TapOptions = {
  /** Set for a tap in a game round. Its time is rounded up to a multiple of this. */
  readonly tapStepMicros?: Micros | undefined;
};

/** Creates the session actions that edit the open scenario. */
export function createEditActions(core: SessionCore): EditActions {
  const { recording, playhead, undoStack } = core;
  const hasNotStarted = (): boolean => recording.history.frontierMicros === 0;

  /**
   * Checks the edited scenario against the schema and shows a notice if it fails. An invalid run could not be shared.
   */
  function validate(scenario: Scenario): boolean {
    const checked = checkChange(recording.world, scenario);
    if (!checked.ok) core.store.setState({ notice: asSentence(`nothing was changed: ${checked.problem.sentence}`) });
    return checked.ok;
  }

  /** Switches to the edited scenario and pushes an undo step, unless the edit belongs to the last one. */
  function applyEdit(next: EditableScenario, extendsLastStep = false): void {
    if (!extendsLastStep)
      undoStack.steps = undoStack.withStep({ state: recording.current, atMicros: playhead.targetMicros });
    recording.switchTo({ ...next, scenario: withStaleTextsMarked(next.scenario, recording) });
  }

  /** The run's end time after an action at `atMicros`, extended if needed so that the action's effects are visible. */
  function getEndMsAfterAction(atMicros: Micros): number {
    const { opened, current } = recording;
    if (current.isPlayground) return getExtendedUntilMs(current.scenario, atMicros);
    const endMs = microsToMs(atMicros) + getRunExtensionMs(playhead.runView.view, opened.untilMs);
    const { untilMs } = current.scenario;
    return endMs <= untilMs ? untilMs : Math.min(DAY_MS, roundUpRunMs(endMs, opened.untilMs));
  }

  /** Applies an edit of one script entry. Branches the run if the entry was already executed. */
  function applyEntryEdit(
    entry: ScenarioEntry,
    next: EditableScenario,
    lastOwnAction = core.state.lastOwnAction,
  ): void {
    if (!validate(next.scenario)) return;
    const atMicros = getEntryMicros(entry);
    const isPast = atMicros <= recording.history.frontierMicros;
    const previousRun = isPast ? recording.captureRun() : core.state.previousRun;
    const toEvent = !core.isSeeking && playhead.micros < atMicros ? playhead.event : undefined;
    applyEdit(next);
    core.seek(
      { toMicros: playhead.targetMicros, toEvent },
      { previousRun, lastOwnAction, notice: isPast ? PAST_CHANGED : undefined },
    );
  }

  /** Restarts the run, for a change that cannot be expressed as a script entry. */
  function restartWith(scenario: Scenario): void {
    if (!validate(scenario)) return;
    const isPast = !hasNotStarted();
    const { previousRun, playing } = core.state;
    const before = isPast ? recording.captureRun() : previousRun;
    applyEdit({ ...recording.current, scenario });
    core.stopTracker.reset();
    core.seek(
      { toMicros: isPast ? recording.openingMicros : 0 },
      {
        previousRun: before,
        playing: (!isPast || recording.isPlayground) && playing,
        notice: isPast ? RUN_STARTED_AGAIN : undefined,
      },
    );
  }

  /** The script without its later faults, if these commands take over from it. */
  function applyTakeover(state: EditableScenario, commands: readonly Command[], atMicros: Micros): EditableScenario {
    const { world, opened, preset } = recording;
    const takesOver =
      !core.state.keepsScript && commands.some((command) => isFault(command, world)) && allowsTakeover(opened, preset);
    return takesOver ? withoutLaterFaults(state, atMicros, world) : state;
  }

  /** After Undo, the user's action can take the time that another person's had. */
  function recordActor(atMicros: Micros, actor: string | undefined): void {
    if (core.state.otherActors?.get(atMicros) === actor) return;
    const otherActors = new Map(core.state.otherActors);
    if (actor === undefined) otherActors.delete(atMicros);
    else otherActors.set(atMicros, actor);
    core.store.setState({ otherActors });
  }

  function performGesture(commands: readonly Command[], options: GestureOptions & TapOptions = {}): void {
    const { tapStepMicros, continuesGesture = false, actor, isGuarded = actor === undefined } = options;
    if (commands.length === 0) return;
    if (core.isSeeking) {
      core.afterSeek(() => performGesture(commands, options));
      return;
    }
    const refusal = isGuarded ? core.gestureGuard?.(commands, actor) : undefined;
    if (refusal !== undefined) {
      core.store.setState({ notice: refusal });
      return;
    }
    const { current, history, world, side } = recording;
    const earliestMicros = Math.max(playhead.runView.lastEventMicros, playhead.micros) + 1;
    const isGameTap = tapStepMicros !== undefined;
    const stepMicros = tapStepMicros ?? 1;
    const atMicros = Math.ceil(earliestMicros / stepMicros) * stepMicros;
    // A game round has a fixed length, so player actions don't extend it.
    const untilMs = isGameTap ? current.scenario.untilMs : getEndMsAfterAction(atMicros);
    if (atMicros > msToMicros(untilMs)) {
      core.store.setState({ notice: RUN_HAS_ENDED });
      return;
    }
    const extended: EditableScenario = { ...current, scenario: { ...current.scenario, untilMs } };
    const base = applyTakeover(extended, commands, atMicros);
    const added = withLogReplayEnded(commands, world, playhead.runView.view.parameters);
    const next = withActions(base, atMicros, added);
    if (!validate(next.scenario)) return;
    const isPast = atMicros <= history.frontierMicros || next.droppedCount > 0;
    const previousRun = isPast ? recording.captureRun() : core.state.previousRun;
    const notices = [
      ...(base === extended ? [] : [describeTakeover(actor)]),
      ...(isPast && actor === undefined ? [PAST_CHANGED] : []),
    ];
    recordActor(atMicros, actor);
    const lastOwnAction =
      actor === undefined ? { atMs: microsToMs(atMicros), ...commands[0]! } : core.state.lastOwnAction;
    applyEdit(options.isTried ? withTriedMove(next, atMicros) : next, continuesGesture);
    const reportIfMissed = (): void => {
      const missed = getMissedCommands(core.state.frontier).find((issued) =>
        commands.some((command) => isIssuedByEntry({ atMs: microsToMs(atMicros), ...command }, issued)),
      );
      if (missed === undefined) return;
      const sentence = describeMissedCommand({ world, scenario: next.scenario }, side, missed.reason);
      core.store.setState({ notice: [sentence, ...notices].join(' ') });
    };
    core.seek(
      { toMicros: atMicros, arrive: reportIfMissed },
      { previousRun, lastOwnAction, armed: core.state.armed, notice: notices.join(' ') || undefined },
    );
  }

  const actions: EditActions = {
    perform: (command, tapStepMicros) => performGesture([command], { tapStepMicros }),

    performAll: performGesture,

    setParameter(name, value) {
      const { current, world, side } = recording;
      const { scenario } = current;
      const isFromTheStart =
        hasNotStarted() ||
        world.parameters.some((parameter) => parameter.name === name && restartsRun(parameter, current.isPlayground));
      if (!isFromTheStart && core.isSeeking) return core.afterSeek(() => actions.setParameter(name, value));
      const { parameters } = isFromTheStart ? getSideScenario(scenario, side) : playhead.runView.view;
      if (JSON.stringify(parameters[name]) === JSON.stringify(value)) return;
      if (!isFromTheStart) return actions.perform({ do: 'set', parameter: name, value });
      const withoutLogReplay = getLogReplayParameters(world, parameters)
        .filter((replayParameter) => replayParameter !== name)
        .reduce((state, replayParameter) => withParameter(state, replayParameter, false), scenario);
      restartWith(withParameter(withoutLogReplay, name, value));
    },

    editFromStart(edit) {
      const next = edit(recording.current);
      if (!validate(next.scenario)) return;
      applyEdit(next);
      core.seek({ toMicros: recording.openingMicros }, { previousRun: undefined, notice: undefined });
    },

    setSeed(seed) {
      const { scenario } = recording.current;
      if (seed !== scenario.seed) restartWith(withSeed(scenario, seed));
    },

    setRule(rule, code, untilMs = recording.current.scenario.untilMs) {
      const { current } = recording;
      const previousRun = current.scenario.code === code ? core.state.previousRun : recording.captureRun();
      const next = { ...current.scenario, rule, code, untilMs };
      recording.switchTo({ ...current, scenario: withStaleTextsMarked(next, recording) });
      core.seek({ toMicros: playhead.targetMicros }, { previousRun, notice: undefined }, RULE_CHANGE_BUDGET_MS);
    },

    write(text) {
      const { current, history } = recording;
      recordOrigins(current.scenario, text, recording);
      const target = { toMicros: playhead.targetMicros, toEvent: core.isSeeking ? undefined : playhead.event };
      applyEdit({ ...current, scenario: { ...current.scenario, ...text } });
      if (recording.history === history) core.publish({ notice: undefined });
      else core.seek(target, { notice: undefined });
    },

    changeSide(name, side) {
      const { current } = recording;
      const { scenario } = current;
      if (scenario.compare === undefined) return;
      const next = { ...scenario, compare: { ...scenario.compare, [name]: side } };
      if (!validate(next)) return;
      applyEdit({ ...current, scenario: next });
      core.seek({ toMicros: playhead.targetMicros }, { notice: undefined });
    },

    removeEntry(index, ...later) {
      const entry = recording.current.scenario.script[index];
      if (entry !== undefined)
        applyEntryEdit(entry, withEntriesDisabled(recording.current, new Set([index, ...later])));
    },

    enableEntry(place, ...later) {
      const disabled = recording.current.off.find((off) => off.place === place);
      if (disabled !== undefined)
        applyEntryEdit(disabled.entry, [place, ...later].reduce(withEntryEnabled, recording.current));
    },

    tryScript(script, triedMicros, toMicros) {
      const { current } = recording;
      const isScripted = (entry: ScenarioEntry) =>
        current.scenario.script.some((other, index) => !current.own[index] && sortedJson(other) === sortedJson(entry));
      const own = script.map((entry) => !isScripted(entry));
      const next = { ...current, scenario: { ...current.scenario, script }, own, off: [] };
      if (!validate(next.scenario)) return;
      const previousRun = recording.captureRun();
      applyEdit(
        triedMicros === undefined
          ? { ...next, tried: undefined }
          : withTriedMove(next, triedMicros, findReplacedSettings(current.scenario.script, script, triedMicros)),
      );
      core.seek({ toMicros }, { previousRun, notice: PAST_CHANGED });
    },

    replaceEntries(indexes, entries) {
      const { current } = recording;
      const replaced = indexes.length === 0 ? entries[0] : current.scenario.script[indexes[0]!];
      if (replaced === undefined) return;
      const lastMs = Math.max(...entries.map(({ atMs, forMs = 0 }) => atMs + Number(forMs)));
      const scenario = { ...current.scenario, untilMs: getEndMsAfterAction(msToMicros(lastMs)) };
      const earliest = entries.find(({ atMs }) => atMs < replaced.atMs) ?? replaced;
      applyEntryEdit(earliest, withEntriesReplaced({ ...current, scenario }, indexes, entries), entries[0]);
    },
  };
  return actions;
}

/**
 * How long the run must continue after an action for its effects to show, in simulated milliseconds: until every
 * pending timer has fired plus a quarter of the original length. Clamped to between half and all of the original
 * length.
 */
function getRunExtensionMs(view: WorldView, originalLengthMs: number): number {
  const dueTimes: readonly Micros[] = view
    .addresses()
    .flatMap((address) => view.process(address)?.timers.map(({ dueMicros }) => dueMicros) ?? []);
  const longestMs = microsToMs(Math.max(0, ...dueTimes.map((micros) => micros - view.nowMicros)));
  return Math.min(originalLengthMs, Math.max(originalLengthMs / 2, longestMs + originalLengthMs / 4));
}

/** Rounds up to a power of ten that is at most a tenth of the run's length, which keeps links short. */
function roundUpRunMs(ms: number, originalLengthMs: number): number {
  let step = 1;
  while (100 * step <= originalLengthMs) step *= 10;
  return Math.ceil(ms / step) * step;
}
