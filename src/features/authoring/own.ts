import { readStored, writeStored } from '../../state/storage.ts';

const STORAGE_KEY = 'lockstep.author';

const isName = (value: unknown): value is string => typeof value === 'string' && value.length <= 60;

/** The user's author name, saved in this browser and included in what they share. */
export const ownName = (): string => readStored(STORAGE_KEY, isName) ?? '';
export const keepOwnName = (name: string): boolean => writeStored(STORAGE_KEY, name === '' ? undefined : name);

/** Falls back to a placeholder name, so that user-written text is never mistaken for built-in text. */
export const signed = (): { readonly by: string } => ({ by: ownName() || 'somebody' });
