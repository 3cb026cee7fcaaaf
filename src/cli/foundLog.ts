import { readFileSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { readLog } from '../log-parser/index.ts';
import { isLog, MAX_LOG_BYTES } from '../log-parser/isLog.ts';
import { summarizeLog } from '../log-parser/summary.ts';

/** A file in a folder of logs, and one sentence about it. */
export type FoundLog = {
  /** Undefined where it is no log. */
  readonly log?: { readonly name: string; readonly bytes: Uint8Array };
  /** Nothing where nobody would take the file for a log. */
  readonly sentence?: string;
};

/** Reads a file that appeared in a folder of logs. */
export function readFound(path: string): FoundLog {
  let bytes: Uint8Array;
  try {
    if (statSync(path).size > MAX_LOG_BYTES)
      return { sentence: `The file is larger than ${MAX_LOG_BYTES / 1_000_000} MB.` };
    bytes = readFileSync(path);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    // It may be gone again.
    return code === 'ENOENT' ? {} : { sentence: `The file can’t be read (${code}).` };
  }
  if (!isLog(path, bytes)) return path.endsWith('.json') ? {} : { sentence: 'This is no log of a queue.' };
  const reading = readLog(bytes);
  const log = { name: basename(path), bytes };
  if (reading.ok) return { log, sentence: summarizeLog(reading.log) };
  const { sentence } = reading.problem;
  // The page asks what the columns mean.
  return reading.columns.length > 0 || reading.question !== undefined ? { log, sentence } : { sentence };
}
