import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const read = (path: string) => readFileSync(join(import.meta.dirname, '..', path), 'utf8');

test('asks for the versions of Node that Vite needs, and the README names the same', () => {
  const { engines } = JSON.parse(read('package.json'));
  const { engines: ofVite } = JSON.parse(read('node_modules/vite/package.json'));
  expect(engines.node).toBe(ofVite.node.replace(/(\d+\.\d+)\.0/g, '$1'));
  for (const version of engines.node.match(/\d+\.\d+/g)) expect(read('README.md')).toContain(version);
});

test('names the package in the docs as `npm pack` does', () => {
  const { name, version } = JSON.parse(read('package.json'));
  const pages = ['docs/cli.md', 'docs/workshops.md'].map(read).join('\n');
  const named = pages.match(/\blockstep-[\d.]+\.tgz/g);
  expect(new Set(named)).toEqual(new Set([`${name}-${version}.tgz`]));
});

test('names the same versions of .NET in the docs and on the page', () => {
  const named = (path: string) =>
    read(path)
      .match(/\.NET\s+\d+(?: or \d+)?/)?.[0]
      .replace(/\s+/, ' ');
  expect(named('docs/csharp/README.md')).toBeDefined();
  expect(named('src/app/pages/CSharpPage.tsx')).toBe(named('docs/csharp/README.md'));
});

/** The major versions of December 2026. */
const CURRENT: { readonly [action: string]: number } = {
  checkout: 7,
  'setup-node': 7,
  'configure-pages': 6,
  'upload-pages-artifact': 5,
  'deploy-pages': 5,
};

test('publishes with the current actions of GitHub, or newer ones', () => {
  const used = [...read('.github/workflows/pages.yml').matchAll(/uses: actions\/([\w-]+)@v(\d+)/g)];
  expect(used.map(([, action]) => action).sort()).toEqual(Object.keys(CURRENT).sort());
  for (const [, action, major] of used) expect(Number(major), action).toBeGreaterThanOrEqual(CURRENT[action!]!);
});
