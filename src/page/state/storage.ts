import { useSyncExternalStore } from 'react';
import { create } from 'zustand';

/* JSON values in `localStorage`. Every read goes to `localStorage` itself, so all tabs see the same data. */

type StorageState = {
  /** Values that the browser refused to save (private window, quota exceeded). They last until the tab is closed. */
  readonly unsaved: ReadonlyMap<string, unknown>;
};

/** Updated on every write from this tab, which the `storage` event does not report. */
const useStorageStore = create<StorageState>(() => ({ unsaved: new Map() }));

/** Parsed JSON by storage key, so that unchanged text yields the same object reference. */
const parseCache = new Map<string, { readonly text: string; readonly value: unknown }>();

function readValue(key: string): unknown {
  const { unsaved } = useStorageStore.getState();
  if (unsaved.has(key)) return unsaved.get(key);
  const text = localStorage.getItem(key);
  if (text === null) return undefined;
  const cached = parseCache.get(key);
  if (cached?.text === text) return cached.value;
  const value: unknown = JSON.parse(text);
  parseCache.set(key, { text, value });
  return value;
}

/** Returns undefined if the value is missing or invalid. */
export function readStored<T>(key: string, isValid: (value: unknown) => value is T): T | undefined {
  try {
    const value = readValue(key);
    return isValid(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

/** Lists the keys that start with `prefix`, including those of unsaved values. */
export function listStoredKeys(prefix: string): readonly string[] {
  const keys = new Set(useStorageStore.getState().unsaved.keys());
  try {
    for (const key of Object.keys(localStorage)) keys.add(key);
  } catch {
    // The storage is blocked.
  }
  return [...keys].filter((key) => key.startsWith(prefix));
}

function writeValue(key: string, value: unknown): boolean {
  try {
    if (value === undefined) localStorage.removeItem(key);
    else localStorage.setItem(key, JSON.stringify(value));
    return true;
  } catch {
    return false;
  }
}

/** `undefined` removes the key. Returns whether the browser saved the value. If not, this tab keeps it in memory. */
export function writeStored(key: string, value: unknown): boolean {
  const unsaved = new Map(useStorageStore.getState().unsaved);
  if (writeValue(key, value)) unsaved.delete(key);
  else unsaved.set(key, value);
  useStorageStore.setState({ unsaved });
  return !unsaved.has(key);
}

/** Like `writeStored`, but drops a refused value, so that it never looks saved or hides another tab's write. */
export function tryWriteStored(key: string, value: unknown): boolean {
  const isSaved = writeValue(key, value);
  if (isSaved) useStorageStore.setState({});
  return isSaved;
}

let batchDepth = 0;

/** This tab's subscribers hear of the writes once, when they are all done. */
export function batchStorageChanges(write: () => void): void {
  batchDepth++;
  try {
    write();
  } finally {
    batchDepth--;
    useStorageStore.setState({});
  }
}

/** A background tab gets `storage` events late, so it also reads again when the user returns to it. */
const REFRESH_EVENTS = ['storage', 'focus', 'pageshow'] as const;

export function subscribeToStorage(onChange: () => void): () => void {
  const unsubscribe = useStorageStore.subscribe(() => batchDepth === 0 && onChange());
  for (const event of REFRESH_EVENTS) window.addEventListener(event, onChange);
  return () => {
    unsubscribe();
    for (const event of REFRESH_EVENTS) window.removeEventListener(event, onChange);
  };
}

/** Re-renders when any tab writes. `read` must return the identical value while the stored text is unchanged. */
export const useStored = <T>(read: () => T): T => useSyncExternalStore(subscribeToStorage, read);

/** Whether a reload would lose the value under this key. */
export const useIsUnsaved = (key: string): boolean => useStorageStore((state) => state.unsaved.has(key));

export const hasUnsavedValues = (): boolean => useStorageStore.getState().unsaved.size > 0;

export const isString = (value: unknown): value is string => typeof value === 'string';
