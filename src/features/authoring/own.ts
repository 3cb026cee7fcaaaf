import { readStored, writeStored } from '../../state/storage.ts';

const KEY = 'lockstep.author';

const isName = (value: unknown): value is string => typeof value === 'string' && value.length <= 60;

/** How the person here signs what they write: kept in this browser, and in what they pass on. */
export const ownName = (): string => readStored(KEY, isName) ?? '';
export const keepOwnName = (name: string): boolean => writeStored(KEY, name === '' ? undefined : name);

/** Words without a name are nobody's: readers still learn that they are not ours. */
export const signed = (): { readonly by: string } => ({ by: ownName() || 'somebody' });
