import { closeSync, type Dirent, openSync, readdirSync, readSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { hasLogExtension } from '../log-parser/isLog.ts';

/** A writer may pause, so a file only counts as complete after this long without a change. */
export const LOG_SETTLE_MS = 3_000;
/** The last line that `docs/csharp/Recording.cs` writes. */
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
    const found = listLogFiles(this.#folder);
    // Keep the known files, because the folder may reappear unchanged.
    if (found === undefined) return undefined;
    const files = found.map((file): KnownFile => {
      const known = this.#files?.get(file.path);
      const isUnchanged = known?.sizeBytes === file.sizeBytes && known.mtimeMs === file.mtimeMs;
      const unchangedSinceMs = this.#files === undefined ? Math.min(nowMs, file.mtimeMs) : nowMs;
      return isUnchanged ? known : { ...file, unchangedSinceMs, isReported: false };
    });
    const completed = files.filter((file) => !file.isReported && isComplete(file, nowMs));
    this.#files = new Map(
      files.map((file) => [file.path, { ...file, isReported: file.isReported || completed.includes(file) }]),
    );
    return completed.sort((a, b) => a.mtimeMs - b.mtimeMs).map(({ path }) => path);
  }
}

function isComplete({ path, sizeBytes, unchangedSinceMs }: KnownFile, nowMs: number): boolean {
  return nowMs - unchangedSinceMs >= LOG_SETTLE_MS || LAST_LINE.test(readTail(path, sizeBytes));
}

function readTail(path: string, sizeBytes: number): string {
  try {
    const file = openSync(path, 'r');
    try {
      const bytes = Buffer.alloc(TAIL_BYTES);
      return bytes.toString('utf8', 0, readSync(file, bytes, 0, TAIL_BYTES, Math.max(0, sizeBytes - TAIL_BYTES)));
    } finally {
      closeSync(file);
    }
  } catch {
    return '';
  }
}

/** Lists the files with a log's extension, recursively. Skips what is unreadable or disappears meanwhile. */
function listLogFiles(folder: string): FileInfo[] | undefined {
  let entries: Dirent[];
  try {
    entries = readdirSync(folder, { withFileTypes: true });
  } catch {
    return undefined;
  }
  return entries.flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return IGNORED_FOLDERS.test(entry.name) ? [] : (listLogFiles(path) ?? []);
    if (!entry.isFile() || !(hasLogExtension(entry.name) || entry.name.endsWith('.json'))) return [];
    const stats = statSync(path, { throwIfNoEntry: false });
    // Skip empty files: their writer has only just opened them.
    return stats === undefined || stats.size === 0 ? [] : [{ path, sizeBytes: stats.size, mtimeMs: stats.mtimeMs }];
  });
}
