import { isString } from './storage.ts';
import { readTabValue, writeTabValue } from './tabStorage.ts';

const KEY = 'lockstep.fileTab';

/** The origin of the `lockstep build --watch` tab that this tab has opened, if any. */
export const readFileTabOrigin = (): string | undefined => readTabValue(KEY, isString);

export const saveFileTabOrigin = (origin: string | undefined): boolean => writeTabValue(KEY, origin);
