import { createStore, type StoreApi } from 'zustand/vanilla';
import { clamp } from '#common/utils/math.ts';
import type { Session } from '#runs/playback/session.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { paintActionsFirst } from '../../state/paintFirst.ts';
import { runOrDefer } from '../../ui/deferredUpdates.ts';

/** While the run plays, values that only follow the clock are redrawn at most this often (wall time). */
export const MIN_THROTTLE_MS = 100;
const MAX_THROTTLE_MS = 400;

/**
 * On a slow machine the interval grows, so that React takes at most this fraction of the time. Layout and paint take
 * longer still.
 */
const MAX_RENDER_SHARE = 1 / 24;

/** State that changes through a user action or the end of the run. It is never throttled. */
const UNTHROTTLED_KEYS = [
  ...(['world', 'opened', 'scenario', 'marks', 'untilMicros', 'playing', 'speed', 'isAutoSpeed'] as const),
  ...(['baseline', 'previousRun', 'selection', 'stageView', 'notice', 'edited', 'stoppedBecause'] as const),
  ...(['selectedSide', 'showsBoth', 'isOneSideShown', 'armed', 'linkedDare'] as const),
] as const satisfies readonly (keyof SessionState)[];

/** Whether the playhead is moving: the run is playing or seeking. */
export const isMoving = ({ playing, pendingSeekMicros }: SessionState): boolean =>
  playing || pendingSeekMicros !== undefined;

/** A store that follows the session for as long as the session lives: actions after their paint, the passing of time throttled. */
function createThrottledStore(session: Session): StoreApi<SessionState> {
  const store = createStore<SessionState>(() => session.getState());
  let timer: ReturnType<typeof setTimeout> | undefined;
  let intervalMs = MIN_THROTTLE_MS;

  function flush(): void {
    clearTimeout(timer);
    timer = undefined;
    store.setState(session.getState(), true);
  }

  function flushAndMeasure(): void {
    const startMs = performance.now();
    flush();
    // React renders in a microtask that is already queued, so this one runs after the render.
    queueMicrotask(() => {
      const renderMs = performance.now() - startMs;
      intervalMs = clamp(renderMs / MAX_RENDER_SHARE, MIN_THROTTLE_MS, MAX_THROTTLE_MS);
    });
  }

  paintActionsFirst(session);
  session.subscribe((state, previous) => {
    const isOnlyTime =
      isMoving(state) && isMoving(previous) && UNTHROTTLED_KEYS.every((key) => state[key] === previous[key]);
    if (isOnlyTime) timer ??= setTimeout(() => runOrDefer(flushAndMeasure), intervalMs);
    else runOrDefer(flush);
  });
  return store;
}

const throttledStores = new WeakMap<Session, StoreApi<SessionState>>();

/** Like `session.subscribe`, but throttled while only time passes. All subscribers of a session are notified together. */
export function subscribeThrottled(session: Session, listener: () => void): () => void {
  let store = throttledStores.get(session);
  if (store === undefined) {
    store = createThrottledStore(session);
    throttledStores.set(session, store);
  }
  return store.subscribe(listener);
}
