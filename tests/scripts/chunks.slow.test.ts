import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { CHUNKS } from '../../scripts/site/chunks.ts';

// The build ignores a path that matches no module, so a renamed file would silently leave its chunk.
test('every path in a named chunk exists', () => {
  const paths = Object.values(CHUNKS).flat();
  const toFile = (path: string) =>
    join(import.meta.dirname, '../..', path.startsWith('node_modules/') ? '' : 'src', path);
  expect(paths.filter((path) => !existsSync(toFile(path)))).toEqual([]);
});
