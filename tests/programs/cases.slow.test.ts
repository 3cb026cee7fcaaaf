import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { programs } from '#worlds/registry/programs.ts';
import { IS_FULL_SWEEP } from '../support/fullSweep.ts';
import { findFailure } from './support.ts';

/* Model-written and model-labelled programs: one for each structure of a right answer, and for each bug. */

/** `TEST_RUNS` gives the right programs all their seeds, which takes minutes. */
const RIGHT_SEEDS = IS_FULL_SWEEP ? undefined : 2;

/** Any other right program gets no warning about a rule. */
const SAFE_BREACHES: Record<string, string> = {
  'harmless-grants-old-term.js': 'refuse-lower-term',
  'harmless-ignores-term-in-replies.js': 'adopt-reply-term',
  'right-r02-forget-vote.ts': 'keep-vote',
};

describe.each(programs)('$id', (program) => {
  const folder = join(import.meta.dirname, 'cases', program.id);
  const read = (file: string) => readFileSync(join(folder, file), 'utf8');
  const expected: Record<string, 'right' | { fails: string }> = JSON.parse(read('expected.json'));

  test('labels every case', () => {
    expect(readdirSync(folder).toSorted()).toEqual([...Object.keys(expected), 'expected.json'].toSorted());
  });

  test.each(Object.entries(expected))('%s: %j', async (file, label) => {
    if (label === 'right') {
      const breached = new Set<string>();
      expect(await findFailure(program, read(file), program.levels, RIGHT_SEEDS, breached)).toBeUndefined();
      return expect([...breached].filter((rule) => rule !== SAFE_BREACHES[file])).toEqual([]);
    }
    const levels = program.levels.filter(({ id }) => id === label.fails);
    expect(await findFailure(program, read(file), levels)).toBeDefined();
  });
});
