import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { createBuildServer } from '#cli/build/buildServer.ts';
import { createFileGrader } from '#cli/build/fileGrader.ts';
import { typescript } from '#cli/build/typescript.ts';
import type { RuleHost } from '#cli/context.ts';
import { listen } from '#cli/live/http.ts';
import { findProgram } from '#worlds/registry/programs.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep served '));
writeFileSync(join(folder, 'index.html'), '<html lang="en">');
const program = findProgram('coordinator')!;
const file = { program, name: 'mine.ts', path: join(folder, 'mine.ts') };
const engineUrl = new URL('../../node_modules/quickjs-wasi/quickjs.wasm', import.meta.url);
const grader = createFileGrader(file, await typescript.prepare(file, { engineUrl } as RuleHost));
const server = createBuildServer(file, grader, { pageFolder: folder, site: '', language: 'typescript' });
await listen(server, 0, '127.0.0.1');
const { port } = server.address() as AddressInfo;

beforeAll(grader.grade);
afterAll(async () => {
  server.close().closeAllConnections();
  await grader.close();
  rmSync(folder, { recursive: true });
});

const send = (path: string, body?: string, headers = {}) =>
  new Promise<{ status?: number; text: string }>((resolve, reject) => {
    const method = body === undefined ? 'GET' : 'POST';
    const options = { host: '127.0.0.1', port, path, method, headers: { 'X-Lockstep': 'k'.repeat(16), ...headers } };
    request(options, async (response) =>
      resolve({ status: response.statusCode, text: Buffer.concat(await response.toArray()).toString() }),
    )
      .on('error', reject)
      .end(body);
  });

const getFile = async (query = '') => JSON.parse((await send(`/build/file${query}`)).text);

const requestRun = (fields = {}, headers = {}) =>
  send(
    '/build/run',
    JSON.stringify({ version: grader.getState().version, level: 'one-leader', seed: 1, ...fields }),
    headers,
  );

function save(code: string) {
  writeFileSync(file.path, code);
  return grader.grade();
}

it('records a kill, and leaves the grade as it is', async () => {
  const before = await getFile();
  const { text } = await requestRun({ actions: [{ atMs: 500, do: 'crash', target: 'coordinator-2' }] });
  expect(JSON.parse(text).run.calls.filter(({ kind }: { kind: string }) => kind === 'killed')).toMatchObject([
    { process: 'coordinator-2', atMicros: 500_000 },
  ]);
  expect(await getFile()).toEqual(before);
});

it.each([
  [{ Origin: 'https://example.org' }, 403],
  [{ Origin: 'http://127.0.0.1:1' }, 403],
  [{ 'X-Lockstep': '' }, 403],
  [{ Host: 'example.org' }, 421],
])('refuses the headers %j', async (headers, status) => {
  expect((await requestRun({}, headers)).status).toBe(status);
  expect((await send('/build/file', undefined, headers)).status).toBe(status);
});

it.each([
  [{ code: 'throw 1' }, 400, 'no field "code"'],
  [{ file: 'other.ts' }, 400, 'no field "file"'],
  [{ level: 'poison' }, 400, 'level is "poison"'],
  [{ seed: 21 }, 400, '1 to 20'],
  [{ actions: [{ atMs: 0, do: 'explode' }] }, 400, 'explode'],
  [{ plan: {} }, 400, 'only Raft'],
  [{ version: 1 }, 409, 'changed'],
])('refuses the request %j', async (fields, status, sentence) => {
  expect(await requestRun(fields)).toEqual({ status, text: expect.stringContaining(sentence) });
});

it.each(['', '{', 'null'])('refuses the body %j', async (body) => {
  expect((await send('/build/run', body)).status).toBe(400);
});

it('announces a save with a mistake, and then runs no earlier version', async () => {
  const next = getFile(`?had=${(await getFile()).revision}`);
  await save('\nconst = 1;');
  expect((await next).code).toBe('\nconst = 1;');
  expect(await getFile()).toMatchObject({ status: 'done', mistake: { line: 2 }, gradedRuns: 0 });
  expect(JSON.parse((await requestRun()).text)).toMatchObject({ mistake: { line: 2 } });
});

it('runs each level’s first seed first, and drops those results at the next save', async () => {
  const gradedSix = new Promise<number[]>((resolve) =>
    grader.subscribe(({ grade }) => grade[0]!.runs === 2 && resolve(grade.map(({ runs }) => runs))),
  );
  const first = save(program.levels.at(-1)!.solution);
  expect(await gradedSix).toEqual([2, 1, 1, 1, 1]);
  await Promise.all([first, save(program.starter)]);
  expect((await getFile()).results).toEqual(Object.fromEntries(program.levels.map(({ id }) => [id, 1])));
});

it('reports a deleted file until it is back', async () => {
  rmSync(file.path);
  await grader.grade();
  expect((await getFile()).mistake.sentence).toContain("mine.ts doesn't exist");
  await save(program.starter);
  expect((await getFile()).mistake).toBeUndefined();
});
