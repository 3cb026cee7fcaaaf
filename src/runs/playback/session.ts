import type { StoreApi } from 'zustand/vanilla';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { TriedMove } from '#engine/simulation/scenarios/linkFormat.ts';
import { createEditActions } from './editActions.ts';
import type { EditableScenario } from './editableScenario.ts';
import type { History } from './history.ts';
import { createOpenActions } from './openActions.ts';
import { type RemoteControl, withRemoteControl } from './remoteControl.ts';
import { NO_STOP, SessionCore, type SessionOptions } from './sessionCore.ts';
import { createTransportActions } from './transport.ts';
import type { GestureGuard, SessionActions, SessionState } from './types.ts';
import type { UndoHistory } from './undoStack.ts';
import { toggleArmed } from './waitingButtons.ts';

export { PAST_CHANGED, RUN_HAS_ENDED, RUN_STARTED_AGAIN } from './editActions.ts';
export type { SessionOptions } from './sessionCore.ts';
export type { UndoHistory } from './undoStack.ts';

/** What a session follows: another session on this page, or a remote run. */
type FollowTarget = {
  /** The leader's current scenario with its edit state. */
  getEditableScenario(): EditableScenario;
  getState(): Pick<SessionState, 'viewMicros' | 'playing'> & Partial<Pick<SessionState, 'pendingSeekMicros'>>;
  /** The event count of the leader's view, to distinguish events with the same timestamp. */
  getTargetEventCount?(): number | undefined;
};

/** A vanilla zustand store with the session's state and actions; `history()` is the recording behind it. */
export type Session = StoreApi<SessionState & SessionActions> & {
  history(): History;
  /** How much of the pending seek is done, in percent. It has its own store, so that a slice updates no panel. */
  readonly seekProgress: StoreApi<number>;
  /** The undo and redo stacks. */
  steps(): UndoHistory;
  /** The current scenario with its edit state. */
  getEditableScenario(): EditableScenario;
  /** The event count of the view, when it is exactly at an event. */
  getViewEventCount(): number | undefined;
  /** Goes back to just after an event, which may share the view's time. A later event is ignored. */
  rewindToEvent(event: number): void;
  /**
   * Switches to the leader's scenario and seeks to its position within a time budget; `advance` finishes the rest.
   * `wallMs` is the time since the previous frame.
   */
  follow(leader: FollowTarget, withinMs: number, wallMs: number): void;
  /** Takes the latest *Try it* from the run's link. It is no edit. */
  restoreTriedMove(tried: TriedMove | undefined): void;
  /** Makes the session read-only, until it is called with `undefined`. */
  setRemoteControl(remote: RemoteControl | undefined): void;
  isRemoteControlled(): boolean;
  setGestureGuard(guard: GestureGuard | undefined): void;
};

/** Opens a scenario, paused. */
export function createSession(options: SessionOptions): Session {
  let remoteControl: RemoteControl | undefined;
  const core = new SessionCore(options, (self) => withRemoteControl(createActions(self), () => remoteControl));
  const { recording, playhead, undoStack, store } = core;
  return Object.assign(store, {
    seekProgress: core.seekProgress,
    steps: () => undoStack.steps,
    history: () => recording.history,
    getEditableScenario: () => recording.current,
    getViewEventCount: () => playhead.shownEvent,
    rewindToEvent(event: number) {
      if (event <= playhead.runView.eventCount) core.seek({ toMicros: playhead.micros, toEvent: event });
    },
    restoreTriedMove(tried: TriedMove | undefined) {
      if (tried === recording.current.tried) return;
      recording.switchTo({ ...recording.current, tried });
      core.publish();
    },
    setRemoteControl(remote: RemoteControl | undefined) {
      remoteControl = remote;
    },
    isRemoteControlled: () => remoteControl !== undefined,
    setGestureGuard(guard: GestureGuard | undefined) {
      core.gestureGuard = guard;
    },
    follow(leader: FollowTarget, withinMs: number, wallMs: number) {
      playhead.addElapsed(wallMs);
      const next = leader.getEditableScenario();
      const isEdited = next.scenario !== recording.current.scenario;
      if (isEdited) recording.switchTo(next);
      const { viewMicros, pendingSeekMicros, playing } = leader.getState();
      const toMicros = pendingSeekMicros ?? viewMicros;
      // A playing leader moves the target in every slice, which the panels needn't hear of.
      const isSameTarget = core.isSeeking && (playing || toMicros === core.state.pendingSeekMicros);
      const isSameSeek = isSameTarget && !isEdited && playing === core.state.playing;
      const waitsForLeader = pendingSeekMicros !== undefined;
      playhead.pendingSeek = { toMicros, toEvent: leader.getTargetEventCount?.(), waitsForLeader };
      const change = { playing, ...(playing && { isPausedByUser: false }) };
      core.continueSeek(withinMs, isSameSeek ? undefined : change, !playing);
    },
  });
}

const createActions = (core: SessionCore): SessionActions => ({
  ...createTransportActions(core),
  ...createEditActions(core),
  ...createOpenActions(core),
  toggleArmed: (button, actor) => toggleArmed(core, button, actor),
  select: (selection) => core.store.setState({ selection }),
  setStageView: (stageView) => core.store.setState({ stageView }),
  selectSide(selectedSide) {
    if (selectedSide === core.state.selectedSide) return;
    // The reason given to `lookAt` was about the other side.
    core.store.setState({ selectedSide, ...NO_STOP });
    core.showStopAtPlayhead();
  },
  setShowsBoth: (showsBoth) => core.store.setState({ showsBoth }),
  queryEventLog(filter) {
    const { history, viewMicros, run, frontier } = core.playhead.shown;
    // The view may be between events with the same timestamp.
    const isView = filter.untilMicros === viewMicros;
    return history.eventLog.query(filter, (isView ? run : frontier).entryCount);
  },
});

/** Calls `callback` once the pending seek has finished, or immediately if there is none. Returns a cancel function. */
export function afterSeek(
  session: Pick<StoreApi<{ readonly pendingSeekMicros: Micros | undefined }>, 'getState' | 'subscribe'>,
  callback: () => void,
): () => void {
  if (session.getState().pendingSeekMicros === undefined) {
    callback();
    return () => {};
  }
  const unsubscribe = session.subscribe(({ pendingSeekMicros }) => {
    if (pendingSeekMicros !== undefined) return;
    unsubscribe();
    callback();
  });
  return unsubscribe;
}
