import { trackWork } from '#common/utils/pendingWork.ts';
import { isWorkFile, WORK_SNIFF_BYTES } from '#engine/simulation/scenarios/workFileFormat.ts';
import { lazyModule } from '../../ui/index.ts';
import type { InputFile } from './workFile.ts';

export const workActions = lazyModule(() => import('./workActions.tsx'));

export const WORK_LOAD_FAILED = 'A part of this page could not be loaded. Check your connection, and try again.';

/** False for an unreadable file too, which the caller's own reader reports. */
export async function holdsWork(file: InputFile): Promise<boolean> {
  try {
    return isWorkFile(new Uint8Array(await file.slice(0, WORK_SNIFF_BYTES).arrayBuffer()));
  } catch {
    return false;
  }
}

/** Opens a work file, whose result appears in a dialog. Returns a message only if that dialog can't be loaded. */
export async function openWorkFile(file: InputFile): Promise<string | undefined> {
  const actions = await workActions.load().catch(() => undefined);
  if (actions === undefined) return WORK_LOAD_FAILED;
  await trackWork('save', actions.openWork(file));
  return undefined;
}
