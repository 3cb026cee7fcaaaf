import { isObject } from '#common/utils/values.ts';
import { splitDraftList } from './migrations/draftList.ts';
import { listStoredKeys, readStored, tryWriteStored } from './storage.ts';

/** A run in browser storage: an automatic draft, or a copy that the user saved. The link contains all of it. */
export type SavedRun = {
  readonly key: string;
  readonly title: string;
  readonly link: string;
  readonly savedAtMs: number;
  /** Marks a draft. */
  readonly isAutomatic?: true;
};

const DRAFTS_KEY = 'lockstep.drafts';
/** Each copy has its own storage key, so that no write from another tab can drop it. */
const COPY_PREFIX = 'lockstep.copy.';
export const MAX_DRAFTS = 20;

const isSavedRun = (value: unknown): value is SavedRun =>
  isObject(value) && [value.key, value.title, value.link].every((field) => typeof field === 'string');

export const isDraft = ({ isAutomatic }: SavedRun): boolean => isAutomatic === true;

const readList = (): readonly SavedRun[] => (readStored(DRAFTS_KEY, Array.isArray) ?? []).filter(isSavedRun);

/** Returns the drafts, newest first. */
export const readDrafts = (): readonly SavedRun[] => splitDraftList(readList()).drafts;

/** Returns the copies and then the drafts, each newest first. */
export function readSavedRuns(): readonly SavedRun[] {
  const copies = listStoredKeys(COPY_PREFIX).flatMap((key) => readStored(key, isSavedRun) ?? []);
  const listed = splitDraftList(readList());
  const byKey = new Map([...copies, ...listed.copies, ...listed.drafts].map((run) => [run.key, run]));
  return [...byKey.values()].sort((a, b) => Number(isDraft(a)) - Number(isDraft(b)) || b.savedAtMs - a.savedAtMs);
}

/** Keeps a run until the user deletes it. Returns false if it couldn't be stored. */
export const saveCopy = (run: SavedRun): boolean => tryWriteStored(COPY_PREFIX + run.key, run);

/**
 * Inserts or replaces a draft by key, and evicts the oldest beyond `MAX_DRAFTS`. Returns false if it couldn't be
 * stored.
 */
export function saveDraft(draft: SavedRun): boolean {
  const { drafts, copies } = splitDraftList(readList().filter(({ key }) => key !== draft.key));
  // A copy leaves the list only once it is stored under its own key.
  const unmovedCopies = copies.filter((copy) => !saveCopy(copy));
  const newest = [{ ...draft, isAutomatic: true }, ...drafts].slice(0, MAX_DRAFTS);
  return tryWriteStored(DRAFTS_KEY, [...newest, ...unmovedCopies]);
}

export function deleteSavedRun(key: string): void {
  tryWriteStored(COPY_PREFIX + key, undefined);
  const list = readList();
  const others = list.filter((run) => run.key !== key);
  if (others.length < list.length) tryWriteStored(DRAFTS_KEY, others);
}

/** Creates a unique key for a copy, or for one visit's edits, so that two tabs never share a draft. */
export function createRunKey(): string {
  return `${Date.now().toString(36)}-${Math.floor(Math.random() * 1e9).toString(36)}`;
}
