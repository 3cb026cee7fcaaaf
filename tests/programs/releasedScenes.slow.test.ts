import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { getLevelScenario, runProgram } from '#runs/grader/programs/levels.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import pins from '../released/raft-scenes.json' with { type: 'json' };
import { compile } from './support.ts';

/* Raft's scenarios have no script until the director writes one. So these pin, by seed, what it does to our solution. */

const program = findProgram('raft')!;

test.each(Object.entries(pins))('%s keeps the scene of each released seed', async (id, expected) => {
  const level = program.levels.find((other) => other.id === id)!;
  const open = compile(program, level.solution);
  const hashes: string[] = [];
  for (let seed = 1; seed <= expected.length; seed++) {
    const { script, untilMs } = (await runProgram(program, level, getLevelScenario(program, level, seed), open))
      .scenario;
    hashes.push(createHash('sha256').update(JSON.stringify({ script, untilMs })).digest('hex').slice(0, 8));
  }
  expect(hashes).toEqual(expected);
});
