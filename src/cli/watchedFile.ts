import { readFileSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { IS_WORK_FILE, isWorkFile } from '#engine/simulation/scenarios/workFileFormat.ts';
import { describeOversizedLog, hasLogName, isLog, MAX_LOG_BYTES, NOT_A_LOG } from '#tools/log-parser/file/isLog.ts';
import { importLog } from '#tools/log-parser/index.ts';
import { describeJobs } from '#tools/log-parser/report/describeReport.ts';
import { formatLogOverview, formatLogRefusal } from './logOverview.ts';

/** The result of reading a file in a watched folder. */
export type LogFileResult = {
  /** Undefined if the file is not a usable log. */
  readonly log?: { readonly name: string; readonly bytes: Uint8Array };
  /** A summary or an error. Undefined if the file should be ignored silently. */
  readonly sentence?: string;
  /** What plays, for standard error. */
  readonly details?: string;
};

export function readWatchedFile(path: string): LogFileResult {
  let bytes: Uint8Array;
  try {
    const { size } = statSync(path);
    if (size > MAX_LOG_BYTES) return { sentence: `${describeOversizedLog('The file', size)}.` };
    bytes = readFileSync(path);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    // The file may have been deleted meanwhile.
    return code === 'ENOENT' ? {} : { sentence: `The file can’t be read (${code}).` };
  }
  if (isWorkFile(bytes)) return { sentence: `The file ${IS_WORK_FILE}.` };
  if (!isLog(path, bytes)) return hasLogName(path) ? { sentence: `This ${NOT_A_LOG}.` } : {};
  const result = importLog(bytes);
  const log = { name: basename(path), bytes };
  if (result.ok) return { log, sentence: describeJobs(result.report), details: formatLogOverview(result) };
  // Source code and notes mention times too, so a file that isn't named like a log must come close to being one.
  const isNearlyLog = result.question !== undefined || result.columns.filter(({ meaning }) => meaning).length > 1;
  if (!hasLogName(path) && !path.endsWith('.json') && !isNearlyLog) return {};
  const sentence = formatLogRefusal(result);
  // An ambiguous log is still sent, because the page can ask what its columns mean.
  return result.columns.length > 0 || result.question !== undefined ? { log, sentence } : { sentence };
}
