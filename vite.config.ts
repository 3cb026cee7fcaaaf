import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';
import manifest from './package.json' with { type: 'json' };
import { BUILD_TARGETS } from './scripts/browserSupport.ts';
import { chunkGroups, getChunkFileName } from './scripts/chunks.ts';
import { headPlugin } from './scripts/head.ts';
import { getLiveServerUrl } from './scripts/liveServerUrl.ts';
import { offlinePlugin } from './scripts/offline.ts';
import { preparedPlugin, preparedWorkerPlugin } from './scripts/prepared.ts';
import { getRepositoryUrl } from './scripts/repository.ts';

/** What the page learns from the environment. A bad value ends the build with one sentence, and no stack trace. */
function defineEnvironment(): Record<string, string> {
  try {
    return {
      'import.meta.env.REPOSITORY_URL': JSON.stringify(getRepositoryUrl(manifest, process.env)),
      'import.meta.env.LIVE_URL': JSON.stringify(getLiveServerUrl(process.env)),
    };
  } catch (error) {
    console.error((error as Error).message);
    process.exit(1);
  }
}

export default defineConfig({
  // Relative, so that the site works from any sub-path of any static host.
  base: './',
  define: defineEnvironment(),
  plugins: [react(), headPlugin(), preparedPlugin(), offlinePlugin()],
  build: {
    target: BUILD_TARGETS,
    // A small font inlined as `data:` would be refused by `font-src 'self'`.
    assetsInlineLimit: 0,
    // Safari before 17 ignores `modulepreload`, and only loads a little more slowly.
    modulePreload: { polyfill: false },
    // The playground and the editor are each about this large.
    chunkSizeWarningLimit: 700,
    // The licences of bundled dependencies must be distributed with them.
    license: { fileName: 'licenses.md' },
    rolldownOptions: {
      checks: { pluginTimings: false },
      output: { chunkFileNames: getChunkFileName, codeSplitting: { groups: chunkGroups } },
    },
  },
  worker: {
    format: 'es',
    plugins: () => [preparedWorkerPlugin()],
    rolldownOptions: { checks: { pluginTimings: false } },
  },
});
