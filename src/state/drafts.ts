import { readStored, writeStored } from './storage.ts';

/** A scenario that the user edited or saved. The link contains all of it. */
export type Draft = { readonly key: string; readonly title: string; readonly link: string; readonly savedAtMs: number };

const STORAGE_KEY = 'lockstep.drafts';
const MAX_DRAFTS = 20;

function isDrafts(value: unknown): value is readonly Draft[] {
  return (
    Array.isArray(value) &&
    value.every(
      (item) => typeof item?.key === 'string' && typeof item?.link === 'string' && typeof item?.title === 'string',
    )
  );
}

/** Returns the drafts, newest first. */
export function readDrafts(): readonly Draft[] {
  return readStored(STORAGE_KEY, isDrafts) ?? [];
}

/**
 * Inserts or replaces a draft by key, and evicts the oldest beyond `MAX_DRAFTS`. Returns false if it couldn't be
 * stored.
 */
export function saveDraft(draft: Draft): boolean {
  const others = readDrafts().filter(({ key }) => key !== draft.key);
  return writeStored(STORAGE_KEY, [draft, ...others].slice(0, MAX_DRAFTS));
}

export function deleteDraft(key: string): void {
  writeStored(
    STORAGE_KEY,
    readDrafts().filter((draft) => draft.key !== key),
  );
}

/** Creates a unique key for each visit's edits, so that two tabs never share a draft. */
export function createDraftKey(): string {
  return `${Date.now().toString(36)}-${Math.floor(Math.random() * 1e9).toString(36)}`;
}
