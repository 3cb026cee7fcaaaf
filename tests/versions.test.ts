import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const read = (path: string) => readFileSync(join(import.meta.dirname, '..', path), 'utf8');

test('the docs use the tarball name that `npm pack` produces', () => {
  const { name, version } = JSON.parse(read('package.json'));
  const named = read('docs/installing.md').match(/\blockstep-[\d.]+\.tgz/g);
  expect(new Set(named)).toEqual(new Set([`${name}-${version}.tgz`]));
});
