import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { afterAll, describe, expect, it } from 'vitest';
import { typescript } from '#cli/build/typescript.ts';
import type { RuleHost } from '#cli/context.ts';
import { main } from '#cli/main.ts';
import { createDeclarations, DECLARATIONS_HEADER } from '#runs/grader/programs/declarations.ts';
import { getCallNames, type Program } from '#worlds/common/programs/program.ts';
import { findProgram, programs } from '#worlds/registry/programs.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep build '));
afterAll(() => rmSync(folder, { recursive: true }));

const engineUrl = new URL('../../node_modules/quickjs-wasi/quickjs.wasm', import.meta.url);
const { starter, levels } = findProgram('worker')!;

async function build(file: string, content?: string | Buffer, id = 'worker', ...options: string[]) {
  if (content !== undefined) writeFileSync(join(folder, file), content);
  const parts: string[] = [];
  const sink = { write: (text: string) => parts.push(text) > 0, once: () => {} };
  const ruleHost = { engineUrl, folder } as RuleHost;
  const status = await main(['build', id, file, ...options], {
    stdin: Readable.from([]),
    stdout: sink,
    stderr: sink,
    ruleHost,
  });
  return { status, output: parts.join('') };
}

it('creates the starter, which fails with its calls and a link', async () => {
  const { status, output } = await build('new/worker.ts', undefined, 'worker', '--base', 'https://example.org/');
  expect(readFileSync(join(folder, 'new/worker.ts'), 'utf8')).toContain(starter.slice(starter.indexOf('\n')));
  expect(status).toBe(1);
  expect(output).not.toContain('export worker');
  expect(output).toMatch(/✗.*line \d+.*#\/build\/worker\?level=/s);
});

describe.each(programs)('a failed level of $id', ({ id, levels: [first] }) => {
  const findHeading = (output: string) => output.split('\n').find((line) => line.startsWith('✗'));

  it.each(['ts', 'js'])('leads with its brief for the starter in a .%s file', async (extension) => {
    const { output } = await build(`lead/${id}.${extension}`, undefined, id);
    expect(findHeading(output)).toContain(first!.brief);
  });

  it('leads with what happened for other code, and has its brief further down', async () => {
    const { output } = await build(`edited-${id}.ts`, first!.wrongEdits[0], id);
    const json = await build(`edited-${id}.ts`, undefined, id, '--json');
    expect(findHeading(output)).toContain(JSON.parse(json.output).levels[0].failure.sentence);
    expect(findHeading(output)).not.toContain(first!.brief);
    expect(output).toContain(first!.brief);
  });
});

it('prints the balancer’s calls by worker', async () => {
  const { output } = await build('balancer.ts', undefined, 'balancer');
  expect(output).toContain('Calls to  sent  succeeded  failed  timed out  ');
  expect(output).toMatch(/Worker 2 {5}0 {10}0 {7}0 {10}0 +0\n/);
  expect(output).toContain(' 1 in flight');
});

it('names the processes whose program has returned', async () => {
  const { output } = await build('returns.ts', 'export async function worker({ queue }) { await queue.receive(); }');
  expect(output).toMatch(/returned.*worker 1.*worker 2/);
  expect(output).not.toContain('crashed');
});

it('passes a solution that was saved as UTF-16 with CRLF', async () => {
  const code = `\uFEFF${levels.at(-1)!.solution.replaceAll('\n', '\r\n')}`;
  const result = await build('right.ts', Buffer.from(code, 'utf16le'));
  expect(result.output).toContain('export worker right.ts');
  expect(result).toEqual({
    status: 0,
    output: expect.stringContaining(levels.map(({ title }) => `✓ ${title}\n`).join('')),
  });
});

it.each([
  ['\nint i = 0;', /bad\.ts, line 2: .*`let i`/i],
  [' '.repeat(50_001), /The limit is 50000/],
])('refuses code that can’t run (%#)', async (code, sentence) => {
  expect(await build('bad.ts', code)).toEqual({ status: 2, output: expect.stringMatching(sentence) });
});

it('prints no control characters of the program', async () => {
  const { output } = await build('loud.ts', 'throw new TypeError("\\x1b[2J");');
  expect(output).toContain('[2J');
  expect(output).not.toContain('\x1b');
});

it('creates no file in another language', async () => {
  expect((await build('worker.py')).status).toBe(2);
  expect(existsSync(join(folder, 'worker.py'))).toBe(false);
});

it('gives each level’s result as JSON', async () => {
  const { status, output } = await build('first.ts', levels[0]!.solution, 'worker', '--json');
  const result = JSON.parse(output.slice(output.indexOf('{')));
  expect(status).toBe(1);
  expect(result).toMatchObject({ program: 'worker', file: 'first.ts', passed: false });
  expect(result.levels.map(({ id }: { id: string }) => id)).toEqual(levels.map(({ id }) => id));
  expect(result.levels.slice(0, 2)).toMatchObject([
    { passed: true, runs: 20, failure: null, link: expect.stringMatching(/^#\/build\/worker\?level=failures/) },
    { passed: false, runs: 1, failure: { seed: 1, check: levels[1]!.checks[1]!.title } },
  ]);
});

it.each([['--json', '--watch'], ['--port', '80'], ['--watch', '--port', 'x'], ['second.ts']])(
  'refuses %s %s, and creates nothing',
  async (...options) => {
    expect((await build('never.ts', undefined, 'worker', ...options)).status).toBe(2);
    expect(existsSync(join(folder, 'never.ts'))).toBe(false);
  },
);

it('refuses a folder', async () => {
  mkdirSync(join(folder, 'folder.ts'));
  expect(await build('folder.ts')).toEqual({ status: 2, output: expect.stringContaining('not a file') });
});

const prepare = (program: Program, name: string) =>
  typescript.prepare({ program, name, path: join(folder, name) }, { engineUrl } as RuleHost);

it.each([
  ['updates its own declarations', `${DECLARATIONS_HEADER}\n`, 'interface Clients'],
  ['keeps a learner’s file of that name', '// mine', '// mine'],
])('%s', async (_, before, after) => {
  writeFileSync(join(folder, 'lockstep-client.d.ts'), before);
  await prepare(findProgram('client')!, 'client.ts');
  expect(readFileSync(join(folder, 'lockstep-client.d.ts'), 'utf8')).toContain(after);
});

it('declares every call, so that the starters pass a strict type check in one folder', async () => {
  for (const program of programs) {
    await prepare(program, `typed/${program.id}.ts`);
    for (const name of getCallNames(program))
      expect(createDeclarations(program)).toContain(` ${name.split('.').at(-1)}(`);
  }
  const compilerOptions = { strict: true, noEmit: true, target: 'es2022', module: 'nodenext', types: [] };
  writeFileSync(join(folder, 'typed/tsconfig.json'), JSON.stringify({ compilerOptions }));
  const args = ['node_modules/typescript/bin/tsc', '-p', join(folder, 'typed')];
  expect(spawnSync(process.execPath, args, { encoding: 'utf8' })).toMatchObject({ stdout: '', status: 0 });
});

it('documents every member of Raft’s types, which accept each solution', async () => {
  const raft = findProgram('raft')!;
  expect(createDeclarations(raft)).not.toMatch(/[;{]\n {2}[\w[]/);
  await prepare(raft, 'raft/raft.ts');
  for (const { id, solution } of raft.levels)
    writeFileSync(
      join(folder, `raft/${id}.ts`),
      solution.replace('}) {', "}: import('./lockstep-raft.js').Clients) {"),
    );
  // The solutions' own functions have no types.
  const compilerOptions = {
    strict: true,
    noImplicitAny: false,
    noEmit: true,
    target: 'es2022',
    module: 'nodenext',
    types: [],
  };
  writeFileSync(join(folder, 'raft/tsconfig.json'), JSON.stringify({ compilerOptions }));
  const args = ['node_modules/typescript/bin/tsc', '-p', join(folder, 'raft')];
  expect(spawnSync(process.execPath, args, { encoding: 'utf8' })).toMatchObject({ stdout: '', status: 0 });
});
