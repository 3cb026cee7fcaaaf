import { isObject, isSameList } from '#common/utils/values.ts';
import { listLegacyTextKeys, readLegacyText, removeLegacyText } from '../migrations/legacyTexts.ts';
import { batchStorageChanges, isString, listStoredKeys, readStored, tryWriteStored } from '../storage.ts';
import { listBackupKeys, readBackup, writeBackup } from './tabBackup.ts';
import { findTextKey, getCodeKey } from './textKeys.ts';
import type { SavedText, Version } from './types.ts';

/* A text and its versions in `localStorage`, with a backup in the tab if that is full or blocked. */

const isVersion = (value: unknown): value is Version =>
  isObject(value) && isString(value.code) && typeof value.savedAtMs === 'number';

const isSavedText = (value: unknown): value is SavedText =>
  isObject(value) &&
  (value.code === undefined || isString(value.code)) &&
  Array.isArray(value.versions) &&
  value.versions.every(isVersion);

const readStoredText = (key: string): SavedText => ({
  code: readStored(getCodeKey(key), isString),
  versions: readStored(`${key}.versions`, Array.isArray)?.filter(isVersion) ?? [],
});

const readUnsavedText = (key: string) => readBackup(`${key}.unsaved`, isSavedText);

/** A constant, so that two reads give equal results. */
const LOADED_AT_MS = Date.now();

/** Another tab may have saved `older` since `newer` was written, so whatever only `older` has becomes a version. */
function overlay(older: SavedText, newer: SavedText | undefined): SavedText {
  if (newer === undefined) return older;
  const known = new Set([newer.code, ...newer.versions.map(({ code }) => code)]);
  const unseen = known.has(older.code) ? undefined : older.code;
  const versions = [...newer.versions, ...older.versions.filter(({ code }) => !known.has(code) && code !== unseen)];
  if (newer.code === undefined || unseen === undefined) return { code: newer.code ?? unseen, versions };
  return { code: newer.code, versions: [{ code: unseen, savedAtMs: LOADED_AT_MS }, ...versions] };
}

export const readSavedText = (key: string): SavedText =>
  [readLegacyText(key), readUnsavedText(key)].reduce<SavedText>(overlay, readStoredText(key));

/** Whether closing the tab would lose the text. */
export const isTextUnsaved = (key: string): boolean => readUnsavedText(key) !== undefined;

/** Includes the texts that have only versions, and those that only this tab has. */
export function listTextKeys(prefix = ''): readonly string[] {
  const keys = [...listStoredKeys(prefix), ...listBackupKeys()].flatMap((key) => findTextKey(key) ?? []);
  return [...new Set([...keys, ...listLegacyTextKeys()])].filter((key) => key.startsWith(prefix));
}

export function writeSavedText(key: string, text: SavedText): void {
  const { code, versions } = text;
  batchStorageChanges(() => {
    const areVersionsSaved =
      isSameList(versions, readStoredText(key).versions) ||
      tryWriteStored(`${key}.versions`, versions.length > 0 ? versions : undefined);
    // The text is overwritten only once the versions, which may have its last copy, are safe.
    const isSaved = areVersionsSaved && tryWriteStored(getCodeKey(key), code);
    if (isSaved) removeLegacyText(key);
    writeBackup(`${key}.unsaved`, isSaved ? undefined : text);
  });
}

/** It frees space even if the tab's other changes still don't fit. */
export function deleteStoredVersions(key: string, matches: (version: Version) => boolean): void {
  const others = readStoredText(key).versions.filter((version) => !matches(version));
  tryWriteStored(`${key}.versions`, others.length > 0 ? others : undefined);
}

/** If the storage still refuses, this renews the backup, which a new history entry lacks. */
export function retrySavingText(key: string): void {
  if (isTextUnsaved(key)) writeSavedText(key, readSavedText(key));
}
