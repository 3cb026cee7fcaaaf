import { describe, expect, test } from 'vitest';
import { getCSharpGuide } from '../../src/cli/build/csharpGuide.ts';
import { gradeLevel } from '../../src/grader/programs/levels.ts';
import { programs } from '../../src/worlds/registry/programs.ts';
import { SEEDS_PER_LEVEL } from '../../src/worlds/shared/programs/program.ts';
import { createRuleHost, setUpCompiler } from './support.ts';

/** For a solution's own level, and for all levels of the last solution. */
const SEEDS = process.env.TEST_RUNS ? SEEDS_PER_LEVEL : 1;

describe.each(programs)('$id', (program) => {
  const { folder, compile } = setUpCompiler(program);
  const guide = getCSharpGuide(program, createRuleHost(folder));
  const { levels } = program;
  const versions = [
    { name: 'starter', code: guide.starter, passedCount: 0 },
    ...levels.map(({ id }, index) => ({ name: id, code: guide.levels[id]!.solution, passedCount: index + 1 })),
  ];

  test.each(versions)('$name passes exactly its levels, without a warning', async ({ code, passedCount }) => {
    const open = await compile(code);
    const next = levels[passedCount];
    for (const [index, level] of levels.slice(0, passedCount).entries()) {
      const seeds = next === undefined || index === passedCount - 1 ? SEEDS : 1;
      const { failed } = await gradeLevel(program, level, open, seeds);
      expect(failed?.harms.find(Boolean)?.sentence, `${level.id}, seed ${failed?.scenario.seed}`).toBeUndefined();
    }
    if (next !== undefined) expect((await gradeLevel(program, next, open, 1)).failed, next.id).toBeDefined();

    const host = await open();
    expect(host.listWarnings()).toEqual([]);
    host.close();
  });
});
