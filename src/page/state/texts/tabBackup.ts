import { listTabKeys, readTabValue, writeTabValue } from '../tabStorage.ts';

/* What the browser's storage has refused, in the next best place: it survives a reload, but not the closing of the tab. */

const backups = new Map<string, unknown>();

const confirmLeaving = (event: Event) => event.preventDefault();

export const readBackup = <T>(key: string, isValid: (value: unknown) => value is T): T | undefined =>
  [backups.get(key), readTabValue(key, isValid), history.state?.[key]].find(isValid);

/** It may list other keys of the tab too. */
export const listBackupKeys = (): readonly string[] => [
  ...backups.keys(),
  ...listTabKeys(),
  ...Object.entries(history.state ?? {}).flatMap(([key, value]) => (value === undefined ? [] : key)),
];

/** `undefined` removes the backup. While there is one, the browser asks before it leaves the page. */
export function writeBackup(key: string, value: unknown): void {
  if (value === undefined) backups.delete(key);
  else backups.set(key, value);
  if (backups.size > 0) window.addEventListener('beforeunload', confirmLeaving);
  else window.removeEventListener('beforeunload', confirmLeaving);

  // A refused write would leave an older backup in place.
  writeTabValue(key, undefined);
  // A history entry survives a reload even where all storage is blocked.
  const inHistory = writeTabValue(key, value) ? undefined : value;
  try {
    if (inHistory !== history.state?.[key]) history.replaceState({ ...history.state, [key]: inHistory }, '');
  } catch {
    // Safari throws above its rate limit. The next edit tries again.
  }
}
