import { isString, readStored, subscribeToStorage, useStored, writeStored } from './storage.ts';

/* The dares that this browser has solved, as `preset/dareId`. */

const STORAGE_KEY = 'lockstep.dares';

let snapshot: { readonly stored?: readonly unknown[] | undefined; readonly ids: readonly string[] } = { ids: [] };

export const toSolvedId = (preset: string, dareId: string): string => `${preset}/${dareId}`;

/** Holds the dare that the user has chosen, until they solve it. Unlike the tab's open dare, it outlasts a restart. */
export const getChosenDareKey = (preset: string): string => `lockstep.chosenDare.${preset}`;

export const readChosenDare = (preset: string): string | undefined => readStored(getChosenDareKey(preset), isString);

/** The array keeps its identity until the stored value changes. */
export function getSolvedDares(): readonly string[] {
  const stored = readStored(STORAGE_KEY, Array.isArray);
  if (stored !== snapshot.stored) snapshot = { stored, ids: [...new Set(stored?.filter(isString))] };
  return snapshot.ids;
}

export const useSolvedDares = (): readonly string[] => useStored(getSolvedDares);

/** Calls the listener when this tab or another changes the list. Returns a function that unsubscribes. */
export function subscribeToSolvedDares(listener: () => void): () => void {
  let known = getSolvedDares();
  return subscribeToStorage(() => {
    if (known === getSolvedDares()) return;
    known = getSolvedDares();
    listener();
  });
}

export function saveSolvedDare(id: string): void {
  const ids = getSolvedDares();
  if (!ids.includes(id)) writeStored(STORAGE_KEY, [...ids, id]);
}
