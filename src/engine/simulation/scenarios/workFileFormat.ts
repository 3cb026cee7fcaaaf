/* Recognises saved work, as JSON or in a take-home, so that no reader takes it for a scenario, log, program or configuration. */

import { legacyHookDecode } from '@exodus/bytes/encoding-browser.js';

export const WORK_FORMAT = 'lockstep-work';

/** How much of a file's start `isWorkFile` needs. */
export const WORK_SNIFF_BYTES = 4_096;

/** A tool that reorders the fields may put `work` first. */
const WORK_START = /^\s*\{[^{]*(?:"format"\s*:\s*"lockstep-work"|"work"\s*:\s*\{\s*"lockstep\.)/;

/** A browser or an editor that saves the page again may change its quotes, and put a comment first. */
const PAGE_START = /^\s*<.*<meta\s[^<>]*name=["']?lockstep-work["'\s>]/is;

/** It follows the file's name in a message. */
export const IS_WORK_FILE = 'is saved work. To open it, go to Workshops on the Lockstep page and press “Open my work”';

/** Looks only at the start, so it also recognises a file that is cut off or too large. */
export function isWorkFile(content: Uint8Array | string): boolean {
  const start = content.slice(0, WORK_SNIFF_BYTES);
  const text = typeof start === 'string' ? start : legacyHookDecode(start);
  return WORK_START.test(text) || PAGE_START.test(text);
}
