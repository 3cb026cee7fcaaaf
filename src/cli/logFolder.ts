import { closeSync, type Dirent, openSync, readdirSync, readSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { hasLogName, isLog, SNIFF_BYTES } from '#tools/log-parser/file/isLog.ts';

/** A writer may pause, so a file only counts as complete after this long without a change. */
export const LOG_SETTLE_MS = 3_000;
/** The last line that `csharp/Recording.cs` writes. */
const LAST_LINE = /"event":"over"\}\s*$/;
const TAIL_BYTES = 100;

/** Hidden and tool-generated folders. */
const IGNORED_FOLDERS = /^(?:\..*|node_modules|obj)$/;

type FileInfo = { readonly path: string; readonly sizeBytes: number; readonly mtimeMs: number };
type KnownFile = FileInfo & { readonly unchangedSinceMs: number; readonly isReported: boolean };

/** Detects new and changed logs in a folder tree. It has no timer: the caller polls `scan`. */
export class LogFolder {
  readonly #folder: string;
  #files: ReadonlyMap<string, KnownFile> | undefined;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /**
   * Returns the files completed since the last scan, newest last. The first scan returns all that are already complete.
   * Returns undefined if the folder is gone.
   */
  scan(nowMs: number): readonly string[] | undefined {
    const found = listFiles(this.#folder);
    // Keep the known files, because the folder may reappear unchanged.
    if (found === undefined) return undefined;
    const files = found.map((file): KnownFile => {
      const known = this.#files?.get(file.path);
      const isUnchanged = known?.sizeBytes === file.sizeBytes && known.mtimeMs === file.mtimeMs;
      const unchangedSinceMs = this.#files === undefined ? Math.min(nowMs, file.mtimeMs) : nowMs;
      return isUnchanged ? known : { ...file, unchangedSinceMs, isReported: false };
    });
    const completed = new Set(files.filter((file) => !file.isReported && isComplete(file, nowMs)));
    this.#files = new Map(
      files.map((file) => [file.path, { ...file, isReported: file.isReported || completed.has(file) }]),
    );
    return [...completed]
      .filter(mayBeLog)
      .sort((a, b) => a.mtimeMs - b.mtimeMs)
      .map(({ path }) => path);
  }
}

function isComplete({ path, sizeBytes, unchangedSinceMs }: KnownFile, nowMs: number): boolean {
  if (nowMs - unchangedSinceMs >= LOG_SETTLE_MS) return true;
  return LAST_LINE.test(readPart(path, Math.max(0, sizeBytes - TAIL_BYTES), TAIL_BYTES).toString());
}

const mayBeLog = ({ path, sizeBytes }: FileInfo): boolean =>
  hasLogName(path) || isLog(path, readPart(path, 0, Math.min(sizeBytes, SNIFF_BYTES)));

/** Empty if the file can't be read. */
function readPart(path: string, position: number, length: number): Buffer {
  try {
    const file = openSync(path, 'r');
    try {
      const bytes = Buffer.alloc(length);
      return bytes.subarray(0, readSync(file, bytes, 0, length, position));
    } finally {
      closeSync(file);
    }
  } catch {
    return Buffer.alloc(0);
  }
}

/** Lists the files, recursively. Skips what is hidden, is unreadable or disappears meanwhile. */
function listFiles(folder: string): FileInfo[] | undefined {
  let entries: Dirent[];
  try {
    entries = readdirSync(folder, { withFileTypes: true });
  } catch {
    return undefined;
  }
  return entries.flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return IGNORED_FOLDERS.test(entry.name) ? [] : (listFiles(path) ?? []);
    if (!entry.isFile() || (entry.name.startsWith('.') && !hasLogName(entry.name))) return [];
    const stats = statSync(path, { throwIfNoEntry: false });
    // Skip empty files: their writer has only just opened them.
    return stats === undefined || stats.size === 0 ? [] : [{ path, sizeBytes: stats.size, mtimeMs: stats.mtimeMs }];
  });
}
