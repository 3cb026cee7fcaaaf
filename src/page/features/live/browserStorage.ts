import { readStored, writeStored } from '../../state/storage.ts';

/** JSON values by key. Injected, so that a test can give each device its own. */
export type DeviceStorage = {
  readonly read: (key: string) => unknown;
  /** Returns false if the value lasts only as long as the page. */
  readonly write: (key: string, value: unknown) => boolean;
};

/** `localStorage`, which outlives the tab. */
export const browserStorage: DeviceStorage = {
  read: (key) => readStored(key, (value): value is unknown => value !== undefined),
  write: writeStored,
};

/** Reads this tab's `sessionStorage`. Undefined if the key is missing or the browser denies access. */
export function readTabText(key: string): string | undefined {
  try {
    return sessionStorage.getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

/** `undefined` removes the key. Returns false if the storage is full or blocked. */
export function writeTabText(key: string, text: string | undefined): boolean {
  try {
    if (text === undefined) sessionStorage.removeItem(key);
    else sessionStorage.setItem(key, text);
    return true;
  } catch {
    return false;
  }
}

type RoomValue = { readonly workshop: string };

/** Reads what `writeRoomValue` stored for a live session. */
export function readRoomValue<T extends RoomValue>(
  storage: DeviceStorage,
  key: string,
  workshop: string,
): T | undefined {
  const candidates = [storage.read(key), storage.read(`${key}.${workshop}`)] as (T | null | undefined)[];
  return candidates.find((value): value is T => value?.workshop === workshop);
}

/** All live sessions share `key`. Another one's value moves to a key of its own, because another tab may be in that room. */
export function writeRoomValue<T extends RoomValue>(storage: DeviceStorage, key: string, value: T): void {
  const previous = storage.read(key) as Partial<RoomValue> | null | undefined;
  if (previous?.workshop && previous.workshop !== value.workshop)
    storage.write(`${key}.${previous.workshop}`, previous);
  storage.write(key, value);
}
