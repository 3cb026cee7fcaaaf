import { expect, test } from 'vitest';
import { keepGuard } from '#runs/grader/programs/csharpGuard.ts';

test.each([
  ['class Old;\n', 'class New;\n'],
  ['// #if LOCKSTEP\nclass Old;\n', 'class New;\n'],
  ['#if LOCKSTEP // Why.\nclass Old;\n#endif\n', '#if LOCKSTEP // Why.\nclass New;\n#endif\n'],
])('a solution replaces %j as %j', (original, expected) => {
  expect(keepGuard('class New;\n', original)).toBe(expected);
});
