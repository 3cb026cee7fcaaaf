import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createDeclarations, DECLARATIONS_HEADER } from '#runs/grader/programs/declarations.ts';
import { writeFileIfMissing } from '../learnerFile.ts';
import type { Language, ProgramFile } from './language.ts';

/** TypeScript would ignore a `worker.d.ts` beside `worker.ts`. */
const getModuleName = ({ program }: ProgramFile): string => `lockstep-${program.id}`;

/** Adds the parameters' types, which the page's starter leaves out. */
function createStarter(file: ProgramFile): string {
  const { starter } = file.program;
  const specifier = `'./${getModuleName(file)}.js'`;
  if (/js$/i.test(file.path)) return `/** @param {import(${specifier}).Clients} clients */\n${starter}`;
  const typed = starter.replace('}) {', '}: Clients) {').replace('(request) {', '(request: Request) {');
  const names = typed.includes(': Request') ? 'Clients, Request' : 'Clients';
  return `import type { ${names} } from ${specifier};\n\n${typed}`;
}

/** Returns a notice, unless the file is up to date. */
function writeDeclarations(file: ProgramFile): string | undefined {
  const name = `${getModuleName(file)}.d.ts`;
  const path = join(dirname(file.path), name);
  const text = createDeclarations(file.program);
  try {
    if (writeFileIfMissing(path, text)) return `Created ${name} with the types for your editor.`;
    const existing = readFileSync(path, 'utf8').replaceAll('\r\n', '\n');
    if (existing === text) return undefined;
    if (!existing.startsWith(DECLARATIONS_HEADER))
      return `${name} is your own file, so it wasn’t replaced. Rename it to get Lockstep’s types.`;
    writeFileSync(path, text);
    return `Updated ${name}.`;
  } catch (error) {
    // Only the editor needs it, so a file in a read-only folder is still graded.
    return `${name} can't be written (${(error as NodeJS.ErrnoException).code}).`;
  }
}

/** Runs in the same sandbox as on the page. */
export const typescript: Language = {
  id: 'typescript',
  extensions: ['.ts', '.mts', '.js', '.mjs'],
  getGuide: () => undefined,
  async prepare(file, host) {
    mkdirSync(dirname(file.path), { recursive: true });
    const isNew = writeFileIfMissing(file.path, createStarter(file));
    const notices = [isNew ? `Created ${file.name} with the starter code.` : undefined, writeDeclarations(file)];
    const { loadEngine } = await import('#runs/grader/sandbox/sandbox.ts');
    const { compileProgram } = await import('#runs/grader/programs/runtime.ts');
    const engine = await loadEngine(readFileSync(host.engineUrl));
    return {
      notices: notices.filter((notice) => notice !== undefined),
      dependencies: [],
      compile: async (code) => ({ open: compileProgram(engine, file.program, code), close: async () => {} }),
      close: async () => {},
    };
  },
};
