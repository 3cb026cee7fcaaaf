import { useSyncExternalStore } from 'react';

/** Code that this person wrote, or asked to run. A link's code stands there to read until somebody does. */
const allowed = new Set<string>();
const listeners = new Set<() => void>();

export const isAllowed = (code: string | undefined): boolean => code !== undefined && allowed.has(code);

export function allowCode(code: string): void {
  allowed.add(code);
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export const useIsAllowed = (code: string | undefined): boolean =>
  useSyncExternalStore(subscribe, () => isAllowed(code));
