import { readFileSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { readLog } from '../log-parser/index.ts';
import { isLog, MAX_LOG_BYTES } from '../log-parser/isLog.ts';
import { summarizeLog } from '../log-parser/summary.ts';

/** The result of reading a file in a watched folder. */
export type LogFileResult = {
  /** Undefined if the file is not a usable log. */
  readonly log?: { readonly name: string; readonly bytes: Uint8Array };
  /** A summary or an error. Undefined if the file should be ignored silently. */
  readonly sentence?: string;
};

export function readWatchedFile(path: string): LogFileResult {
  let bytes: Uint8Array;
  try {
    if (statSync(path).size > MAX_LOG_BYTES)
      return { sentence: `The file is larger than ${MAX_LOG_BYTES / 1_000_000} MB.` };
    bytes = readFileSync(path);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    // The file may have been deleted meanwhile.
    return code === 'ENOENT' ? {} : { sentence: `The file can’t be read (${code}).` };
  }
  if (!isLog(path, bytes)) return path.endsWith('.json') ? {} : { sentence: 'This is no log of a queue.' };
  const result = readLog(bytes);
  const log = { name: basename(path), bytes };
  if (result.ok) return { log, sentence: summarizeLog(result.log) };
  const { sentence } = result.problem;
  // An ambiguous log is still sent, because the page can ask what its columns mean.
  return result.columns.length > 0 || result.question !== undefined ? { log, sentence } : { sentence };
}
