import { readFileSync } from 'node:fs';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { addRun, createGrade } from '#cli/build/grade.ts';
import { toRecordingLinks } from '#cli/build/workshopSummary.ts';
import type { ShownProgram } from '#page/features/presenter/shownProgram.ts';
import { programModules } from '#page/features/programs/programModules.ts';
import { getHarm } from '#page/features/programs/programStore.ts';
import { createSubmittedStore } from '#page/features/programs/submittedStore.ts';
import { isCodeAllowed } from '#page/state/allowedCodeStore.ts';
import { getLevelScenario, type ProgramRun, runProgram } from '#runs/grader/programs/levels.ts';
import { compile } from '../../../programs/support.ts';

const worker = await programModules.get('worker')!.load();
const level = worker.levels[0]!;
const code = `// submitted\n${readFileSync('csharp/programs/worker/starter.cs', 'utf8')}`;
// A tape is the same in both languages, so this test doesn't need .NET.
const run = await runProgram(
  worker,
  level,
  { ...getLevelScenario(worker, level, 1), code },
  compile(worker, worker.starter),
);
const findLink = (shownRun: ProgramRun) =>
  toRecordingLinks(worker, addRun(createGrade(worker), level, shownRun))[level.id];
const link = findLink(run)!;

beforeEach(() => {
  vi.stubGlobal('fetch', async () => new Response(readFileSync('node_modules/quickjs-wasi/quickjs.wasm')));
});

function project(fields: Partial<ShownProgram>) {
  const store = createSubmittedStore(worker, level, {
    programId: 'worker',
    author: 'Ada',
    code,
    passed: [],
    ...fields,
  });
  onTestFinished(store.start());
  return store;
}

test('the projector plays the recording of C#, without running the code', async () => {
  const store = project({ link });
  await expect.poll(() => getHarm(store.getState().run)?.atMicros).toBe(getHarm(run)!.atMicros);
  expect(store.getState().session!.getState().playing).toBe(true);
  expect(isCodeAllowed(code)).toBe(false);
});

test.each([
  { fault: 'is cut off', fields: { link: link.slice(0, -20) } },
  { fault: 'is too long', fields: { link: link.padEnd(25_000, 'x') } },
  { fault: 'has no tape', fields: { link: link.split('&tape=')[0] } },
  { fault: 'has other code', fields: { link, code: `${code}// other` } },
])('refuses a link that $fault, but shows the levels', ({ fields }) => {
  const state = project({ ...fields, passed: [level.id] }).getState();
  expect(state).toMatchObject({ linkProblem: expect.any(String), passedLevels: [level.id] });
});

test('ticks no level that only earlier code has passed', () => {
  const passed = worker.levels.map(({ id }) => id);
  expect(project({ passed, failure: { level: passed[1], sentence: '' } }).getState().passedLevels).toEqual([level.id]);
  expect(project({ passed, failure: { sentence: '; expected' } }).getState().passedLevels).toEqual([]);
});

test('a run that is too long for a link is not sent', () => {
  const rule = run.scenario.rule!;
  const decisions = Array(100).fill(rule.decisions).flat();
  expect(findLink({ ...run, scenario: { ...run.scenario, rule: { ...rule, decisions } } })).toBeUndefined();
});
