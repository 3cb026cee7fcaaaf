import type { StoreApi } from 'zustand/vanilla';
import type { SessionState } from './types.ts';

/** Calls `callback` once the pending seek has finished, or immediately if there is none. Returns a cancel function. */
export function afterSeek(
  session: Pick<StoreApi<Pick<SessionState, 'goingMicros'>>, 'getState' | 'subscribe'>,
  callback: () => void,
): () => void {
  if (session.getState().goingMicros === undefined) {
    callback();
    return () => {};
  }
  const unsubscribe = session.subscribe(({ goingMicros }) => {
    if (goingMicros !== undefined) return;
    unsubscribe();
    callback();
  });
  return unsubscribe;
}
