import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { getLevelScenario, runProgram } from '#runs/grader/programs/levels.ts';
import { starterSteps } from '../support/starterSteps.ts';
import { setUpCompiler } from './support.ts';

/* To record the starters again: npx vitest run --project dotnet starterRecordings --update */

const SEED = 1;

describe.each(starterSteps)('$id', ({ program, level }) => {
  const { compile } = setUpCompiler(program);

  test('the stored recording is what starter.cs does today', async () => {
    const code = readFileSync(`csharp/programs/${program.id}/starter.cs`, 'utf8');
    const { scenario } = await runProgram(program, level, getLevelScenario(program, level, SEED), await compile(code));
    // One step a line keeps the diffs readable.
    const steps = scenario.rule!.decisions.map((step) => JSON.stringify(step)).join(',\n');
    const file = `{"seed":${SEED},\n"code":${JSON.stringify(code)},\n"steps":[\n${steps}\n]}\n`;
    await expect(file).toMatchFileSnapshot(`../../csharp/recordings/${program.id}.json`);
  });
});
