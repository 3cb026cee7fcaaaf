import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Worker } from 'node:worker_threads';
import { rolldown } from 'rolldown';
import { viteImportGlobPlugin } from 'rolldown/experimental';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { createBuildServer } from '#cli/build/buildServer.ts';
import { createFileGrader } from '#cli/build/fileGrader.ts';
import { type FileSearchResult, searchFile } from '#cli/build/fileSearch.ts';
import { startGradingThread } from '#cli/build/gradingPool.ts';
import { toSearchJson } from '#cli/build/searchReport.ts';
import type { SearchThreads } from '#cli/build/searchThreads.ts';
import { typescript } from '#cli/build/typescript.ts';
import type { RuleHost } from '#cli/context.ts';
import { listen } from '#cli/live/http.ts';
import { PLAN_PATH, RUN_PATH } from '#runs/grader/programs/servedFile.ts';
import { PLAN_LEVEL_ID } from '#worlds/common/programs/program.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { rawText } from '../../scripts/bundle.mjs';

const folder = mkdtempSync(join(tmpdir(), 'lockstep search '));
const engineUrl = new URL('../../node_modules/quickjs-wasi/quickjs.wasm', import.meta.url);
const raft = findProgram('raft')!;
const program = { ...raft, levels: [{ ...raft.levels[0]!, seedCount: 1 }] };
const file = { program, name: 'raft.ts', path: join(folder, 'raft.ts') };
writeFileSync(file.path, program.levels[0]!.solution);
const grader = createFileGrader(file, await typescript.prepare(file, { engineUrl } as RuleHost));

const startThread = () => startGradingThread(pathToFileURL(join(folder, 'gradingThread.mjs')), engineUrl);
const search = (threads?: SearchThreads, signal = new AbortController().signal) =>
  searchFile(program, grader, { seed: 3, maxRuns: 100 }, { threads, signal });
const toJson = (result: FileSearchResult | undefined) => toSearchJson(program, result!, undefined);

let expected: FileSearchResult | undefined;

beforeAll(async () => {
  const plugins = [viteImportGlobPlugin({ root: process.cwd() }), rawText];
  const bundle = await rolldown({ input: 'src/cli/build/gradingThread.ts', platform: 'node', plugins });
  await bundle.write({ dir: folder, entryFileNames: '[name].mjs', chunkFileNames: '[name].mjs' });
  await bundle.close();
  await grader.grade();
  expected = await search();
  expect(expected?.bug?.run).toBeDefined();
});

afterAll(async () => {
  await grader.close();
  rmSync(folder, { recursive: true });
});

it.each([1, 2, 3])('finds the same bug on %i threads as on the main thread', async (count) => {
  const onMainThread = vi.spyOn(grader, 'tryPlan');
  onTestFinished(() => onMainThread.mockRestore());
  expect(toJson(await search({ count, start: startThread }))).toEqual(toJson(expected));
  expect(onMainThread).not.toHaveBeenCalled();
});

it('finds the same bug if its threads die', async () => {
  const starts = [
    () => startGradingThread(pathToFileURL(join(folder, 'missing.mjs')), engineUrl),
    () => {
      const worker = startThread();
      return worker.once('message', () => void worker.terminate());
    },
  ];
  expect(toJson(await search({ count: 2, start: () => starts.pop()!() }))).toEqual(toJson(expected));
});

it('has no result once it is aborted, and stops its threads', async () => {
  const controller = new AbortController();
  const workers: Worker[] = [startThread(), startThread()];
  const unused = [...workers];
  const result = search({ count: 2, start: () => unused.pop()! }, controller.signal);
  controller.abort();
  expect(await result).toBeUndefined();
  await expect.poll(() => workers.map(({ threadId }) => threadId)).toEqual([-1, -1]);
});

it('lets the page of --watch try a plan and record its run', async () => {
  writeFileSync(join(folder, 'index.html'), '<html lang="en">');
  const server = createBuildServer(file, grader, { pageFolder: folder, site: '', language: 'typescript' });
  await listen(server, 0, '127.0.0.1');
  onTestFinished(() => server.close().closeAllConnections());
  const post = (path: string, fields: object) =>
    fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`, {
      method: 'POST',
      headers: { 'X-Lockstep': 'k'.repeat(16) },
      body: JSON.stringify({ version: grader.getState().version, ...fields }),
    });
  const { plan, sentence, steps } = expected!.bug!;
  const request = { level: PLAN_LEVEL_ID, seed: plan.seed, plan };
  expect(await (await post(PLAN_PATH, { plan })).json()).toMatchObject({ outcome: { failure: { sentence } } });
  expect((await (await post(RUN_PATH, request)).json()).run.steps).toEqual(steps);

  const badPlan = { ...plan, moves: [{ do: 'explode' }] };
  const refused = await Promise.all([
    post(PLAN_PATH, {}),
    post(PLAN_PATH, { plan: badPlan }),
    post(PLAN_PATH, { plan, code: '' }),
    post(RUN_PATH, { ...request, plan: badPlan }),
    post(RUN_PATH, { ...request, plan: undefined }),
    post(RUN_PATH, { ...request, seed: plan.seed + 1 }),
  ]);
  expect(refused.map(({ status }) => status)).toEqual(refused.map(() => 400));
  expect((await post(PLAN_PATH, { plan, version: 1 })).status).toBe(409);

  writeFileSync(file.path, '\nconst = 1;');
  await grader.grade();
  expect(await (await post(PLAN_PATH, { plan })).json()).toMatchObject({ mistake: { line: 2 } });
});
