import { relative, resolve } from 'node:path';
import { normalizePath, type Plugin, runnerImport } from 'vite';

type Sources = typeof import('./preparedSources.ts');

let running: Promise<Sources> | undefined;

/** What the build needs of the sources. They run only once, because most of them import every world. */
export function preparedSources(): Promise<Sources> {
  running ??= runnerImport<Sources>(resolve(import.meta.dirname, 'preparedSources.ts')).then(({ module }) => module);
  return running;
}

/** Runs each `*.prepared.ts` in the build: the page gets what it exports as plain data, without all that it leans on. */
export function prepared(): Plugin {
  return {
    name: 'lockstep:prepared',
    apply: 'build',
    enforce: 'pre',
    // With `--watch`, the sources may have changed since the last build.
    buildStart() {
      running = undefined;
    },
    load: {
      filter: { id: /\.prepared\.ts$/ },
      async handler(id) {
        const { modules } = await preparedSources();
        return Object.entries(modules[normalizePath(relative(import.meta.dirname, id))]!)
          .map(([name, value]) => `export const ${name} = ${JSON.stringify(value)};`)
          .join('\n');
      },
    },
  };
}
