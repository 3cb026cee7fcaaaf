import { trackWork } from '#common/utils/pendingWork.ts';
import { sleep } from './sleep.ts';

/** A page that is still here after this long has had its reload cancelled. */
export const RELOAD_TIMEOUT_MS = 15_000;

export function reloadPage(): void {
  trackWork('reload', sleep(RELOAD_TIMEOUT_MS));
  location.reload();
}
