import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { getLevelScenario, runProgram } from '#runs/grader/programs/levels.ts';
import { programs } from '#worlds/registry/programs.ts';
import { compile } from './support.ts';

/** The other tests give a right program only its first seeds, which every release has had. */
const FIRST_ADDED_SEED = 21;

const releasedFiles = readdirSync('tests/released/programs/1.7.0');
const released = programs.filter(({ id }) => releasedFiles.includes(`${id}.ts`));

describe.each(released.filter(({ levels }) => levels.at(-1)!.seedCount >= FIRST_ADDED_SEED))('$id', (program) => {
  const level = program.levels.at(-1)!;
  const folder = `tests/programs/cases/${program.id}`;
  const cases = readdirSync(folder).filter((name) => name.startsWith('right-'));
  const files = [`tests/released/programs/1.7.0/${program.id}.ts`, ...cases.map((name) => `${folder}/${name}`)];

  test.each(files)('%s passes the added seeds', async (file) => {
    const open = compile(program, readFileSync(file, 'utf8'));
    for (let seed = FIRST_ADDED_SEED; seed <= level.seedCount; seed++) {
      const { harms } = await runProgram(program, level, getLevelScenario(program, level, seed), open);
      expect(harms.filter(Boolean), `seed ${seed}`).toEqual([]);
    }
  });
});
