import { isString, readStored, writeStored } from './storage.ts';
import { readSavedText } from './texts/savedText.ts';
import { getProgramTextKey } from './texts/textKeys.ts';

const NONE: readonly string[] = [];

export const getProgramKey = (
  programId: string,
  name: 'level' | 'passed' | 'faults' | 'file' | 'revealed' | 'tests',
): string => `lockstep.build.${programId}.${name}`;

const isIdList = (value: unknown): value is readonly string[] => Array.isArray(value) && value.every(isString);

/** The ids of the levels that the user's code has ever passed. */
export const readPassedLevels = (programId: string): readonly string[] =>
  readStored(getProgramKey(programId, 'passed'), isIdList) ?? NONE;

export function addPassedLevels(programId: string, levelIds: readonly string[]): void {
  const stored = readPassedLevels(programId);
  const added = levelIds.filter((id) => !stored.includes(id));
  if (added.length > 0) writeStored(getProgramKey(programId, 'passed'), [...stored, ...added]);
}

/** The ids of the levels whose opening question the user has answered or skipped. */
export const readRevealedLevels = (programId: string): readonly string[] =>
  readStored(getProgramKey(programId, 'revealed'), isIdList) ?? NONE;

export function addRevealedLevel(programId: string, levelId: string): void {
  writeStored(getProgramKey(programId, 'revealed'), [...new Set([...readRevealedLevels(programId), levelId])]);
}

export const readOpenLevel = (programId: string): string | undefined =>
  readStored(getProgramKey(programId, 'level'), isString);

export function saveOpenLevel(programId: string, levelId: string): void {
  writeStored(getProgramKey(programId, 'level'), levelId);
}

export const readDraft = (programId: string): string | undefined => readSavedText(getProgramTextKey(programId)).code;

export const hasDraft = (programId: string): boolean => readDraft(programId) !== undefined;
