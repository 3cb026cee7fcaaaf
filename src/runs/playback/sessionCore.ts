import { createStore, type StoreApi } from 'zustand/vanilla';
import { clamp } from '#common/utils/math.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Scenario, Stop } from '#engine/simulation/scenarios/types.ts';
import type { EditableScenario } from './editableScenario.ts';
import { Playhead, type SeekTarget } from './playhead.ts';
import { Recording, type RecordingOptions } from './recording.ts';
import { toSpeedState } from './speed.ts';
import { findStopAt } from './stops.ts';
import { StopTracker } from './stopTracker.ts';
import type { GestureGuard, SessionActions, SessionState } from './types.ts';
import { type UndoHistory, UndoStack } from './undoStack.ts';

/** State patch that clears the stop explanation and its highlighted processes. */
export const NO_STOP = { stoppedBecause: undefined, highlightedAddresses: [] } as const;

const NONE_ARMED: SessionState['armed'] = [];

/** Wall time that one of 60 frames a second may spend on simulating. */
export const FRAME_BUDGET_MS = 8;
/** A user action may block for a few frames. Most seeks finish by then, and need no further slices. */
export const ACTION_BUDGET_MS = 4 * FRAME_BUDGET_MS;
/**
 * A rule change reruns the simulation from the start. The larger budget keeps the panels from jumping back meanwhile.
 */
export const RULE_CHANGE_BUDGET_MS = 100;

const MIN_FRAME_BUDGET_MS = 4;
/** Enough for 25 frames a second. With more, a device that is slower still would keep taps waiting. */
const MAX_FRAME_BUDGET_MS = 20;

/** Playback gets half of each frame, so that its top speed doesn't depend on the frame rate. `frameMs` is 0 while paused. */
export const getFrameBudgetMs = (frameMs: number): number =>
  frameMs > 0 ? clamp(frameMs / 2, MIN_FRAME_BUDGET_MS, MAX_FRAME_BUDGET_MS) : FRAME_BUDGET_MS;

export type SessionOptions = RecordingOptions & {
  readonly viewMicros?: Micros;
  /** Undo history inherited from an earlier session. */
  readonly steps?: UndoHistory | undefined;
};

/** What all session actions operate on: the recording, its playhead, the undo stack and the store. */
export class SessionCore {
  readonly recording: Recording;
  readonly playhead: Playhead;
  readonly undoStack: UndoStack;
  readonly stopTracker = new StopTracker();
  readonly store: StoreApi<SessionState & SessionActions>;
  readonly seekProgress = createStore(() => 100);
  /** How many of the thresholds for a restart the loaded run had crossed when it began to play (`restart.ts`). */
  initiallyCrossedThresholds: number | undefined;
  gestureGuard: GestureGuard | undefined;

  constructor(options: SessionOptions, createActions: (core: SessionCore) => SessionActions) {
    this.recording = new Recording(options);
    this.playhead = new Playhead(this.recording);
    this.undoStack = new UndoStack(options.steps);
    const { openingMicros } = this.recording;
    this.playhead.pendingSeek = {
      toMicros: options.viewMicros === undefined ? openingMicros : this.recording.clamp(options.viewMicros),
      arrive: this.showStopAtPlayhead,
    };
    const initialPatch = this.playhead.continueSeek(ACTION_BUDGET_MS);
    this.seekProgress.setState(this.playhead.seekPercent);
    const state: SessionState & SessionActions = {
      ...this.deriveState(true),
      playing: false,
      isPausedByUser: false,
      pausesAtPresetStops: true,
      keepsScript: false,
      openCount: 0,
      armed: NONE_ARMED,
      ...this.getDefaultSpeedState(),
      slowMotion: undefined,
      baseline: [],
      previousRun: undefined,
      selection: undefined,
      stageView: 'picture',
      selectedSide: 'first',
      showsBoth: undefined,
      isOneSideShown: false,
      notice: undefined,
      ...NO_STOP,
      ...initialPatch,
      ...createActions(this),
    };
    // A store keeps its initial state for good, and this one would keep the first run's whole recording.
    this.store = createStore(() => ({}) as typeof state);
    this.store.setState(state);
    if (this.playhead.pendingSeek === undefined) this.showStopAtPlayhead();
  }

  /** Shows why the run stopped and highlights the processes concerned. Roles that no process holds are skipped. */
  showStop({ why, at = [] }: Pick<Stop, 'why' | 'at'>): void {
    const { view } = this.playhead.runView;
    const { kernel } = this.recording.world;
    const highlightedAddresses = at.flatMap((name) =>
      view.process(name) ? name : (kernel.resolveRole(name, view, () => 0) ?? []),
    );
    this.store.setState({ stoppedBecause: why, highlightedAddresses });
  }

  /** Shows the stop at the playhead's position, if there is one. Called when a run opens. */
  readonly showStopAtPlayhead = (): void => {
    const stop = findStopAt(this.state.stops, this.playhead.micros);
    if (stop !== undefined) this.showStop(stop);
  };

  /** *Auto*, except in a playground, where a slowdown would make the controls feel slow. */
  getDefaultSpeedState(): ReturnType<typeof toSpeedState> {
    const { opened, isPlayground } = this.recording;
    return toSpeedState(isPlayground ? opened.speed : 'auto', opened);
  }

  get state(): SessionState {
    return this.store.getState();
  }

  /** Writes the derived state and `change` to the store. See `DerivedStateCache.compute` for `forceRefresh`. */
  publish(change: Partial<SessionState> = {}, forceRefresh = true): void {
    this.store.setState({ ...this.deriveState(forceRefresh), ...change });
  }

  /** Seeks to a target: synchronously if the time budget allows, otherwise in slices through `advance`. */
  seek(target: SeekTarget, change: Partial<SessionState> = {}, withinMs = ACTION_BUDGET_MS): void {
    this.playhead.carryMicros = 0;
    this.playhead.pendingSeek = target;
    this.continueSeek(withinMs, { ...NO_STOP, armed: NONE_ARMED, ...change });
  }

  get isSeeking(): boolean {
    return this.playhead.pendingSeek !== undefined;
  }

  /** Runs an action once the pending seek has arrived, or immediately if there is none. Another seek cancels it. */
  afterSeek(action: () => void): void {
    const seek = this.playhead.pendingSeek;
    if (seek === undefined) return action();
    const arrive = () => {
      seek.arrive?.();
      action();
    };
    this.playhead.pendingSeek = { ...seek, arrive };
  }

  /** Runs one slice of the seek. Without a `change`, the store's subscribers hear nothing until it arrives. */
  continueSeek(withinMs: number, change?: Partial<SessionState>, forceRefresh = true): void {
    const { playhead } = this;
    const { arrive } = playhead.pendingSeek!;
    const seekPatch = playhead.continueSeek(withinMs);
    this.seekProgress.setState(playhead.seekPercent);
    if (this.isSeeking && change === undefined) return;
    this.publish({ ...change, ...seekPatch }, forceRefresh);
    if (!this.isSeeking) arrive?.();
  }

  /** Loads a scenario of any world and rewinds to its start. */
  load(scenario: Scenario, state: EditableScenario): void {
    this.recording.load(scenario, state);
    this.playhead.rewind();
    this.stopTracker.reset();
    this.initiallyCrossedThresholds = undefined;
  }

  private deriveState(forceRefresh: boolean) {
    const { undone, redone } = this.undoStack.steps;
    const { playhead } = this;
    return {
      ...playhead.deriveState(forceRefresh),
      canUndo: undone.length > 0,
      canRedo: redone.length > 0,
      pendingSeekMicros: playhead.pendingSeek?.toMicros,
    };
  }
}
