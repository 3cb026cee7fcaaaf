import { readStored, writeStored } from '../../state/storage.ts';

const STORAGE_KEY = 'lockstep.author';

const isName = (value: unknown): value is string => typeof value === 'string' && value.length <= 60;

/** The user's author name, saved in this browser and included in what they share. */
export const getAuthorName = (): string => readStored(STORAGE_KEY, isName) ?? '';
export const saveAuthorName = (name: string): boolean => writeStored(STORAGE_KEY, name === '' ? undefined : name);

export const getAttribution = (): { readonly by: string | undefined } => ({ by: getAuthorName() || undefined });
