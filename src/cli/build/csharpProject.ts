import { randomUUID } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { packageCommand } from '#common/package/packageCommand.ts';
import { ProgramError } from '#engine/simulation/programs/protocol.ts';
import { GUARD, withGuard } from '#runs/grader/programs/csharpGuard.ts';
import { writeFileIfMissing } from '../learnerFile.ts';
import { escapeForMSBuild } from './dotnet.ts';
import type { ProgramFile } from './language.ts';

/** The default globs of a .NET project skip folders whose names start with a dot. */
const OWN_FOLDER = '.lockstep';
const PROJECT_NAME = 'Lockstep.csproj';
/** Marks the files that may be replaced. Later versions must recognise it, so it can't be reworded. */
const MARKER = 'Written by lockstep build, which replaces this file.';
/** `dotnet build` refuses a folder that has two of these. */
const PROJECT_OR_SOLUTION = /\.(\w*proj|sln[xf]?)$/i;
const OWN_IMPORT = /<Import\s+Project="(\.lockstep[/\\])?Lockstep\.props"/;

/** `name` is for messages, and `path` is absolute. */
export type Project = {
  readonly name: string;
  readonly path: string;
  readonly file: ProgramFile;
  readonly hostPaths: readonly string[];
  readonly notices: readonly string[];
};

/** Creates what is missing beside the learner's file, and updates our own files. `csharp/README.md` has the layout. */
export function prepareProject(file: ProgramFile, starter: string, csharpUrl: URL): Project {
  const folder = dirname(file.path);
  const ownFolder = join(folder, OWN_FOLDER);
  const wasUpdated = writeOwnFiles(file, csharpUrl);
  const notices = [...createStarter(file, starter)];
  const existing = findOwnProject(folder);
  const project = existing === undefined ? createProject(file, csharpUrl) : { path: existing, notices: [] };
  if (existing !== undefined && wasUpdated)
    notices.push(`Updated Lockstep’s own files in ${formatPath(file, ownFolder)}.`);
  return {
    name: formatPath(file, project.path),
    path: project.path,
    file,
    hostPaths: listHostFiles(csharpUrl).map((name) => join(ownFolder, 'host', name)),
    notices: [...notices, ...project.notices],
  };
}

/** Tells `dotnet test` where Lockstep is. The path is this computer's, so it goes into a folder that Git ignores. */
export function saveCommandLocation(file: ProgramFile, commandUrl: URL): void {
  replaceFile(join(dirname(file.path), OWN_FOLDER, 'obj', 'command.txt'), fileURLToPath(commandUrl));
}

export const findOwnProject = (folder: string): string | undefined =>
  [folder, join(folder, OWN_FOLDER)].flatMap(listProjects).find(isOwnProject);

function createStarter(file: ProgramFile, starter: string): readonly string[] {
  const created = `Created ${file.name} with the starter code.`;
  const surrounding = findSurroundingProject(realpathSync(dirname(file.path)));
  if (surrounding === undefined) return writeFileIfMissing(file.path, starter) ? [created] : [];
  const name = basename(surrounding);
  if (writeFileIfMissing(file.path, withGuard(starter, `${GUARD} // Hides this file from ${name}.`))) return [created];
  if (readFileSync(file.path, 'utf8').includes(GUARD)) return [];
  return [
    `${name} may compile ${file.name} too. If that file is only for Lockstep, put its code between the lines "${GUARD}" and "#endif".`,
  ];
}

function createProject(file: ProgramFile, csharpUrl: URL): Pick<Project, 'path' | 'notices'> {
  const folder = dirname(file.path);
  const template = readFileSync(new URL(`project/${PROJECT_NAME}`, csharpUrl), 'utf8');
  const isTaken = listFiles(folder).some((path) => PROJECT_OR_SOLUTION.test(path) && !isOwnProject(path));
  const path = join(folder, isTaken ? OWN_FOLDER : '', PROJECT_NAME);
  const name = formatPath(file, path);
  writeFileIfMissing(path, isTaken ? template.replaceAll(`${OWN_FOLDER}/`, '') : template);
  if (!isOwnProject(path)) throw createConflictError(name);
  const notice = isTaken
    ? `Created ${name}, which is separate from this folder’s own project. Open it in your editor and add any packages to it.`
    : `Created ${name}. Open this project in your editor and add any packages to it.`;
  return { path, notices: [notice] };
}

/** Returns whether the host or its build files have changed. */
function writeOwnFiles(file: ProgramFile, csharpUrl: URL): boolean {
  const ownFolder = join(dirname(file.path), OWN_FOLDER);
  const read = (name: string) => readFileSync(new URL(name, csharpUrl), 'utf8');
  const texts = new Map<string, string>();
  for (const name of listHostFiles(csharpUrl))
    texts.set(join(ownFolder, 'host', name), `// ${MARKER}\n${read(`host/${name}`)}`);
  for (const name of ['Lockstep.props', 'Lockstep.targets', 'Test.targets'])
    texts.set(
      join(ownFolder, name),
      `<!-- ${MARKER} -->\n${read(`project/${name}`).replace('LOCKSTEP_COMMAND', packageCommand)}`,
    );
  const editorItemPath = join(ownFolder, 'programs', `${file.program.id}.props`);
  texts.set(editorItemPath, formatEditorItem(file));

  const outdated = [...texts].filter(([path, text]) => findText(path) !== text);
  for (const [path] of outdated)
    if (existsSync(path) && !isMarked(path)) throw createConflictError(formatPath(file, path));
  const obsolete = listFiles(join(ownFolder, 'host')).filter(
    (path) => path.endsWith('.cs') && !texts.has(path) && isMarked(path),
  );
  for (const [path, text] of outdated) replaceFile(path, text);
  for (const path of obsolete) rmSync(path, { force: true });
  writeFileIfMissing(join(ownFolder, '.gitignore'), 'bin/\nobj/\n');
  return obsolete.length > 0 || outdated.some(([path]) => path !== editorItemPath);
}

function formatEditorItem(file: ProgramFile): string {
  const path = `$(LockstepFolder)../${escapeForMSBuild(basename(file.path))}`;
  return `<!-- ${MARKER} -->
<Project>
  <ItemGroup>
    <Compile Include="${path}" Exclude="@(Compile)" Condition="Exists('${path}')" />
  </ItemGroup>
</Project>
`;
}

function findSurroundingProject(folder: string): string | undefined {
  const project = listProjects(folder).find((path) => !isOwnProject(path));
  return project ?? (dirname(folder) === folder ? undefined : findSurroundingProject(dirname(folder)));
}

const createConflictError = (name: string) =>
  new ProgramError(
    `Lockstep needs to create ${name}, but another file already has that name. Move or delete that file.`,
  );

/** In the form in which the user typed their file's path. */
export const formatPath = (file: ProgramFile, path: string) =>
  join(dirname(file.name), relative(dirname(file.path), path));

const listHostFiles = (csharpUrl: URL) =>
  readdirSync(new URL('host/', csharpUrl)).filter((name) => name.endsWith('.cs'));
const listProjects = (folder: string) => listFiles(folder).filter((path) => /\.csproj$/i.test(path));
const isOwnProject = (path: string) => OWN_IMPORT.test(findText(path) ?? '');
const isMarked = (path: string) => findText(path)?.includes(MARKER) === true;

/** Empty if the folder is missing or unreadable, as one above the learner's may be. */
function listFiles(folder: string): readonly string[] {
  try {
    const entries = readdirSync(folder, { withFileTypes: true });
    return entries.filter((entry) => !entry.isDirectory()).map(({ name }) => join(folder, name));
  } catch {
    return [];
  }
}

function findText(path: string): string | undefined {
  try {
    // Git may have changed the line endings.
    return readFileSync(path, 'utf8').replaceAll('\r\n', '\n');
  } catch {
    return undefined;
  }
}

/** Atomic, because another command may be compiling in this folder. */
function replaceFile(path: string, text: string): void {
  const temporaryPath = `${path}.${randomUUID()}.tmp`;
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(temporaryPath, text);
  renameSync(temporaryPath, path);
}
