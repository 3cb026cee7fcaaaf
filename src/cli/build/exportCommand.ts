import { lstatSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, extname, join, relative, resolve } from 'node:path';
import { ProgramError } from '#engine/simulation/programs/protocol.ts';
import { accept, describeValue, formatAlternatives, refuse } from '#engine/simulation/scenarios/validation.ts';
import { REAL_SERVICES } from '#runs/export/exportable.ts';
import type { Files, LearnerCode } from '#runs/export/projectFiles.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import type { CliCommand } from '../context.ts';
import { write } from '../output.ts';
import { findOwnProject } from './csharpProject.ts';
import { requireSdk, runDotnet } from './dotnet.ts';
import { describeError } from './fileGrader.ts';
import type { ProgramFile } from './language.ts';
import { formatMistake } from './report.ts';
import { readCode, resolveItem } from './sourceFiles.ts';
import { typescript } from './typescript.ts';

const IDS = formatAlternatives([...REAL_SERVICES.keys()]);
/** A client that each program needs, and no other program has. */
const REQUIRED_CLIENTS: { readonly [id: string]: { readonly name: string; readonly className: string } } = {
  coordinator: { name: 'storage', className: 'StorageClient' },
  worker: { name: 'album', className: 'AlbumClient' },
};
const LOCKSTEP_IMPORTS = /<Import\s[^>]*Lockstep\.(props|targets)"[^>]*\/>/g;

/** Writes a stand-alone project that runs a learner's program on real services. */
export const exportCommand: CliCommand = async ({ args, ruleHost, stdout }) => {
  const [id, name, folderName, ...extra] = args.operands;
  if (!id) return refuse('ID', `ID is missing: expected ${IDS}`);
  const program = findProgram(id);
  if (program === undefined) return refuse('ID', `there is no program ${describeValue(id)}: expected ${IDS}`);
  if (!REAL_SERVICES.has(id))
    return refuse('ID', `"${id}" can’t be exported, because it has no adapter for a real service: expected ${IDS}`);
  const expected = `expected a file and a folder, as in "export ${id} ${id}.ts my-${id}"`;
  if (!name) return refuse('FILE', `FILE is missing: ${expected}`);
  if (!folderName) return refuse('FOLDER', `FOLDER is missing: ${expected}`);
  if (extra.length > 0) return refuse('FOLDER', `there are too many paths: ${expected}. Quote a path with spaces.`);
  const extension = extname(name).toLowerCase();
  if (extension !== '.cs' && !typescript.extensions.includes(extension))
    return refuse('FILE', `${describeValue(name)} is neither C# nor TypeScript: ${expected}`);

  const file = { program, name, path: resolve(ruleHost!.folder, name) };
  const { listProjectFiles } = await import('#runs/export/projectFiles.ts');
  try {
    const code = extension === '.cs' ? await readCSharp(file) : await readTypeScript(file);
    const conflict = writeUnlessTaken(resolve(ruleHost!.folder, folderName), listProjectFiles(program, code));
    if (conflict !== undefined)
      return refuse('FOLDER', `${conflict} already exists, so nothing was written. Choose a new or empty folder.`);
  } catch (error) {
    return refuse('FILE', formatMistake(file, describeError(error)));
  }
  await write(
    stdout,
    `Exported ${name} to ${folderName}. To test it on ${REAL_SERVICES.get(id)}, run these in that folder:\n  npm install\n  npm run chaos\nIts README.md says what to install first, and how to use your own services.\n`,
  );
  return accept(0);
};

const createWrongProgramError = (id: string, reason: string) =>
  new ProgramError(`This isn’t a ${id}, because it ${reason}. Pass the file that you grade with "build ${id}".`);

async function readTypeScript({ program: { id }, path }: ProgramFile): Promise<LearnerCode> {
  const { transpile } = await import('#runs/grader/sandbox/transpile.ts');
  const { text } = transpile(readCode(path));
  const isExported = (name: string) => new RegExp(`\\bexports\\.\\s*${name}\\b`).test(text);
  const hasEntry = isExported(id) || (isExported('default') && text.includes(REQUIRED_CLIENTS[id]!.name));
  if (!hasEntry) throw createWrongProgramError(id, `doesn’t export the function ${id}`);
  const mainFile = readFileSync(path);
  if (mainFile.includes(0)) throw new ProgramError('Node can’t run a UTF-16 file. Save it as UTF-8.');
  return { language: 'typescript', mainFile };
}

async function readCSharp({ program: { id }, path }: ProgramFile): Promise<LearnerCode> {
  const code = readCode(path);
  const project = findOwnProject(dirname(path));
  const xml = project && readFileSync(project, 'utf8');
  const sources = project && xml?.includes('<Compile') ? await listCompiledFiles(project) : [];
  const further = sources.filter((source) => relative(path, source) !== '');
  const texts = [code, ...further.map((source) => readCode(source, source))];
  const { className } = REQUIRED_CLIENTS[id]!;
  if (!texts.some((text) => text.includes(className))) throw createWrongProgramError(id, `doesn’t use ${className}`);
  return {
    language: 'csharp',
    mainFile: readFileSync(path),
    furtherFiles: Object.fromEntries(further.map((source) => [relative(dirname(path), source), readFileSync(source)])),
    projectXml: xml?.replace(/<!--.*This file is yours.*-->/, '').replace(LOCKSTEP_IMPORTS, ''),
  };
}

/** Only MSBuild gets globs and exclusions right. This evaluates the project, and writes nothing. */
async function listCompiledFiles(project: string): Promise<readonly string[]> {
  const msbuild = join((await requireSdk()).folder, 'MSBuild.dll');
  const options = ['-noAutoResponse', '-p:LockstepCommand=true', '-getItem:LockstepSource'];
  const { succeeded, output } = await runDotnet([msbuild, project, ...options]);
  const json = /^\{.*^\}/ms.exec(output)?.[0];
  if (!succeeded || json === undefined) throw new ProgramError(`Its project can’t be read: ${output}`);
  const items: readonly { readonly Identity: string }[] = JSON.parse(json).Items.LockstepSource;
  return items.map((item) => resolveItem(project, item.Identity));
}

/** Returns the first path that is in the way, and then writes nothing. */
function writeUnlessTaken(folder: string, files: Files): string | undefined {
  for (const name of Object.keys(files)) {
    const conflict = findConflict(join(folder, name), 'file');
    if (conflict !== undefined) return conflict;
  }
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content, { flag: 'wx' });
  }
  return undefined;
}

function findConflict(path: string, wanted: 'file' | 'folder'): string | undefined {
  const above = dirname(path) === path ? undefined : findConflict(dirname(path), 'folder');
  if (above !== undefined) return above;
  if (wanted === 'folder' && statSync(path, { throwIfNoEntry: false })?.isDirectory()) return undefined;
  // Unlike `stat`, `lstat` also finds a broken symbolic link.
  return lstatSync(path, { throwIfNoEntry: false }) === undefined ? undefined : path;
}
