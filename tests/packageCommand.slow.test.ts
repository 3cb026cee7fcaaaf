import { exec, execSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { listen } from '#cli/live/http.ts';
import { formatPackageCommand, packageCommand } from '#common/package/packageCommand.ts';
import { packageFile } from '#common/package/packageFile.prepared.ts';
import { name, version } from '../package.json';

/* The command that we print, with a stand-in for the package. `browser/journeys/package.test.ts` runs the real one. */

const root = realpathSync(mkdtempSync(join(tmpdir(), 'lockstep npx ')));
const env = {
  ...process.env,
  npm_config_cache: join(root, 'cache'),
  npm_config_offline: 'true',
  npm_config_yes: 'true',
};

function writeFiles(folder: string, files: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}

const PRINT_FILE = `#!/usr/bin/env node
const [file, ...options] = process.argv.slice(2);
console.log(JSON.stringify({ text: require('node:fs').readFileSync(file, 'utf8'), options }));`;

beforeAll(() => {
  const manifest = JSON.stringify({ name, version, bin: { [name]: 'print.js' } });
  writeFiles(join(root, 'source'), { 'package.json': manifest, 'print.js': PRINT_FILE });
  execSync('npm pack --silent', { cwd: join(root, 'source'), env });
});
afterAll(() => rmSync(root, { recursive: true }));

const WORKSPACE = { 'package.json': '{"workspaces":["apps/*"]}', 'apps/shop/package.json': '{"name":"shop"}' };

test.each<{ place: string; files: Record<string, string>; folder: string }>([
  { place: 'in a plain folder', files: {}, folder: '.' },
  { place: 'beside a package.json', files: { 'package.json': '{}' }, folder: '.' },
  { place: 'below a package.json', files: { 'package.json': '{}' }, folder: 'Downloads' },
  { place: 'below a node_modules', files: { 'node_modules/.keep': '' }, folder: 'Downloads/new' },
  { place: 'in a workspace', files: WORKSPACE, folder: 'apps/shop' },
  { place: 'below a workspace', files: WORKSPACE, folder: 'apps/shop/tools' },
])('runs the package $place, with a relative file argument', async ({ place, files, folder }) => {
  const cwd = join(root, place, folder);
  writeFiles(join(root, place), files);
  writeFiles(cwd, { 'logs/day.csv': place });
  cpSync(join(root, 'source', packageFile), join(cwd, packageFile));
  const { stdout } = await promisify(exec)(formatPackageCommand('logs/day.csv --help'), { cwd, env });
  expect(JSON.parse(stdout)).toEqual({ text: place, options: ['--help'] });
});

test('runs the package while the registry stalls', async () => {
  // It never answers. An audit ends the test, because npm would wait minutes for it.
  const registry = createServer();
  const audited = new Promise((resolve) =>
    registry.on('request', ({ url }) => url?.includes('/security/') && resolve(url)),
  );
  await listen(registry, 0, '127.0.0.1');
  onTestFinished(() => registry.close().closeAllConnections());
  const online = {
    ...env,
    npm_config_cache: join(root, 'empty cache'),
    npm_config_offline: 'false',
    npm_config_audit: 'true',
    npm_config_registry: `http://127.0.0.1:${(registry.address() as AddressInfo).port}/`,
  };
  const cwd = join(root, 'venue');
  writeFiles(cwd, { 'day.csv': 'started' });
  cpSync(join(root, 'source', packageFile), join(cwd, packageFile));
  const run = promisify(exec)(formatPackageCommand('day.csv'), { cwd, env: online });
  expect(await Promise.race([run, audited])).toMatchObject({ stdout: expect.stringContaining('started') });
});

test('the docs and the C# files run the package with that command', () => {
  const nested = ['docs', 'csharp'].flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((path) => join(folder, path)),
  );
  const paths = ['README.md', ...nested].filter((path) => /\.(md|cs)$/.test(path));
  const commands = paths.flatMap((path) => readFileSync(path, 'utf8').match(/\bnpx(?:\.cmd)? [^`\n]*?\.tgz/g) ?? []);
  const variants = new Set(commands.map((command) => command.replace('npx.cmd', 'npx')));
  expect(variants).toEqual(new Set([packageCommand]));
  expect(readFileSync('docs/installing.md', 'utf8')).toContain(packageCommand);
});
