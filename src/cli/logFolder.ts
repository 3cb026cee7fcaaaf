import { closeSync, type Dirent, openSync, readdirSync, readSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { hasLogExtension } from '../log-parser/isLog.ts';

/** A program may pause while it writes. After this time without a change, its file counts as written. */
export const QUIET_MS = 3_000;
/** The last line of `docs/csharp/Recording.cs`. */
const LAST_LINE = /"event":"over"\}\s*$/;
const LAST_BYTES = 100;

/** What programs put there for themselves. */
const OTHERS = /^(?:\..*|node_modules|obj)$/;

type File = { readonly path: string; readonly sizeBytes: number; readonly changedMs: number };
type KnownFile = File & { readonly sinceMs: number; readonly isTold: boolean };

/** Notices which logs appear or change in a folder, and below it. It has no clock: somebody looks again and again. */
export class LogFolder {
  readonly #folder: string;
  #files: ReadonlyMap<string, KnownFile> | undefined;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /**
   * The files that were written since the last look, the newest last; at the first look, all that have been there for a while. Undefined
   * where the folder is gone.
   */
  look(nowMs: number): readonly string[] | undefined {
    const found = filesIn(this.#folder);
    // It may come back as it was.
    if (found === undefined) return undefined;
    const files = found.map((file): KnownFile => {
      const known = this.#files?.get(file.path);
      const isSame = known?.sizeBytes === file.sizeBytes && known.changedMs === file.changedMs;
      const sinceMs = this.#files === undefined ? Math.min(nowMs, file.changedMs) : nowMs;
      return isSame ? known : { ...file, sinceMs, isTold: false };
    });
    const written = files.filter((file) => !file.isTold && isWritten(file, nowMs));
    this.#files = new Map(files.map((file) => [file.path, { ...file, isTold: file.isTold || written.includes(file) }]));
    return written.sort((a, b) => a.changedMs - b.changedMs).map(({ path }) => path);
  }
}

function isWritten({ path, sizeBytes, sinceMs }: KnownFile, nowMs: number): boolean {
  return nowMs - sinceMs >= QUIET_MS || LAST_LINE.test(endOf(path, sizeBytes));
}

function endOf(path: string, sizeBytes: number): string {
  try {
    const file = openSync(path, 'r');
    try {
      const bytes = Buffer.alloc(LAST_BYTES);
      return bytes.toString('utf8', 0, readSync(file, bytes, 0, LAST_BYTES, Math.max(0, sizeBytes - LAST_BYTES)));
    } finally {
      closeSync(file);
    }
  } catch {
    return '';
  }
}

/** All files that may be logs by their names. What vanishes meanwhile, or may not be read, is left out. */
function filesIn(folder: string): File[] | undefined {
  let entries: Dirent[];
  try {
    entries = readdirSync(folder, { withFileTypes: true });
  } catch {
    return undefined;
  }
  return entries.flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return OTHERS.test(entry.name) ? [] : (filesIn(path) ?? []);
    if (!entry.isFile() || !(hasLogExtension(entry.name) || entry.name.endsWith('.json'))) return [];
    const status = statSync(path, { throwIfNoEntry: false });
    // A program that has just opened its file writes soon.
    return status === undefined || status.size === 0
      ? []
      : [{ path, sizeBytes: status.size, changedMs: status.mtimeMs }];
  });
}
