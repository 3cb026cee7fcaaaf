import type { StoreApi } from 'zustand/vanilla';
import type { Micros } from '../simulation/kernel/types.ts';

/** Calls `callback` once the pending seek has finished, or immediately if there is none. Returns a cancel function. */
export function afterSeek(
  session: Pick<StoreApi<{ readonly goingMicros: Micros | undefined }>, 'getState' | 'subscribe'>,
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
