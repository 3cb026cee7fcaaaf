import type { Session } from '#runs/playback/session.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { deferUpdatesUntilPaint, flushDeferredUpdates, runOrDefer } from '../ui/deferredUpdates.ts';

/*
 * After an action, the picture is painted first, and the panels and the URL follow. An action is recognised by what it
 * changes in the session, so no control has to opt in.
 */

/** The panels themselves show a change of these, so it doesn't wait. */
const VIEW_KEYS = ['opened', 'stageView', 'selection', 'selectedSide', 'showsBoth'] as const;

function onSessionChange(state: SessionState, before: SessionState): void {
  const isEdit = state.scenario !== before.scenario;
  // A run that stops by itself has also moved.
  const isPlayOrPause = state.playing !== before.playing && state.viewMicros === before.viewMicros;
  if (VIEW_KEYS.some((key) => state[key] !== before[key])) flushDeferredUpdates();
  else if (isEdit || isPlayOrPause) deferUpdatesUntilPaint();
}

/** Call it before subscribing a listener that uses `runOrDefer`. The store ignores a repeated subscription. */
export function paintActionsFirst(session: Session): void {
  session.subscribe(onSessionChange);
}

type Source = { subscribe(listener: () => void): () => void };

/** Subscribes to the session, or to a `source` derived from it. After an action, the listener waits for the paint. */
export function subscribeDeferred(session: Session, listener: () => void, source: Source = session): () => void {
  paintActionsFirst(session);
  let isSubscribed = true;
  const notify = () => {
    if (isSubscribed) listener();
  };
  const unsubscribe = source.subscribe(() => runOrDefer(notify));
  return () => {
    isSubscribed = false;
    unsubscribe();
  };
}
