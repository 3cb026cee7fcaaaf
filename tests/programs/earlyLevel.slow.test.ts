import { expect, test } from 'vitest';
import { getLevelScenario, runProgram } from '#runs/grader/programs/levels.ts';
import { withEarlyLevel } from '#worlds/common/programs/earlyLevel.ts';
import { programs } from '#worlds/registry/programs.ts';
import { compile } from './support.ts';

const program = withEarlyLevel(programs.find(({ id }) => id === 'coordinator')!, 'frozen');
const [, longJob, frozen, isolated] = program.levels;

async function findFailingLevel(code: string): Promise<string | undefined> {
  for (const level of program.levels)
    for (let seed = 1; seed <= level.seedCount; seed++) {
      const scenario = getLevelScenario(program, level, seed);
      const { harms } = await runProgram(program, level, scenario, compile(program, code));
      if (harms.some(Boolean)) return level.id;
    }
  return undefined;
}

test('the early solution of Frozen is that of Long job with the token', () => {
  expect(frozen!.solution).toBe(longJob!.solution.replace('write(plan)', 'write(plan, lease.token)'));
});

test.each([
  { name: 'the solution of Long job', code: longJob!.solution, fails: 'frozen' },
  ...frozen!.wrongEdits.map((code) => ({ name: 'a wrong edit of Frozen', code, fails: 'frozen' })),
  { name: 'the solution of Frozen', code: frozen!.solution, fails: 'cut-off' },
  ...isolated!.wrongEdits.map((code) => ({ name: 'a wrong edit of Isolated', code, fails: 'cut-off' })),
  { name: 'the solution of Isolated', code: isolated!.solution, fails: 'bad-day' },
])('with Frozen taken early, $name first fails $fails', async ({ code, fails }) => {
  expect(await findFailingLevel(code)).toBe(fails);
});
