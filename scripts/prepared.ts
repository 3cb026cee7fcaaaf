import { relative, resolve } from 'node:path';
import { normalizePath, type Plugin, runnerImport } from 'vite';

type Sources = typeof import('./preparedSources.ts');

let cached: Promise<Sources> | undefined;

/** Evaluates the sources that the build needs. Cached, because most of them import every world. */
export function loadPreparedSources(): Promise<Sources> {
  cached ??= runnerImport<Sources>(resolve(import.meta.dirname, 'preparedSources.ts')).then(({ module }) => module);
  return cached;
}

/**
 * Evaluates each `*.prepared.ts` at build time and replaces it with its exports as plain data, so that its imports are
 * not bundled.
 */
export function preparedPlugin(): Plugin {
  return {
    name: 'lockstep:prepared',
    apply: 'build',
    enforce: 'pre',
    // With `--watch`, the sources may have changed since the last build.
    buildStart() {
      cached = undefined;
    },
    load: {
      filter: { id: /\.prepared\.ts$/ },
      async handler(id) {
        const { modules } = await loadPreparedSources();
        return Object.entries(modules[normalizePath(relative(import.meta.dirname, id))]!)
          .map(([name, value]) => `export const ${name} = ${JSON.stringify(value)};`)
          .join('\n');
      },
    },
  };
}
