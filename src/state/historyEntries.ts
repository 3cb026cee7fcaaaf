/*
 * Gives each browser history entry an ID, so that a delayed write never lands in the wrong entry. A write for an entry
 * that the user has left is held until they return to it.
 */

/** The playback time goes into `history.state`, not the URL, so that a copied URL stays a link to the whole run. */
type EntryUpdate = { readonly viewMs: number; readonly fragment?: string | undefined };

const pendingUpdates = new Map<string, EntryUpdate>();

/** Returns the current entry's ID, assigning one if needed, and applies any pending write. */
export function getHistoryEntryId(): string {
  const currentId: unknown = history.state?.entry;
  if (typeof currentId !== 'string') {
    const entry = crypto.getRandomValues(new Uint32Array(2)).join('-');
    history.replaceState({ ...history.state, entry }, '');
    return entry;
  }
  const pending = pendingUpdates.get(currentId);
  pendingUpdates.delete(currentId);
  if (pending !== undefined) updateHistoryEntry(currentId, pending);
  return currentId;
}

/**
 * Saves the playback time, and optionally a new URL, to an entry. Uses one `replaceState` call, because some browsers
 * allow only 100 in 30 seconds.
 */
export function updateHistoryEntry(entry: string, { viewMs, fragment }: EntryUpdate): void {
  if (entry !== history.state?.entry)
    pendingUpdates.set(entry, { fragment: fragment ?? pendingUpdates.get(entry)?.fragment, viewMs });
  else if (fragment !== undefined || viewMs !== getSavedViewMs())
    history.replaceState({ ...history.state, viewMs }, '', fragment);
}

/** Returns the playback time saved in the current entry, which reload and Back restore. Undefined if there is none. */
export function getSavedViewMs(): number | undefined {
  const viewMs: unknown = history.state?.viewMs;
  return typeof viewMs === 'number' && viewMs >= 0 ? viewMs : undefined;
}
