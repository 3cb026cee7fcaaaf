import { isPlaygroundId } from '../simulation/scenarios/playgroundPreset.ts';
import { isObject } from '../utils/values.ts';
import { listStoredKeys, readStored, tryWriteStored } from './storage.ts';

/** A run in browser storage: an automatic draft, or a copy that the user saved. The link contains all of it. */
export type SavedRun = {
  readonly key: string;
  readonly title: string;
  readonly link: string;
  readonly savedAtMs: number;
  readonly isAutomatic?: true;
};

const DRAFTS_KEY = 'lockstep.drafts';
/** Each copy has its own storage key, so that no write from another tab or an older release can drop it. */
const COPY_PREFIX = 'lockstep.copy.';
export const MAX_DRAFTS = 20;

const isSavedRun = (value: unknown): value is SavedRun =>
  isObject(value) && [value.key, value.title, value.link].every((field) => typeof field === 'string');

/** Releases up to 1.5.0 listed drafts and copies together, unmarked. Only a playground's key proves a draft there. */
export const isDraft = ({ key, isAutomatic }: SavedRun): boolean => isAutomatic === true || isPlaygroundId(key);

/** Returns the list of drafts, newest first. It may hold an older release's copies too. */
export const readDrafts = (): readonly SavedRun[] => (readStored(DRAFTS_KEY, Array.isArray) ?? []).filter(isSavedRun);

/** Returns the copies and then the drafts, each newest first. */
export function readSavedRuns(): readonly SavedRun[] {
  const copies = listStoredKeys(COPY_PREFIX).flatMap((key) => readStored(key, isSavedRun) ?? []);
  const byKey = new Map([...copies, ...readDrafts()].map((run) => [run.key, run]));
  return [...byKey.values()].sort((a, b) => Number(isDraft(a)) - Number(isDraft(b)) || b.savedAtMs - a.savedAtMs);
}

/** Keeps a run until the user deletes it. Returns false if it couldn't be stored. */
export const saveCopy = (run: SavedRun): boolean => tryWriteStored(COPY_PREFIX + run.key, run);

/**
 * Inserts or replaces a draft by key, and evicts the oldest beyond `MAX_DRAFTS`. Returns false if it couldn't be
 * stored.
 */
export function saveDraft(draft: SavedRun): boolean {
  const drafts: SavedRun[] = [{ ...draft, isAutomatic: true }];
  // An older release's copy leaves the list only once it is stored under its own key.
  const unmovedCopies: SavedRun[] = [];
  for (const run of readDrafts().filter(({ key }) => key !== draft.key)) {
    if (isDraft(run)) drafts.push(run);
    else if (!saveCopy(run)) unmovedCopies.push(run);
  }
  return tryWriteStored(DRAFTS_KEY, [...drafts.slice(0, MAX_DRAFTS), ...unmovedCopies]);
}

export function deleteSavedRun(key: string): void {
  tryWriteStored(COPY_PREFIX + key, undefined);
  const drafts = readDrafts();
  const others = drafts.filter((draft) => draft.key !== key);
  if (others.length < drafts.length) tryWriteStored(DRAFTS_KEY, others);
}

/** Creates a unique key for a copy, or for one visit's edits, so that two tabs never share a draft. */
export function createRunKey(): string {
  return `${Date.now().toString(36)}-${Math.floor(Math.random() * 1e9).toString(36)}`;
}
