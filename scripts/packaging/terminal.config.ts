import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { defineConfig, type Plugin } from 'vite';
import { createLicensePlugins } from '../site/licenses.ts';

const CSHARP = new URL('../../csharp/', import.meta.url);

/** Emits the assets that learners' rules need: the QuickJS engine and the C# sources. */
const ruleAssets: Plugin = {
  name: 'lockstep:rules',
  generateBundle() {
    const file = createRequire(import.meta.url).resolve('quickjs-wasi/quickjs.wasm');
    this.emitFile({ type: 'asset', fileName: 'quickjs.wasm', originalFileName: file, source: readFileSync(file) });
    for (const program of readdirSync(CSHARP, { recursive: true, encoding: 'utf8' })) {
      // The recipes' regions are in the bundle.
      if (program.startsWith('recipes') || !/\.(cs|csproj|props|targets)$/.test(program)) continue;
      const source = readFileSync(new URL(program, CSHARP));
      this.emitFile({ type: 'asset', fileName: `csharp/${program.replaceAll('\\', '/')}`, source });
    }
  },
};

/** Bundles the CLI for the package, with all dependencies except Node. */
export default defineConfig({
  publicDir: false,
  plugins: [ruleAssets, createLicensePlugins().main],
  ssr: { noExternal: true },
  build: {
    ssr: true,
    outDir: 'terminal',
    rolldownOptions: {
      input: {
        lockstep: 'scripts/packaging/lockstep.mjs',
        nodeWorker: 'src/cli/nodeWorker.ts',
        gradingThread: 'src/cli/build/gradingThread.ts',
        programThread: 'scripts/packaging/programThread.mjs',
      },
      output: { entryFileNames: '[name].mjs', chunkFileNames: '[name].mjs' },
    },
  },
});
