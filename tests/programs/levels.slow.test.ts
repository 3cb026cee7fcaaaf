import { describe, expect, test } from 'vitest';
import { checkChange } from '#engine/simulation/scenarios/scriptValidation.ts';
import { runScenario } from '#runs/analysis/run.ts';
import {
  getLevelScenario,
  getProgramWorld,
  gradeLevel,
  replayProgram,
  runProgram,
} from '#runs/grader/programs/levels.ts';
import { programs } from '#worlds/registry/programs.ts';
import { compile, findFailure } from './support.ts';

test('each level’s solution has its pinned trace, on which shared tapes depend', async () => {
  const hashes: Record<string, string | null> = {};
  for (const program of programs)
    for (const level of program.levels) {
      const { scenario } = await runProgram(
        program,
        level,
        getLevelScenario(program, level, 1),
        compile(program, level.solution),
      );
      hashes[`${program.id}/${level.id}`] = runScenario(scenario, getProgramWorld(program), { hash: true }).hash;
    }
  await expect(`${JSON.stringify(hashes, null, 2)}\n`).toMatchFileSnapshot('./hashes.json');
});

describe.each(programs)('$id', (program) => {
  const { levels, starter } = program;

  describe.each(levels)('$id', (level) => {
    const index = levels.indexOf(level);

    test('breaks the answer to the level before in its first run, and that tape replays', async () => {
      const { failed } = await gradeLevel(program, level, compile(program, levels[index - 1]?.solution ?? starter), 1);
      expect(replayProgram(program, level, failed!.scenario)).toEqual({ ...failed, warnings: [] });
    });

    test('has a solution that passes it and the levels before, without a warning', async () => {
      const breached = new Set<string>();
      expect(await findFailure(program, level.solution, [level], undefined, breached)).toBeUndefined();
      expect(await findFailure(program, level.solution, levels.slice(0, index), 2, breached)).toBeUndefined();
      expect([...breached]).toEqual([]);
      const run = await runProgram(
        program,
        level,
        getLevelScenario(program, level, 1),
        compile(program, level.solution),
      );
      expect(run.warnings).toEqual([]);
    });

    test('has valid scripts, without which the page would refuse a click', () => {
      for (let seed = 1; seed <= level.seedCount; seed++)
        expect(checkChange(getProgramWorld(program), getLevelScenario(program, level, seed))).toMatchObject({
          ok: true,
        });
    });

    for (const [place, code] of level.wrongEdits.entries())
      test(`fails its wrong edit ${place + 1}`, async () => {
        expect(await findFailure(program, code, levels.slice(0, index + 1).toReversed())).toBeDefined();
      });
  });
});
