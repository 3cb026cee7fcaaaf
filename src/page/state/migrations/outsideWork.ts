import { isString, readStored, writeStored } from '../storage.ts';

/*
 * A learner's rules, sliders and written answers have the same storage keys in a workshop, a custom lesson and a
 * scenario. Early releases saved no place in a workshop, so `workshopPlace.ts` infers one from those keys. It must
 * not do that for work that began elsewhere.
 */

const OUTSIDE_KEYS_KEY = 'lockstep.outsideWorkshops';

const isKeyList = (value: unknown): value is readonly string[] => Array.isArray(value) && value.every(isString);
const isPresent = (value: unknown): value is unknown => value !== undefined && value !== '';
const readOutsideKeys = (): readonly string[] => readStored(OUTSIDE_KEYS_KEY, isKeyList) ?? [];

/** Call it before saving work under this key while no workshop is open. */
export function noteOutsideWork(key: string): void {
  if (readStored(key, isPresent) === undefined)
    writeStored(OUTSIDE_KEYS_KEY, [...new Set([...readOutsideKeys(), key])]);
}

/** Whether this key has work that, as far as we know, began in a workshop. */
export const hasWorkshopWork = (key: string): boolean =>
  readStored(key, isPresent) !== undefined && !readOutsideKeys().includes(key);
