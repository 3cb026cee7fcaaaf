import { readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { ProgramError } from '#engine/simulation/programs/protocol.ts';
import { decodeText } from '#engine/simulation/scenarios/encoding.ts';
import { IS_WORK_FILE, isWorkFile } from '#engine/simulation/scenarios/workFileFormat.ts';

const MAX_FILE_BYTES = 200_000;
const COMPILE_INCLUDE = /<Compile\s[^>]*?Include\s*=\s*(["'])(.*?)\1/g;
const PROJECT_FOLDER = /\$\(MSBuild(?:Project|ThisFile)Directory\)/;
/** From the first path segment with a wildcard to the end. */
const WILDCARD_TAIL = /[^/\\)]*[*?].*/;
const SPANS_FOLDERS = /\*.*[/\\*]/;
const SKIPPED_FOLDER = /^(?:\..*|bin|obj|node_modules)$/;

/** Messages give `name` for any file but the one that the command names. */
export function readCode(path: string, name?: string): string {
  const stats = statSync(path);
  if (!stats.isFile())
    throw new ProgramError(`${name ?? 'This path'} is not a file. Pass your program’s source file instead.`);
  if (stats.size > MAX_FILE_BYTES)
    throw new ProgramError(`${name ?? 'This file'} has ${stats.size} bytes. The limit is ${MAX_FILE_BYTES}.`);
  const text = decodeText(readFileSync(path), name ?? 'it');
  if (!text.ok) throw new ProgramError(text.problem.sentence);
  if (isWorkFile(text.value)) throw new ProgramError(`${name ?? 'This file'} ${IS_WORK_FILE}.`);
  return text.value.replace(/\r\n?/g, '\n');
}

export const resolveItem = (projectPath: string, item: string): string =>
  resolve(dirname(projectPath), item.trim().replace(PROJECT_FOLDER, './').replaceAll('\\', '/'));

/** The C# files that a project's globs could match. MSBuild decides, so it must run again when this list changes. */
export const listGlobCandidates = (projectPath: string, xml: string): readonly string[] =>
  [...xml.matchAll(COMPILE_INCLUDE)]
    .flatMap(([, , items]) => items!.split(';'))
    .filter((item) => /[*?]/.test(item))
    .flatMap((glob) =>
      listSources(resolveItem(projectPath, glob.replace(WILDCARD_TAIL, '')), SPANS_FOLDERS.test(glob)),
    );

function listSources(folder: string, isRecursive: boolean): readonly string[] {
  try {
    return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
      const path = join(folder, entry.name);
      if (!entry.isDirectory()) return path.endsWith('.cs') ? [path] : [];
      return isRecursive && !SKIPPED_FOLDER.test(entry.name) ? listSources(path, true) : [];
    });
  } catch {
    return [];
  }
}
