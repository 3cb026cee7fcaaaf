import { useEffect, useLayoutEffect, useState } from 'react';
import type { Deal } from '#runs/on-call/shift.ts';
import { formatShift } from '#runs/on-call/shiftLink.ts';
import { isInRoom, isProgress, type ShiftProgress, useShiftProgress } from '../../state/shifts.ts';
import { readScreenState } from '../screens/screenHistory.ts';

/* A result stays in its history entry, so that Back and a reload return to it, whatever the storage holds by then. */

const STATE_KEY = 'onCall';

/** Without a `result`, the entry shows the shift's latest play. */
type Entry = { readonly result?: ShiftProgress | undefined; readonly reviewedIndex?: number | undefined };

export const toEntryState = (shift: string, entry: Entry) => ({ [STATE_KEY]: { shift, ...entry } });

function readEntry(deals: readonly Deal[], room: string | undefined): Entry | undefined {
  const { shift, result, reviewedIndex } = readScreenState(STATE_KEY) ?? {};
  if (shift !== formatShift(deals)) return undefined;
  if (!isProgress(result, deals) || !isInRoom(result, room)) return {};
  return { result, reviewedIndex: [...deals.keys()].find((index) => index === reviewedIndex) };
}

/** The play that this history entry shows. A new entry opens `linkedResult`, if there is one. */
export function useShiftEntry(deals: readonly Deal[], room: string | undefined, linkedResult?: ShiftProgress) {
  const latest = useShiftProgress(deals, room);
  const [entry, setEntry] = useState(() => readEntry(deals, room));
  useEffect(() => {
    const restore = () => setEntry(readEntry(deals, room));
    window.addEventListener('popstate', restore);
    return () => window.removeEventListener('popstate', restore);
  }, [deals, room]);

  /** It keeps the rest of the state, which holds a workshop's step. */
  function write(method: 'pushState' | 'replaceState', next: Entry): void {
    history[method]({ ...history.state, ...toEntryState(formatShift(deals), next) }, '');
    setEntry(next);
  }
  const progress = (entry ? entry.result : linkedResult) ?? latest;
  useLayoutEffect(() => {
    if (progress?.screen === 'result' && entry?.result === undefined) write('replaceState', { result: progress });
  });
  return {
    progress,
    reviewedIndex: entry?.reviewedIndex,
    /** The entry has an earlier result, and a later play is under way. */
    hasOpenReplay: latest !== undefined && latest.screen !== 'result' && latest.playId !== progress?.playId,
    review: (reviewedIndex: number) => write('pushState', { result: progress, reviewedIndex }),
    endReview: () => history.back(),
    openLatest: () => write('pushState', {}),
  };
}
