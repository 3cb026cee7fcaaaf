import { readStored, writeStored } from './storage.ts';

/** Not the key of bets, which are indexes of the preset's own answers. */
const STORAGE_KEY = 'lockstep.choice';

const isIndexList = (value: unknown): value is readonly number[] =>
  Array.isArray(value) && value.every((index) => Number.isInteger(index) && index >= 0);

/** The options that the user ran until they first found the right one, in order. `preset` is the right fix. */
export const readChoice = (preset: string): readonly number[] =>
  readStored(`${STORAGE_KEY}.${preset}`, isIndexList) ?? [];

export function saveChoice(preset: string, option: number, rightAt: number): void {
  const tried = readChoice(preset);
  if (!tried.includes(option) && !tried.includes(rightAt)) writeStored(`${STORAGE_KEY}.${preset}`, [...tried, option]);
}
