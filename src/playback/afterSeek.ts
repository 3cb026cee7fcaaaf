import type { StoreApi } from 'zustand/vanilla';
import type { Micros } from '../simulation/kernel/types.ts';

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
