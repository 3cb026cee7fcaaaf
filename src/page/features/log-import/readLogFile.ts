import { isLog, MAX_LOG_BYTES } from '#tools/log-parser/file/isLog.ts';
import type { LogFile } from '../../state/logFile.ts';

/** Returns the first of the files that is a queue's log and isn't too large, if there is one. */
export async function readLogFile(
  files: readonly Pick<File, 'name' | 'size' | 'arrayBuffer'>[],
): Promise<LogFile | undefined> {
  for (const file of files) {
    if (file.size > MAX_LOG_BYTES) continue;
    const bytes = new Uint8Array(await file.arrayBuffer());
    const leftOut = files.filter((other) => other !== file).map(({ name }) => name);
    if (isLog(file.name, bytes)) return { name: file.name, bytes, ...(leftOut.length > 0 && { leftOut }) };
  }
  return undefined;
}
