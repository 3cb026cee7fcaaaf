import { isObject } from '#common/utils/values.ts';
import { getRecords, type Records } from '#runs/on-call/records.ts';
import {
  areValidTries,
  type Deal,
  type Experience,
  hasWrongMove,
  isShiftSolved,
  isSolved,
  type Tries,
} from '#runs/on-call/shift.ts';
import { formatShift, type LinkedShift, readShiftLink } from '#runs/on-call/shiftLink.ts';
import { isString, readStored, subscribeToStorage, useIsUnsaved, useStored, writeStored } from './storage.ts';

/* What this browser has played of *On call*. A shift's place is stored and not in the history, so Back can't undo a try. */

const SHIFTS_KEY = 'lockstep.shifts';
const FINISHED_KEY = 'lockstep.shifts.finished';
const SEEN_KEY = 'lockstep.incidents.seen';
const MISSED_KEY = 'lockstep.incidents.missed';
const MAX_KEPT_SHIFTS = 20;

export type ShiftProgress = {
  /** The last are those of the current incident. */
  readonly tries: Tries;
  readonly screen: 'alert' | 'try' | 'debrief' | 'result';
  /** The player had seen some of its incidents before. */
  readonly isRepeat: boolean;
  /** Tells one play of a shift from another. A stored play may have none. */
  readonly playId?: string | undefined;
  /** The workshop that it's played for, on a phone in a live room or on a projector. */
  readonly room?: string | undefined;
};

/** A play in which every incident was solved. Unlike a shift's progress, it's never replaced or dropped. */
type StoredShift = {
  /** As in a link. */
  readonly shift: string;
  readonly play: ShiftProgress;
  readonly savedAtMs: number;
};

export type FinishedShift = StoredShift & { readonly deals: readonly Deal[] };

const readIds = (key: string): readonly string[] => readStored(key, Array.isArray)?.filter(isString) ?? [];

export const readExperience = (): Experience => ({ seen: readIds(SEEN_KEY), missed: readIds(MISSED_KEY) });

export function isProgress(value: unknown, deals: readonly Deal[]): value is ShiftProgress {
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

/** A room doesn't count a play that began elsewhere, or in an earlier workshop. */
export const isInRoom = (play: ShiftProgress, room: string | undefined): boolean =>
  room === undefined || play.room === room;

/** Undefined until the shift has begun, in `room` if there is one. */
export function useShiftProgress(deals: readonly Deal[], room?: string): ShiftProgress | undefined {
  const progress = useStored(() => readProgress(deals));
  return progress && isInRoom(progress, room) ? progress : undefined;
}

function findDeals(shift: string): readonly Deal[] | undefined {
  const linked = readShiftLink(new URLSearchParams({ shift }));
  return linked?.ok ? linked.value.deals : undefined;
}

function isFinished(value: unknown): value is StoredShift {
  if (!isObject(value) || !isString(value.shift)) return false;
  const deals = findDeals(value.shift);
  return deals !== undefined && isProgress(value.play, deals) && isShiftSolved(deals, value.play.tries);
}

const readFinishedList = (): readonly unknown[] => readStored(FINISHED_KEY, Array.isArray) ?? [];

/** The finished plays that are only in the shifts' progress so far. */
function listUnlistedShifts(): readonly StoredShift[] {
  const listed = readFinishedList().filter(isObject);
  const isListed = ({ shift, play }: StoredShift) =>
    listed.some((other) => other.shift === shift && isObject(other.play) && other.play.playId === play.playId);
  return Object.entries(readStored(SHIFTS_KEY, isObject) ?? {})
    .map(([shift, play]): unknown => ({ shift, play, savedAtMs: Date.now() }))
    .filter(isFinished)
    .filter((finished) => !isListed(finished))
    .map((finished) => ({ ...finished, play: { ...finished.play, screen: 'result' } }));
}

/** The oldest first, even if it came from a work file. */
export const readFinishedShifts = (): readonly FinishedShift[] =>
  [...readFinishedList().filter(isFinished), ...listUnlistedShifts()]
    .toSorted((a, b) => a.savedAtMs - b.savedAtMs)
    .map((stored) => ({ ...stored, deals: findDeals(stored.shift)! }));

export const readRecords = (): Records =>
  getRecords(readFinishedShifts().map(({ deals, play }) => ({ deals, tries: play.tries })));

const findFinishedPlay = (deals: readonly Deal[], playId: string | undefined): ShiftProgress | undefined =>
  readFinishedShifts().find(({ shift, play }) => shift === formatShift(deals) && play.playId === playId)?.play;

/** The play that a challenge was made from, if it was made in this browser. */
export function findOwnChallenge({ deals, rival, rivalsPlayId }: LinkedShift): ShiftProgress | undefined {
  const play = rival && findFinishedPlay(deals, rivalsPlayId);
  return JSON.stringify(play?.tries) === JSON.stringify(rival) ? play : undefined;
}

/** Whether the browser has refused to store a finished play, now or before a reload. */
export const useIsPlayUnsaved = (deals: readonly Deal[], { playId }: ShiftProgress): boolean =>
  useIsUnsaved(FINISHED_KEY) || findFinishedPlay(deals, playId) === undefined;

/** Lists the finished plays under a key of their own, which a work file holds. */
export function keepFinishedShifts(): void {
  const added = listUnlistedShifts();
  if (added.length > 0) writeStored(FINISHED_KEY, [...readFinishedList(), ...added]);
}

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
  keepFinishedShifts();
  const key = formatShift(deals);
  const others = Object.entries(readStored(SHIFTS_KEY, isObject) ?? {}).filter(([other]) => other !== key);
  writeStored(SHIFTS_KEY, Object.fromEntries([...others, [key, progress]].slice(-MAX_KEPT_SHIFTS)));
  keepFinishedShifts();
}

export function startShift(deals: readonly Deal[], room?: string): void {
  const { seen } = readExperience();
  saveProgress(deals, {
    tries: [[]],
    screen: 'alert',
    isRepeat: deals.some(({ incidentId }) => seen.includes(incidentId)),
    playId: crypto.getRandomValues(new Uint32Array(1))[0]!.toString(36),
    room,
  });
}

/** An incident counts as missed once this play has a wrong move in it. */
export function chooseOption(deals: readonly Deal[], optionId: string): void {
  const progress = readProgress(deals);
  if (progress?.screen !== 'alert') return;
  const deal = deals[progress.tries.length - 1]!;
  const own = [...progress.tries.at(-1)!, optionId];
  if (!areValidTries(deal, own)) return;
  saveProgress(deals, { ...progress, tries: progress.tries.with(-1, own), screen: 'try' });
  const { seen, missed } = readExperience();
  const otherMissed = missed.filter((id) => id !== deal.incidentId);
  writeStored(SEEN_KEY, [...new Set([...seen, deal.incidentId])]);
  writeStored(MISSED_KEY, hasWrongMove(deal, own) ? [...otherMissed, deal.incidentId] : otherMissed);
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
