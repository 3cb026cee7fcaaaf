import { isObject } from '#common/utils/values.ts';
import { isString, readStored, tryWriteStored } from './storage.ts';

/* How far this browser has come in each tour. */

/** `choices` lead to the latest screen, and `seen` has the ids of the beats that have been on the screen. */
export type TourProgress = { readonly choices: readonly (string | null)[]; readonly seen: readonly string[] };

const getKey = (name: string): string => `lockstep.tourProgress.${name}`;

export const isChoiceList = (value: unknown): value is TourProgress['choices'] =>
  Array.isArray(value) && value.every((choice) => choice === null || isString(choice));

const isProgress = (value: unknown): value is TourProgress =>
  isObject(value) && isChoiceList(value.choices) && Array.isArray(value.seen) && value.seen.every(isString);

export const readTourProgress = (name: string): TourProgress | undefined => readStored(getKey(name), isProgress);

export function saveTourProgress(name: string, choices: TourProgress['choices'], beatId: string): TourProgress {
  const progress = { choices, seen: [...new Set([...(readTourProgress(name)?.seen ?? []), beatId])] };
  // Nothing typed is at stake, so a full storage must not make the page warn about unsaved work.
  tryWriteStored(getKey(name), progress);
  return progress;
}
