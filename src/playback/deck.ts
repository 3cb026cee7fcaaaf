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

/** The run stands still for no reason of its own. */
export const GOES_ON = { stoppedBecause: undefined, meant: [] } as const;

/** A frame spends at most this much wall time on executing. */
export const FRAME_MS = 8;
/** A press may take a few frames' share: most ways are over by then, and nobody sees pictures of what lies on them. */
export const PRESS_MS = 4 * FRAME_MS;
/** With another rule the run is executed from its beginning, and the stage should not go there for it. */
export const RULE_MS = 100;

export type SessionOptions = RecordingOptions & {
  readonly viewMicros?: Micros;
  /** The steps of an earlier session that led to this scenario. */
  readonly steps?: Steps | undefined;
};

/** A recording, its playhead, and the store that shows what is there: what all actions of a session work on. */
export class Deck {
  readonly recording: Recording;
  readonly playhead: Playhead;
  readonly undoStack: UndoStack;
  readonly stopping = new Stopping();
  readonly store: StoreApi<SessionState & SessionActions>;

  constructor(options: SessionOptions, actionsOn: (deck: Deck) => SessionActions) {
    this.recording = new Recording(options);
    this.playhead = new Playhead(this.recording);
    this.undoStack = new UndoStack(options.steps);
    const { openingMicros, opened } = this.recording;
    this.playhead.journey = {
      toMicros: options.viewMicros === undefined ? openingMicros : this.recording.inBounds(options.viewMicros),
      arrive: this.sayRemark,
    };
    const opening = this.playhead.proceed(PRESS_MS);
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
      ...opening,
      ...actionsOn(this),
    }));
    if (this.playhead.journey === undefined) this.sayRemark();
  }

  /** Says why the run stands here, and whom that is about. A role may be nobody's. */
  standFor({ why, at = [] }: Pick<Stop, 'why' | 'at'>): void {
    const { view } = this.playhead.moment;
    const { kernel } = this.recording.world;
    const meant = at.flatMap((name) => (view.process(name) ? name : (kernel.resolveRole(name, view, () => 0) ?? [])));
    this.store.setState({ stoppedBecause: why, meant });
  }

  /** A run that opens at a remark says it. */
  readonly sayRemark = (): void => {
    const here = this.state.stops.find(({ when }) => 'atMs' in when && msToMicros(when.atMs) === this.playhead.micros);
    if (here !== undefined) this.standFor(here);
  };

  get state(): SessionState {
    return this.store.getState();
  }

  /** `isLooked` as in `Shown.of`. */
  show(change: Partial<SessionState> = {}, isLooked = true): void {
    this.store.setState({ ...this.look(isLooked), ...change });
  }

  /**
   * Goes to an instant: within this call where a press's share of wall time is enough, else frame by frame (`advance`).
   */
  go(to: Journey, change: Partial<SessionState> = {}, withinMs = PRESS_MS): void {
    this.playhead.carryMicros = 0;
    this.playhead.journey = to;
    this.goFurther(withinMs, { ...GOES_ON, ...change });
  }

  goFurther(withinMs: number, change: Partial<SessionState> = {}): void {
    const { playhead } = this;
    const { arrive } = playhead.journey!;
    const last = playhead.proceed(withinMs);
    this.show({ ...change, ...last }, playhead.journey === undefined);
    if (playhead.journey === undefined) arrive?.();
  }

  /** Takes up a scenario of whichever world, from its beginning. */
  takeUp(scenario: Scenario, state: OwnedScenario): void {
    this.recording.takeUp(scenario, state);
    this.playhead.toBeginning();
    this.stopping.startAgain();
  }

  private look(isLooked: boolean) {
    const { undone, redone } = this.undoStack.steps;
    const { playhead } = this;
    return {
      ...playhead.look(isLooked),
      canUndo: undone.length > 0,
      canRedo: redone.length > 0,
      goingMicros: playhead.journey?.toMicros,
    };
  }
}
