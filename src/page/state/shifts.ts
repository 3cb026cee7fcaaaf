import { isObject } from '#common/utils/values.ts';
import { areValidTries, type Deal, type Experience, isSolved, type Tries } from '#runs/on-call/shift.ts';
import { formatShift } from '#runs/on-call/shiftLink.ts';
import { isString, readStored, subscribeToStorage, useStored, writeStored } from './storage.ts';

/* What this browser has played of *On call*. A shift's place is stored and not in the history, so Back can't undo a try. */

const SHIFTS_KEY = 'lockstep.shifts';
const SEEN_KEY = 'lockstep.incidents.seen';
const MISSED_KEY = 'lockstep.incidents.missed';
const MAX_KEPT_SHIFTS = 20;

export type ShiftProgress = {
  /** The last are those of the current incident. */
  readonly tries: Tries;
  readonly screen: 'alert' | 'try' | 'debrief' | 'result';
  /** The player had seen some of its incidents before. */
  readonly isRepeat: boolean;
};

const readIds = (key: string): readonly string[] => readStored(key, Array.isArray)?.filter(isString) ?? [];

export const readExperience = (): Experience => ({ seen: readIds(SEEN_KEY), missed: readIds(MISSED_KEY) });

function isProgress(value: unknown, deals: readonly Deal[]): value is ShiftProgress {
  if (!isObject(value) || !Array.isArray(value.tries) || value.tries.length > deals.length) return false;
  const { tries, screen } = value;
  if (!tries.every((ids, index) => Array.isArray(ids) && areValidTries(deals[index]!, ids))) return false;
  const solvedCount = tries.filter((ids, index) => isSolved(deals[index]!, ids)).length;
  if (screen === 'result') return solvedCount === deals.length;
  if (screen === 'debrief') return solvedCount === tries.length && solvedCount > 0;
  if (screen === 'try') return solvedCount >= tries.length - 1 && tries.at(-1)?.length > 0;
  return screen === 'alert' && solvedCount === tries.length - 1;
}

function readProgress(deals: readonly Deal[]): ShiftProgress | undefined {
  const stored = readStored(SHIFTS_KEY, isObject)?.[formatShift(deals)];
  return isProgress(stored, deals) ? stored : undefined;
}

/** Undefined until the shift has begun. */
export const useShiftProgress = (deals: readonly Deal[]): ShiftProgress | undefined =>
  useStored(() => readProgress(deals));

/** Calls the listener when any shift has moved on. Returns a function that unsubscribes. */
export function subscribeToShifts(listener: () => void): () => void {
  let known = readStored(SHIFTS_KEY, isObject);
  return subscribeToStorage(() => {
    if (known === readStored(SHIFTS_KEY, isObject)) return;
    known = readStored(SHIFTS_KEY, isObject);
    listener();
  });
}

function saveProgress(deals: readonly Deal[], progress: ShiftProgress): void {
  const key = formatShift(deals);
  const others = Object.entries(readStored(SHIFTS_KEY, isObject) ?? {}).filter(([other]) => other !== key);
  writeStored(SHIFTS_KEY, Object.fromEntries([...others, [key, progress]].slice(-MAX_KEPT_SHIFTS)));
}

export function startShift(deals: readonly Deal[]): void {
  const { seen } = readExperience();
  saveProgress(deals, {
    tries: [[]],
    screen: 'alert',
    isRepeat: deals.some(({ incidentId }) => seen.includes(incidentId)),
  });
}

/** The first try decides whether the incident counts as missed. */
export function chooseOption(deals: readonly Deal[], optionId: string): void {
  const progress = readProgress(deals);
  if (progress?.screen !== 'alert') return;
  const deal = deals[progress.tries.length - 1]!;
  const own = [...progress.tries.at(-1)!, optionId];
  if (!areValidTries(deal, own)) return;
  saveProgress(deals, { ...progress, tries: progress.tries.with(-1, own), screen: 'try' });
  if (own.length > 1) return;
  const { seen, missed } = readExperience();
  const otherMissed = missed.filter((id) => id !== deal.incidentId);
  writeStored(SEEN_KEY, [...new Set([...seen, deal.incidentId])]);
  writeStored(MISSED_KEY, isSolved(deal, own) ? otherMissed : [...otherMissed, deal.incidentId]);
}

/** From a try to its debrief or back to the alert, and from a debrief to the next incident or the result. */
export function continueShift(deals: readonly Deal[]): void {
  const progress = readProgress(deals);
  if (progress === undefined) return;
  const { tries, screen } = progress;
  if (screen === 'try')
    saveProgress(deals, {
      ...progress,
      screen: isSolved(deals[tries.length - 1]!, tries.at(-1)) ? 'debrief' : 'alert',
    });
  else if (screen === 'debrief' && tries.length === deals.length)
    saveProgress(deals, { ...progress, screen: 'result' });
  else if (screen === 'debrief') saveProgress(deals, { ...progress, tries: [...tries, []], screen: 'alert' });
}
