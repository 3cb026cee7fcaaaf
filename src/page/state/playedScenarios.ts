import { getAnswerKey } from './answerKeys.ts';
import { readStored, tryWriteStored } from './storage.ts';

/* The library's scenarios that this browser has played to their verdict. A bet counts too, and travels in a work file. */

const STORAGE_KEY = 'lockstep.playedScenarios';

const readList = (): readonly unknown[] => readStored(STORAGE_KEY, Array.isArray) ?? [];
const isBet = (value: unknown): value is number => Number.isInteger(value);

export const hasPlayed = (preset: string): boolean =>
  readList().includes(preset) || readStored(getAnswerKey('bet', preset), isBet) !== undefined;

export function savePlayed(preset: string): void {
  if (!hasPlayed(preset)) tryWriteStored(STORAGE_KEY, [...readList(), preset]);
}
