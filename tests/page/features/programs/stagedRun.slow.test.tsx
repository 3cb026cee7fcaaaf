import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { getCSharpGuide } from '#cli/build/csharpGuide.ts';
import { createBrowserStore } from '#page/features/programs/browserStore.ts';
import { areRulesHidden } from '#page/features/programs/opening.ts';
import { programModules } from '#page/features/programs/programModules.ts';
import { findLevel, getHarm, getShownHarm } from '#page/features/programs/programStore.ts';
import { createServedStore } from '#page/features/programs/servedStore.ts';
import { RUN_PATH, type ServedFile } from '#runs/grader/programs/servedFile.ts';
import { edit } from '#worlds/common/programs/edits.ts';
import { type Level, listEarlierLevels, type Program } from '#worlds/common/programs/program.ts';

const raft = await programModules.get('raft')!.load();
const restart = findLevel(raft, 'restart')!;
const getPreviousSolution = (level: Level) => listEarlierLevels(raft, level).at(-1)!.solution;

beforeEach(() => {
  localStorage.clear();
  vi.stubGlobal('fetch', async () => new Response(readFileSync('node_modules/quickjs-wasi/quickjs.wasm')));
});

/** Opens a level without grading. */
async function open(program: Program, level: Level, code: string) {
  const store = createBrowserStore(program, null, undefined);
  vi.spyOn(store, 'grade').mockImplementation(() => {});
  store.setState({ level });
  store.edit(code);
  onTestFinished(store.start());
  await expect.poll(() => store.getState().session).toBeDefined();
  return store;
}

describe('a level’s question', () => {
  test.each(['split-vote', 'restart', 'old-log', 'figure-8'])('%s hides the cause until the next run', async (id) => {
    const level = findLevel(raft, id)!;
    const store = await open(raft, level, getPreviousSolution(level));
    const { run, isExample } = store.getState();
    expect(isExample).toBe(false);
    expect(run!.question!.answers.filter(({ isRight }) => isRight)).toHaveLength(1);
    expect(getShownHarm(store.getState())).toEqual(run!.question!.symptom);
    store.revealRules(0);
    expect(getShownHarm(store.getState())).toEqual(run!.question!.symptom);
    store.run();
    await expect.poll(() => getShownHarm(store.getState())).toEqual(getHarm(run));
    expect(areRulesHidden(createBrowserStore(raft, id, undefined).getState())).toBe(false);
  });

  test.each([
    { outcome: 'passes', code: restart.solution },
    { outcome: 'fails differently', code: raft.starter },
  ])('is about the previous solution if the code $outcome, until it’s skipped', async ({ code }) => {
    const store = await open(raft, restart, code);
    expect(store.getState()).toMatchObject({ code, isExample: true });
    expect(store.getState().run!.scenario.code).toBe(getPreviousSolution(restart));
    store.revealRules();
    await expect.poll(() => store.getState().run!.scenario.code).toBe(code);
  });

  test('has an example for a served file in C#, whatever its grade, until the next save', async () => {
    const { run } = (await open(raft, raft.levels[0]!, raft.starter)).getState();
    const fetchEngine = fetch;
    vi.stubGlobal('fetch', async (url: string) => (url === RUN_PATH ? Response.json({ run }) : fetchEngine(url)));
    const guide = getCSharpGuide(raft, { csharpUrl: pathToFileURL('csharp/') });
    const file: ServedFile = {
      revision: 1,
      version: 1,
      program: 'raft',
      name: 'Raft.cs',
      language: 'csharp',
      code: guide.starter,
      status: 'grading',
      results: {},
      gradedRuns: 0,
      guide,
    };
    const store = createServedStore(raft, restart.id, file);
    onTestFinished(store.start());
    await expect.poll(() => store.getState().run?.question).toBeDefined();
    store.update({ ...file, results: { restart: 2 } });
    expect(store.getState()).toMatchObject({ isOpening: true, isExample: true });
    store.update({ ...file, version: 2 });
    await expect.poll(() => store.getState().isExample).toBe(false);
  });

  test('makes way for Run, and can be shown again', async () => {
    const store = await open(raft, restart, raft.starter);
    store.run();
    await expect.poll(() => store.getState().run!.scenario.code).toBe(raft.starter);
    expect(areRulesHidden(store.getState())).toBe(true);
    store.showQuestion();
    await expect.poll(() => store.getState().run!.question).toBeDefined();
  });
});

test.each([
  { id: 'worker', target: 'worker-1', isLastLevel: true },
  { id: 'worker', target: 'worker-1' },
  { id: 'balancer', target: 'worker-1' },
  { id: 'coordinator', target: 'coordinator-1' },
  { id: 'client', target: 'server-1' },
  { id: 'raft', target: 'server-1' },
])('Run keeps the user’s faults, and Undo takes them back: %o', async ({ id, target, isLastLevel }) => {
  const program = await programModules.get(id)!.load();
  const level = isLastLevel ? program.levels.at(-1)! : program.freePlay;
  const store = await open(program, level, program.starter);
  const session = store.getState().session!;
  const { script } = session.getState().scenario;
  session.getState().pause();
  session.getState().seek(1_000);
  session.getState().perform({ do: 'crash', target });
  const code = program.levels[0]!.solution;
  store.replaceCode(code);
  await expect.poll(() => store.getState().run!.scenario.code).toBe(code);
  expect(session.getState().marks.filter(({ own }) => own)).toMatchObject([{ command: { do: 'crash', target } }]);
  session.getState().undo();
  await expect.poll(() => store.getState().run!.scenario.script).toEqual(script);
});

test('the balancer’s starter can have a variable just above the function that uses it', async () => {
  const balancer = await programModules.get('balancer')!.load();
  const code = edit(
    balancer.starter,
    ['async function forward', 'let n = 0;\nasync function forward'],
    ['workers[0]', 'workers[n++ % workers.length]'],
    ['await forward', 'forward'],
  );
  const store = await open(balancer, balancer.levels[0]!, code);
  expect(getHarm(store.getState().run)).toBeUndefined();
});
