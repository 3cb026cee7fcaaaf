import { useEffect, useRef } from 'react';
import { getHistoryEntryId, isCurrentEntry } from '../../../state/historyEntries.ts';
import { createWriteScheduler } from '../../../state/writeScheduler.ts';

/** Returns a function that asks for the page's address to be rewritten, in batches. `getAddress` is called at that time. */
export function useStoryAddress(): (getAddress: () => string | undefined) => void {
  const getLatest = useRef<() => string | undefined>(undefined);
  const scheduler = useRef<ReturnType<typeof createWriteScheduler>>(undefined);
  useEffect(() => {
    const entry = getHistoryEntryId();
    const writes = createWriteScheduler(() => {
      if (!writes.beginWrite()) return writes.writeLater();
      if (isCurrentEntry(entry)) history.replaceState(history.state, '', getLatest.current?.());
    });
    scheduler.current = writes;
    writes.writeLater();
    return writes.stop;
  }, []);
  return (getAddress) => {
    getLatest.current = getAddress;
    scheduler.current?.writeLater();
  };
}
