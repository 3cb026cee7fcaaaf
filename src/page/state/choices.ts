import { getAnswerKey } from './answerKeys.ts';
import { readStored, writeStored } from './storage.ts';

const isIndexList = (value: unknown): value is readonly number[] =>
  Array.isArray(value) && value.every((index) => Number.isInteger(index) && index >= 0);

/** The options that the user ran until they first found the right one, in order. `preset` is the right fix. */
export const readChoice = (preset: string): readonly number[] =>
  readStored(getAnswerKey('choice', preset), isIndexList) ?? [];

export function saveChoice(preset: string, option: number, rightAt: number): void {
  const tried = readChoice(preset);
  if (!tried.includes(option) && !tried.includes(rightAt))
    writeStored(getAnswerKey('choice', preset), [...tried, option]);
}
