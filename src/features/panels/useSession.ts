import { createContext, useCallback, useContext, useRef, useSyncExternalStore } from 'react';
import type { Session } from '../../playback/session.ts';
import type { Frame, SessionActions, SessionState } from '../../playback/types.ts';
import { invariant } from '../../simulation/kernel/invariant.ts';
import { isMoving, MIN_THROTTLE_MS, subscribeThrottled } from './sessionThrottle.ts';

/** The session that the panels below it show. */
export const SessionContext = createContext<Session | undefined>(undefined);

/** The session itself: for what is done (`session.getState().play()`), not for what is shown. */
export function useTheSession(): Session {
  const session = useContext(SessionContext);
  invariant(session !== undefined, 'a panel stands outside a session');
  return session;
}

/**
 * A part of the session's state. The panel renders again only when that part is another one: by identity, or by
 * `isSame` for parts that are put together anew each time. While playing, parts that follow the time are renewed ten
 * times a second.
 */
export function useSession<Part>(
  select: (state: SessionState & SessionActions) => Part,
  isSame: (a: Part, b: Part) => boolean = Object.is,
): Part {
  const session = useTheSession();
  const last = useRef<{ readonly part: Part } | undefined>(undefined);
  const read = (): Part => {
    const part = select(session.getState());
    if (last.current === undefined || !isSame(last.current.part, part)) last.current = { part };
    return last.current.part;
  };
  const subscribe = useCallback((onChange: () => void) => subscribeThrottled(session, onChange), [session]);
  return useSyncExternalStore(subscribe, read);
}

/** Whether the run plays, without waiting for the stage: for the button that says so. */
export function useIsPlaying(): boolean {
  const session = useTheSession();
  return useSyncExternalStore(session.subscribe, () => session.getState().playing);
}

/** Whether two lists or records hold the same things. */
export function isShallowSame<Value extends object>(a: Value, b: Value): boolean {
  const keys = Object.keys(a) as (keyof Value)[];
  return keys.length === Object.keys(b).length && keys.every((key) => Object.is(a[key], b[key]));
}

/**
 * The present frame. While the run plays, it is renewed after an action and about every `everyMs` (100 or more); else at each change.
 * Lists and tables need no sixty pictures a second.
 */
export function useFrame(everyMs = 200): Frame {
  const session = useTheSession();
  const shown = useRef<Frame | undefined>(undefined);
  shown.current ??= session.getState().frame;
  const subscribe = useCallback(
    (tell: () => void) => {
      let renewedAtMs = Number.NEGATIVE_INFINITY;
      let { scenario } = session.getState();
      let timer: ReturnType<typeof setTimeout> | undefined;
      const renew = () => {
        clearTimeout(timer);
        timer = undefined;
        const { frame } = session.getState();
        if (frame === shown.current) return;
        shown.current = frame;
        ({ scenario } = session.getState());
        renewedAtMs = performance.now();
        tell();
      };
      const stop = subscribeThrottled(session, () => {
        const state = session.getState();
        if (state.frame === shown.current) return;
        // Batch with the throttled updates: a frame that is due between two of them waits for the next.
        const leftMs = renewedAtMs + everyMs - performance.now();
        if (!isMoving(state) || state.scenario !== scenario || leftMs < MIN_THROTTLE_MS / 2) renew();
        else timer ??= setTimeout(renew, leftMs + MIN_THROTTLE_MS);
      });
      renew();
      return () => {
        clearTimeout(timer);
        stop();
      };
    },
    [session, everyMs],
  );
  useSyncExternalStore(subscribe, () => shown.current);
  // A frame's view reads through to the run, so what is drawn is always the one that the session shows now.
  return session.getState().frame;
}
