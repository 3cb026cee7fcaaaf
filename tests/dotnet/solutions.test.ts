import { describe, expect, test } from 'vitest';
import { getCSharpGuide } from '#cli/build/csharpGuide.ts';
import { getLevelScenario, runProgram } from '#runs/grader/programs/levels.ts';
import { withEarlyLevel } from '#worlds/common/programs/earlyLevel.ts';
import type { Level } from '#worlds/common/programs/program.ts';
import { programs } from '#worlds/registry/programs.ts';
import { createRuleHost, setUpCompiler } from './support.ts';

/** For a solution's own level, and for all levels of the last solution. */
const countSeeds = (level: Level) => (process.env.TEST_RUNS ? level.seedCount : 1);

describe.each(programs)('$id', (program) => {
  const { folder, compile } = setUpCompiler(program);
  const guide = getCSharpGuide(program, createRuleHost(folder));
  const { levels } = program;
  const versions = [
    { name: 'starter', code: guide.starter, levels, passedCount: 0 },
    ...levels.map(({ id }, index) => ({ name: id, code: guide.levels[id]!.solution, levels, passedCount: index + 1 })),
    ...levels.flatMap(({ id, early }, index) => {
      if (early === undefined) return [];
      const code = guide.levels[id]!.early!.solution;
      return { name: `${id}-early`, code, levels: withEarlyLevel(program, id).levels, passedCount: index };
    }),
  ];

  test.each(versions)('$name passes its levels and fails the next, with no warning', async (version) => {
    const { code, levels, passedCount } = version;
    const open = await compile(code);
    const run = (level: Level, seed: number) =>
      runProgram(program, level, getLevelScenario(program, level, seed), open);
    const next = levels[passedCount];
    for (const [index, level] of levels.slice(0, passedCount).entries()) {
      const seeds = next === undefined || index === passedCount - 1 ? countSeeds(level) : 1;
      for (let seed = 1; seed <= seeds; seed++) {
        const { harms, warnings } = await run(level, seed);
        expect([...harms.filter(Boolean), ...warnings], `${level.id}, seed ${seed}`).toEqual([]);
      }
    }
    if (next === undefined) return;
    const { harms, warnings } = await run(next, 1);
    expect(harms.some(Boolean), `harm in ${next.id}`).toBe(true);
    expect(warnings).toEqual([]);
  });
});
