import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

test('npm run live builds the page only if its sources or the last build have changed', () => {
  const project = mkdtempSync(join(tmpdir(), 'lockstep-build-'));
  onTestFinished(() => rmSync(project, { recursive: true }));
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(project, path)), { recursive: true });
    writeFileSync(join(project, path), text);
  };
  write('package.json', '{}');
  write('src/page/app/main.tsx', 'one');
  write('scripts/bundle.mjs', 'export const bundleAndRun = (_, { build }) => build();');
  write(
    'node_modules/vite/bin/vite.js',
    "const fs = require('fs'); fs.mkdirSync('dist', { recursive: true }); fs.writeFileSync('dist/index.html', 'page'); console.log('vite');",
  );
  for (const path of [
    'scripts/live.mjs',
    'scripts/build.mjs',
    'scripts/npmScript.mjs',
    'scripts/sourceHash.mjs',
    'scripts/packaging/packageArchive.mjs',
  ])
    cpSync(join(import.meta.dirname, '../..', path), join(project, path), { recursive: true });
  const builds = () =>
    spawnSync(process.execPath, ['scripts/live.mjs'], { cwd: project, encoding: 'utf8' }).stdout.includes('vite');

  expect(builds(), 'at the first start').toBe(true);
  expect(builds(), 'at a restart').toBe(false);
  write('src/page/app/main.tsx', 'two');
  expect(builds(), 'after a source has changed').toBe(true);
  rmSync(join(project, 'dist/index.html'));
  expect(builds(), 'after the page was deleted').toBe(true);
});
