import { isString, readStored, writeStored } from './storage.ts';

/*
 * A learner's rules, sliders and written answers have the same storage keys in a workshop, a custom lesson and a
 * scenario. Early releases saved no place in a workshop, so `workshopProgress.ts` infers one from those keys. It must
 * not do that for work that began elsewhere.
 */

const OUTSIDE_KEYS_KEY = 'lockstep.outsideWorkshops';

const isKeyList = (value: unknown): value is readonly string[] => Array.isArray(value) && value.every(isString);
const isPresent = (value: unknown): value is unknown => value !== undefined && value !== '';
const readOutsideKeys = (): readonly string[] => readStored(OUTSIDE_KEYS_KEY, isKeyList) ?? [];

let onWorkshopWork: (() => void) | undefined;

/** For the open workshop: calls `listener` whenever the learner saves work. Returns a function that unsubscribes. */
export function subscribeToWorkshopWork(listener: () => void): () => void {
  onWorkshopWork = listener;
  return () => {
    onWorkshopWork = undefined;
  };
}

/** Tells the open workshop, if there is one, that the learner is working in it. */
export const reportWork = (): void => onWorkshopWork?.();

/** Call it before saving a rule's results, a slider or a written answer under this key. */
export function noteWork(key: string): void {
  const beginsOutside = onWorkshopWork === undefined && readStored(key, isPresent) === undefined;
  if (beginsOutside) writeStored(OUTSIDE_KEYS_KEY, [...new Set([...readOutsideKeys(), key])]);
  reportWork();
}

/** Like `writeStored`, for a rule's results or a slider. */
export function saveWork(key: string, value: unknown): void {
  noteWork(key);
  writeStored(key, value);
}

/** Whether this key has work that, as far as we know, began in a workshop. */
export const hasWorkshopWork = (key: string): boolean =>
  readStored(key, isPresent) !== undefined && !readOutsideKeys().includes(key);
