import { cpSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { findProgram } from '#worlds/registry/programs.ts';
import { findMissingNames } from '../support/releasedNames.ts';
import {
  listCallFields,
  listHarms,
  readSource,
  releasedPrograms,
  runReleasedLevels,
} from '../support/releasedPrograms.ts';
import { setUpCompiler } from './support.ts';

/* The programs name their arguments, and pass the last one by position, so the compiler checks both names and order. */

describe.each(releasedPrograms)('$id of $version', (released) => {
  const { folder, compile } = setUpCompiler(findProgram(released.id)!);

  test('compiles in its released project, makes every call, and passes its levels', async () => {
    // The project file is the learner's, so no upgrade replaces it. It may list further files.
    cpSync(`tests/released/programs/${released.folder}`, folder, { recursive: true });
    const runs = await runReleasedLevels(released, await compile(readSource(released, 'cs')));
    expect(listHarms(runs)).toEqual([]);
    expect(findMissingNames(Object.keys(listCallFields(runs)), Object.keys(released.calls))).toEqual([]);
  });
});
