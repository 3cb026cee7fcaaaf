import { createContext, useCallback, useContext, useRef, useSyncExternalStore } from 'react';
import { invariant } from '#engine/simulation/kernel/invariant.ts';
import type { Session } from '#runs/playback/session.ts';
import { getSpeedFactor } from '#runs/playback/slowMotion.ts';
import type { Frame, SessionActions, SessionState } from '#runs/playback/types.ts';
import { subscribeDeferred } from '../../state/paintFirst.ts';
import { isMoving, MIN_THROTTLE_MS, subscribeThrottled } from './sessionThrottle.ts';

/** Provides the session to the panels. */
export const SessionContext = createContext<Session | undefined>(undefined);

/**
 * The session store, for calling actions (`session.getState().play()`). It does not subscribe; use `useSession` for
 * rendering.
 */
export function useSessionStore(): Session {
  const session = useContext(SessionContext);
  invariant(session !== undefined, 'a panel stands outside a session');
  return session;
}

/**
 * Selects a slice of the session's state, and re-renders when it changes. Pass `isEqual` if the selector builds a new
 * object each time. During playback, time-dependent slices update at most ten times a second.
 */
export function useSession<Slice>(
  select: (state: SessionState & SessionActions) => Slice,
  isEqual: (a: Slice, b: Slice) => boolean = Object.is,
): Slice {
  const session = useSessionStore();
  const last = useRef<{ readonly slice: Slice } | undefined>(undefined);
  const getSnapshot = (): Slice => {
    const slice = select(session.getState());
    if (last.current === undefined || !isEqual(last.current.slice, slice)) last.current = { slice };
    return last.current.slice;
  };
  const subscribe = useCallback((onChange: () => void) => subscribeThrottled(session, onChange), [session]);
  return useSyncExternalStore(subscribe, getSnapshot);
}

/** Like `useSession`, but not throttled: for a small text that must keep up with the picture during playback. */
export function useUnthrottledSession<Value>(session: Session, select: (state: SessionState) => Value): Value {
  const subscribe = useCallback((onChange: () => void) => subscribeDeferred(session, onChange), [session]);
  return useSyncExternalStore(subscribe, () => select(session.getState()));
}

/** Never deferred, because the button's icon is the first answer to *Play* and *Pause*. */
export function useIsPlaying(): boolean {
  const session = useSessionStore();
  return useSyncExternalStore(session.subscribe, () => session.getState().playing);
}

export const useIsInSlowMotion = (): boolean =>
  useUnthrottledSession(useSessionStore(), (state) => state.playing && getSpeedFactor(state) < 1);

/** The headline metric at the moment that the picture shows. */
export const useHeadline = (isShort: boolean): string =>
  useUnthrottledSession(useSessionStore(), ({ world, scenario, frame }) =>
    world.headline(scenario.headline ?? '', frame.metrics, isShort),
  );

/** Shallow equality of two arrays or objects. */
export function isShallowEqual<Value extends object>(a: Value, b: Value): boolean {
  const keys = Object.keys(a) as (keyof Value)[];
  return keys.length === Object.keys(b).length && keys.every((key) => Object.is(a[key], b[key]));
}

/**
 * The current frame. During playback it re-renders after a user action and about every `intervalMs` (at least 100);
 * otherwise on every change. Lists and tables don't need 60 fps.
 */
export function useFrame(intervalMs = 200): Frame {
  const session = useSessionStore();
  const shown = useRef<Frame | undefined>(undefined);
  shown.current ??= session.getState().frame;
  const subscribe = useCallback(
    (onChange: () => void) => {
      let updatedAtMs = Number.NEGATIVE_INFINITY;
      let { scenario } = session.getState();
      let timer: ReturnType<typeof setTimeout> | undefined;
      const update = () => {
        clearTimeout(timer);
        timer = undefined;
        const { frame } = session.getState();
        if (frame === shown.current) return;
        shown.current = frame;
        ({ scenario } = session.getState());
        updatedAtMs = performance.now();
        onChange();
      };
      const unsubscribe = subscribeThrottled(session, () => {
        const state = session.getState();
        if (state.frame === shown.current) return;
        // Batch with the throttled updates: a frame that is due between two of them waits for the next.
        const remainingMs = updatedAtMs + intervalMs - performance.now();
        if (!isMoving(state) || state.scenario !== scenario || remainingMs < MIN_THROTTLE_MS / 2) update();
        else timer ??= setTimeout(update, remainingMs + MIN_THROTTLE_MS);
      });
      update();
      return () => {
        clearTimeout(timer);
        unsubscribe();
      };
    },
    [session, intervalMs],
  );
  useSyncExternalStore(subscribe, () => shown.current);
  // A frame's view reads the live run, so always return the session's current frame.
  return session.getState().frame;
}

/** Whether other people in a room may have changed the run, so that its changes can't be called the user's. */
export const useIsSharedRun = (): boolean => useSession((state) => state.otherActors !== undefined);
