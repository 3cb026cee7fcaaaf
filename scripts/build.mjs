import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';

const ROOT = resolve(fileURLToPath(import.meta.url), '../..');
/** The folder of the built page. */
export const PAGE = join(ROOT, 'dist');

/**
 * Runs `vite build` in a child process, and exits if it fails.
 * @param {string[]} args
 */
export function build(...args) {
  const vite = join(ROOT, 'node_modules/vite/bin/vite.js');
  const { status } = spawnSync(process.execPath, [vite, 'build', '--logLevel', 'error', ...args], {
    cwd: ROOT,
    stdio: 'inherit',
  });
  if (status !== 0) process.exit(status ?? 1);
}

/** Builds the page and gzips its assets, because a roomful of phones loads it over one Wi-Fi network. */
export function buildPage() {
  build();
  for (const name of readdirSync(PAGE, { recursive: true, encoding: 'utf8' }))
    if (/\.(js|css|json|svg|wasm)$/.test(name))
      writeFileSync(join(PAGE, `${name}.gz`), gzipSync(readFileSync(join(PAGE, name))));
}
