import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { getLevelScenario, gradeLevel, replayProgram, runProgram } from '../../src/grader/programs/levels.ts';
import { compileProgram } from '../../src/grader/programs/runtime.ts';
import { loadEngine } from '../../src/grader/sandbox/sandbox.ts';
import type { ScenarioEntry } from '../../src/simulation/scenarios/types.ts';
import { findProgram, programs } from '../../src/worlds/registry/programs.ts';

const engine = await loadEngine(readFileSync('node_modules/quickjs-wasi/quickjs.wasm'));
const worker = findProgram('worker')!;

function run(code: string, script: readonly ScenarioEntry[] = [], untilMs = 8_000) {
  const level = worker.levels[0]!;
  const scenario = { ...getLevelScenario(worker, level, 1), script, untilMs };
  return runProgram(worker, level, scenario, compileProgram(engine, worker, code));
}

/** What worker 2 logs, and what happens to it. */
async function watch(body: string, script: readonly ScenarioEntry[] = []): Promise<string[]> {
  const { calls } = await run(
    `let count = 0;\nexport async function worker() {\n${body}\nawait sleep(1e6);\n}`,
    script,
  );
  return calls
    .filter(({ process, text }) => process === 'worker-2' && !text.startsWith('sleep'))
    .map(({ atMicros, text, kind }) => `${atMicros / 1_000} ${text || kind}`);
}

describe('the runtime', () => {
  test('a crash loses the variables, and runs no finally', async () => {
    const body = 'console.log(++count); try { await sleep(9000) } finally { console.log("finally") }';
    expect(await watch(body, [{ atMs: 500, do: 'crash', target: 'worker-2' }])).toEqual([
      '0 log("1")',
      '500 killed',
      '5500 log("1")',
    ]);
  });

  test('a freeze keeps the variables, and time goes on', async () => {
    const script = [{ atMs: 50, do: 'pause', target: 'worker-2', forMs: 950 }];
    expect(await watch('count++; await sleep(100); console.log(count, Date.now());', script)).toEqual([
      '50 frozen',
      '1000 log("1 1000")',
    ]);
  });

  test.each([
    ['await Promise.all([sleep(100), sleep(300)]); console.log();', '300 log("")'],
    ['await Promise.race([sleep(100), sleep(300)]); console.log();', '100 log("")'],
    ['await new Promise((resolve) => setTimeout(resolve, 70)); console.log();', '70 log("")'],
    ['sleep(20).then(() => { throw new Error("nobody awaits this") });', '20 Error: nobody awaits this'],
    ['class Own extends Error { name = "Own" }; throw new Own("no");', '0 Own: no'],
  ])('%s', async (body, first) => expect((await watch(body))[0]).toBe(first));

  test.each([
    ['while (true) try { while (true); } catch {}', 'never lets time pass'],
    ['while (true) try { await null; } catch {}', 'never lets time pass'],
    ['while (true) try { throw new Error(); } catch {}', 'never lets time pass'],
    ['while (true) await sleep(0);', 'calls in one run'],
    ['try { typo; } catch {}', 'typo is not defined'],
    ['while (true) try { await typo(); } catch {}', 'typo is not defined'],
  ])('%s is a mistake', (body, sentence) => expect(watch(body)).rejects.toThrow(sentence));

  test('a click changes nothing before it', async () => {
    const { solution } = worker.levels.at(-1)!;
    const before = (await run(solution)).scenario.rule!.decisions;
    const after = (await run(solution, [{ atMs: 8_001, do: 'crash', target: 'worker-1' }], 30_000)).scenario.rule!
      .decisions;
    expect(after.slice(0, before.length)).toEqual(before);
  });
});

describe.each(programs)('$id', (program) => {
  test.each(program.levels.map((level, index) => ({ ...level, index })))(
    '$id needs a change, and its tape replays',
    async ({ index, ...level }) => {
      const grade = (code: string) => gradeLevel(program, level, compileProgram(engine, program, code));
      const { failed } = await grade(program.levels[index - 1]?.solution ?? program.starter);
      expect(replayProgram(program, level, failed!.scenario)).toEqual(failed);
      expect((await grade(level.solution)).failed?.harms).toBeUndefined();
    },
  );
});
