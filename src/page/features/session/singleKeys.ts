import { readStored, writeStored } from '../../state/storage.ts';

const STORAGE_KEY = 'lockstep.singleKeys';
const isBoolean = (value: unknown): value is boolean => typeof value === 'boolean';

/** Whether single-letter shortcuts are enabled. Users of speech input can turn them off (WCAG 2.1.4). */
export const areSingleKeysEnabled = (): boolean => readStored(STORAGE_KEY, isBoolean) ?? true;
export const setSingleKeysEnabled = (isEnabled: boolean): boolean =>
  writeStored(STORAGE_KEY, isEnabled ? undefined : false);
