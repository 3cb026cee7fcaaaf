import { create } from 'zustand';
import { getHistoryEntryId } from './historyEntries.ts';
import { isString } from './storage.ts';
import { readTabValue, writeTabValue } from './tabStorage.ts';

/* The code that is typed on a projector is saved as a version of its own, under an entry that lasts for one workshop. */

const STORAGE_KEY = 'lockstep.build.wall';
export const PROJECTOR_ENTRY_PREFIX = 'wall-';

/** Changes with each new workshop, so that an open editor can start again. */
export const useProjectorResetCount = create(() => 0);

export function getProjectorEntry(): string {
  // Without tab storage, the history entry's id still finds the code after a reload.
  const entry = readTabValue(STORAGE_KEY, isString) ?? `${PROJECTOR_ENTRY_PREFIX}${getHistoryEntryId()}`;
  writeTabValue(STORAGE_KEY, entry);
  return entry;
}

/** The code of the former entry stays among the earlier versions. */
export function resetProjectorEntry(): void {
  writeTabValue(STORAGE_KEY, `${PROJECTOR_ENTRY_PREFIX}${getHistoryEntryId()}-${Date.now()}`);
  useProjectorResetCount.setState((count) => count + 1, true);
}
