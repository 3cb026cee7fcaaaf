import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';
import manifest from './package.json' with { type: 'json' };
import { chunkGroups } from './scripts/chunks.ts';
import { headPlugin } from './scripts/head.ts';
import { offlinePlugin } from './scripts/offline.ts';
import { preparedPlugin } from './scripts/prepared.ts';
import { getRepositoryUrl } from './scripts/repository.ts';

export default defineConfig({
  // Relative, so that the site works from any sub-path of any static host.
  base: './',
  define: { 'import.meta.env.REPOSITORY_URL': JSON.stringify(getRepositoryUrl(manifest, process.env)) },
  plugins: [react(), headPlugin(), preparedPlugin(), offlinePlugin()],
  build: {
    target: 'es2022',
    // A small font inlined as `data:` would be refused by `font-src 'self'`.
    assetsInlineLimit: 0,
    // Every browser that supports our target also supports `modulepreload`.
    modulePreload: { polyfill: false },
    // The playground and the editor are each about this large.
    chunkSizeWarningLimit: 700,
    // The licences of bundled dependencies must be distributed with them.
    license: { fileName: 'licenses.md' },
    rolldownOptions: {
      checks: { pluginTimings: false },
      output: { codeSplitting: { groups: chunkGroups } },
    },
  },
  worker: { format: 'es' },
});
