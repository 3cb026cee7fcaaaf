import { isObject } from '#common/utils/values.ts';
import { isReload } from '../ui/newVersion.ts';
import { readTabValue, writeTabValue } from './tabStorage.ts';

/*
 * Gives each browser history entry an ID, so that a delayed write never lands in the wrong entry. A write for an entry
 * that the user has left is held until they return to it, also across page loads.
 */

/** The playback time goes into `history.state`, not the URL, so that a copied URL stays a link to the whole run. */
type EntryUpdate = { readonly viewMs: number; readonly isPaused: boolean; readonly fragment?: string | undefined };

const BACKUP_KEY = 'lockstep.unload';

const isBackup = (value: unknown): value is EntryUpdate & { readonly entry: string } =>
  isObject(value) && typeof value.entry === 'string' && typeof value.fragment === 'string';

const getLeftEntryKey = (entry: string) => `lockstep.entry.${entry}`;

const pendingUpdates = new Map<string, EntryUpdate>();

function writeBackup(key: string, entry: string): void {
  if (!isCurrentEntry(entry)) return;
  const { viewMs, isPaused, fragment = location.hash } = pendingUpdates.get(entry) ?? history.state;
  writeTabValue(key, { entry, viewMs, isPaused, fragment });
}

/** A reload ignores history updates that are made while the page unloads, so the next page applies them again. */
export const backUpHistoryEntry = (entry: string): void => writeBackup(BACKUP_KEY, entry);

/** For a page that may be about to unload. The entry's next update discards it. */
export const backUpHiddenEntry = (entry: string): void => writeBackup(getLeftEntryKey(entry), entry);

export function discardEntryBackup(entry: string): void {
  writeTabValue(getLeftEntryKey(entry), undefined);
}

/** Call it before the page reads its URL, and when it returns from the back/forward cache. */
export function restoreHistoryEntry(): void {
  const backup = readTabValue(BACKUP_KEY, isBackup);
  writeTabValue(BACKUP_KEY, undefined);
  if (backup === undefined) return;
  // Chromium drops the entry's state if its URL changes after a reload has begun.
  if (history.state === null && isReload()) history.replaceState({ entry: backup.entry }, '');
  updateHistoryEntry(backup.entry, backup);
}

export const isCurrentEntry = (entry: string): boolean => entry === history.state?.entry;

/** Returns the current entry's ID, assigning one if needed, and applies any pending write. */
export function getHistoryEntryId(): string {
  const currentId: unknown = history.state?.entry;
  if (typeof currentId !== 'string') {
    const entry = crypto.getRandomValues(new Uint32Array(2)).join('-');
    history.replaceState({ ...history.state, entry }, '');
    return entry;
  }
  const pending = pendingUpdates.get(currentId) ?? readTabValue(getLeftEntryKey(currentId), isBackup);
  if (pending !== undefined) updateHistoryEntry(currentId, pending);
  return currentId;
}

/** Holds an update until the entry is next written or visited. */
export function deferEntryUpdate(entry: string, update: EntryUpdate): void {
  const fragment = update.fragment ?? pendingUpdates.get(entry)?.fragment;
  pendingUpdates.set(entry, { ...update, fragment });
  if (isCurrentEntry(entry)) discardEntryBackup(entry);
  else if (fragment !== undefined) writeTabValue(getLeftEntryKey(entry), { ...update, entry, fragment });
}

export const hasPendingUpdate = (entry: string): boolean => pendingUpdates.has(entry);

/** Saves the playback state, and optionally a new URL, to an entry, with at most one `replaceState` call. */
export function updateHistoryEntry(entry: string, update: EntryUpdate): void {
  deferEntryUpdate(entry, update);
  if (!isCurrentEntry(entry)) return;
  const { viewMs, isPaused, fragment = location.hash } = pendingUpdates.get(entry)!;
  const isChanged = fragment !== location.hash || viewMs !== getSavedViewMs() || isPaused !== wasLeftPaused();
  try {
    if (isChanged) history.replaceState({ ...history.state, viewMs, isPaused }, '', fragment || undefined);
    pendingUpdates.delete(entry);
  } catch {
    // Safari throws above its rate limit. The update stays pending.
  }
}

/** Whether the user had paused the current entry's run before a reload or Back. */
export const wasLeftPaused = (): boolean => history.state?.isPaused === true;

/** Returns the playback time saved in the current entry, which reload and Back restore. Undefined if there is none. */
export function getSavedViewMs(): number | undefined {
  const viewMs: unknown = history.state?.viewMs;
  return typeof viewMs === 'number' && viewMs >= 0 ? viewMs : undefined;
}
