import { migratePresetId } from '#engine/simulation/scenarios/migrations/onCallRounds.ts';
import { getAnswerKey } from './answerKeys.ts';
import { readStored, tryWriteStored } from './storage.ts';

/*
 * The library's scenarios that this browser has played to their verdict. A stored bet counts too, because it's all that
 * a work file brings, unless the list marks it as not yet run.
 */

const STORAGE_KEY = 'lockstep.playedScenarios';

const readList = (): readonly unknown[] => readStored(STORAGE_KEY, Array.isArray)?.map(migratePresetId) ?? [];
const isBet = (value: unknown): value is number => Number.isInteger(value);

const toUnplayedMark = (preset: string): string => `!${preset}`;

export const hasPlayed = (preset: string): boolean =>
  readList().includes(preset) ||
  (!readList().includes(toUnplayedMark(preset)) && readStored(getAnswerKey('bet', preset), isBet) !== undefined);

/** Call it with `false` before storing a bet. A scenario that was played stays so. */
export function savePlayed(preset: string, isPlayed = true): void {
  const mark = toUnplayedMark(preset);
  if (!hasPlayed(preset))
    tryWriteStored(STORAGE_KEY, [...readList().filter((entry) => entry !== mark), isPlayed ? preset : mark]);
}
