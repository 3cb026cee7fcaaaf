import { isString } from './storage.ts';
import { readTabValue, writeTabValue } from './tabStorage.ts';

const STORAGE_KEY = 'lockstep.tabId';

let tabId = crypto.getRandomValues(new Uint32Array(2)).join('-');

/** Identifies this browser tab, also after a reload. */
export const getTabId = (): string => tabId;

/** Call at startup. A duplicated tab gets a copy of `sessionStorage`, so the id is stored only between two page loads. */
export function claimTabId(): void {
  const claim = () => {
    tabId = readTabValue(STORAGE_KEY, isString) ?? tabId;
    writeTabValue(STORAGE_KEY, undefined);
  };
  claim();
  window.addEventListener('pageshow', claim);
  window.addEventListener('pagehide', () => writeTabValue(STORAGE_KEY, tabId));
}
