import { createStore, type StoreApi } from 'zustand/vanilla';
import { msToMicros } from '../simulation/kernel/time.ts';
import type { Micros } from '../simulation/kernel/types.ts';
import type { Scenario, Stop } from '../simulation/scenarios/types.ts';
import { type Journey, Playhead } from './playhead.ts';
import { Recording, type RecordingOptions } from './recording.ts';
import type { OwnedScenario } from './scripts.ts';
import { boundedSpeed } from './speed.ts';
import { Stopping } from './stopping.ts';
import type { SessionActions, SessionState } from './types.ts';
import { type Steps, UndoStack } from './undoStack.ts';

/** State patch that clears the stop explanation and its highlighted processes. */
export const GOES_ON = { stoppedBecause: undefined, meant: [] } as const;

/** Wall time that one frame may spend on simulating. */
export const FRAME_MS = 8;
/** A user action may block for a few frames. Most seeks finish by then, so no intermediate state is drawn. */
export const PRESS_MS = 4 * FRAME_MS;
/**
 * A rule change reruns the simulation from the start. The larger budget keeps the stage from jumping back meanwhile.
 */
export const RULE_MS = 100;

export type SessionOptions = RecordingOptions & {
  readonly viewMicros?: Micros;
  /** Undo history inherited from an earlier session. */
  readonly steps?: Steps | undefined;
};

/** What all session actions operate on: the recording, its playhead, the undo stack and the store. */
export class Deck {
  readonly recording: Recording;
  readonly playhead: Playhead;
  readonly undoStack: UndoStack;
  readonly stopping = new Stopping();
  readonly store: StoreApi<SessionState & SessionActions>;

  constructor(options: SessionOptions, createActions: (deck: Deck) => SessionActions) {
    this.recording = new Recording(options);
    this.playhead = new Playhead(this.recording);
    this.undoStack = new UndoStack(options.steps);
    const { openingMicros, opened } = this.recording;
    this.playhead.journey = {
      toMicros: options.viewMicros === undefined ? openingMicros : this.recording.inBounds(options.viewMicros),
      arrive: this.sayRemark,
    };
    const initialPatch = this.playhead.proceed(PRESS_MS);
    const speed = boundedSpeed(opened.speed);
    this.store = createStore<SessionState & SessionActions>(() => ({
      ...this.look(true),
      playing: false,
      speed,
      effectiveSpeed: speed,
      ghost: [],
      runA: undefined,
      selection: undefined,
      stageView: 'picture',
      notice: undefined,
      ...GOES_ON,
      ...initialPatch,
      ...createActions(this),
    }));
    if (this.playhead.journey === undefined) this.sayRemark();
  }

  /** Shows why the run stopped and highlights the processes concerned. Roles that no process holds are skipped. */
  standFor({ why, at = [] }: Pick<Stop, 'why' | 'at'>): void {
    const { view } = this.playhead.moment;
    const { kernel } = this.recording.world;
    const meant = at.flatMap((name) => (view.process(name) ? name : (kernel.resolveRole(name, view, () => 0) ?? [])));
    this.store.setState({ stoppedBecause: why, meant });
  }

  /** Shows the stop at the playhead's position, if there is one. Called when a run opens. */
  readonly sayRemark = (): void => {
    const stop = this.state.stops.find(({ when }) => 'atMs' in when && msToMicros(when.atMs) === this.playhead.micros);
    if (stop !== undefined) this.standFor(stop);
  };

  get state(): SessionState {
    return this.store.getState();
  }

  /** Writes the derived state and `change` to the store. See `DerivedStateCache.compute` for `forceRefresh`. */
  show(change: Partial<SessionState> = {}, forceRefresh = true): void {
    this.store.setState({ ...this.look(forceRefresh), ...change });
  }

  /** Seeks to a target: synchronously if the time budget allows, otherwise over several frames through `advance`. */
  go(target: Journey, change: Partial<SessionState> = {}, withinMs = PRESS_MS): void {
    this.playhead.carryMicros = 0;
    this.playhead.journey = target;
    this.goFurther(withinMs, { ...GOES_ON, ...change });
  }

  goFurther(withinMs: number, change: Partial<SessionState> = {}): void {
    const { playhead } = this;
    const { arrive } = playhead.journey!;
    const seekPatch = playhead.proceed(withinMs);
    this.show({ ...change, ...seekPatch }, playhead.journey === undefined);
    if (playhead.journey === undefined) arrive?.();
  }

  /** Loads a scenario of any world and rewinds to its start. */
  takeUp(scenario: Scenario, state: OwnedScenario): void {
    this.recording.takeUp(scenario, state);
    this.playhead.toBeginning();
    this.stopping.startAgain();
  }

  private look(forceRefresh: boolean) {
    const { undone, redone } = this.undoStack.steps;
    const { playhead } = this;
    return {
      ...playhead.look(forceRefresh),
      canUndo: undone.length > 0,
      canRedo: redone.length > 0,
      goingMicros: playhead.journey?.toMicros,
    };
  }
}
