import { test } from 'vitest';
import { createFolderWith } from '../support/tempFolder.ts';
import { expectDotnet } from './support.ts';

test('the recipes compile without a warning', async () => {
  const output = createFolderWith({});
  await expectDotnet(
    ['build', '--disable-build-servers', '-warnaserror', '--artifacts-path', output],
    'csharp/recipes',
  );
});
