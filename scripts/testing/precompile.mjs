// Vitest transforms each module on demand, and reads each import through a getter. So `npm test` first compiles the
// layers without a DOM to plain modules, which Node loads itself. `test:watch` and tests that mock use the sources.
import { existsSync, readdirSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { rolldown } from 'rolldown';
import { viteImportGlobPlugin } from 'rolldown/experimental';
import { rawText } from '../bundle.mjs';

const ROOT = join(import.meta.dirname, '../..');
const LAYERS = ['common', 'engine', 'worlds', 'runs', 'tools'];
/** Their tests use the sources. No compiled folder may import them, because a module that is no entry loses its unused exports. */
const EXCLUDED = /^(common.package.package(Command|File)|engine.recipes|runs.(export|grader|live-protocol))\b/;

/** @param {string} folder It must be inside `node_modules`, or Vitest transforms its files again. */
export async function precompile(folder) {
  const input = readdirSync(join(ROOT, 'src'), { recursive: true, encoding: 'utf8' })
    .filter((path) => LAYERS.includes(path.split(sep)[0] ?? '') && /(?<!\.d|browserWorker)\.ts$/.test(path))
    .filter((path) => !EXCLUDED.test(path))
    .map((path) => join(ROOT, 'src', path));
  const bundle = await rolldown({
    cwd: ROOT,
    input,
    platform: 'node',
    treeshake: false,
    logLevel: 'warn',
    // Node can't load the ES modules of jsonc-parser.
    external: /^(?!jsonc-parser|[A-Z]:)[^./#]/,
    plugins: [viteImportGlobPlugin({ root: ROOT }), rawText],
  });
  await bundle.write({
    dir: folder,
    preserveModules: true,
    preserveModulesRoot: ROOT,
    entryFileNames: '[name].mjs',
    minifyInternalExports: false,
    sourcemap: true,
  });
  await bundle.close();
}

/**
 * Resolves an import to its compiled module, if there is one.
 * @param {string | undefined} folder
 * @returns {import('vite').Plugin}
 */
export const precompiledPlugin = (folder) => ({
  name: 'lockstep:precompiled',
  enforce: 'pre',
  resolveId(id, importer) {
    if (folder === undefined || importer === undefined || !/^[.#].*\.ts$/.test(id)) return;
    const source = id.startsWith('#') ? join(ROOT, 'src', id.slice(1)) : resolve(dirname(importer), id);
    const compiled = join(folder, relative(ROOT, source)).replace(/\.ts$/, '.mjs');
    return existsSync(compiled) ? compiled : undefined;
  },
});
