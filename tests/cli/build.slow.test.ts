import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { afterAll, expect, it } from 'vitest';
import type { RuleHost } from '../../src/cli/context.ts';
import { main } from '../../src/cli/main.ts';
import { findProgram } from '../../src/worlds/registry/programs.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep build '));
afterAll(() => rmSync(folder, { recursive: true }));

const engineUrl = new URL('../../node_modules/quickjs-wasi/quickjs.wasm', import.meta.url);
const { starter, levels } = findProgram('worker')!;

async function build(file: string, content?: string | Buffer, id = 'worker') {
  if (content !== undefined) writeFileSync(join(folder, file), content);
  const parts: string[] = [];
  const sink = { write: (text: string) => parts.push(text) > 0, once: () => {} };
  const ruleHost = { engineUrl, folder } as RuleHost;
  const status = await main(['build', id, file], {
    stdin: Readable.from([]),
    stdout: sink,
    stderr: sink,
    ruleHost,
  });
  return { status, output: parts.join('') };
}

it('creates the starter, which fails with its calls and a link', async () => {
  const { status, output } = await build('new/worker.ts');
  expect(readFileSync(join(folder, 'new/worker.ts'), 'utf8')).toContain(starter);
  expect(status).toBe(1);
  expect(output).toMatch(/✗.*line \d+.*#\/build\/worker\?level=/s);
});

it('prints the balancer’s calls by worker', async () => {
  const { output } = await build('balancer.ts', undefined, 'balancer');
  expect(output).toContain('Calls to  sent  succeeded  failed  timed out  most open');
  expect(output).toContain('Worker 2     0          0       0          0          0');
  expect(output).toContain('at most 1 open at once');
});

it('passes a solution that was saved as UTF-16 with CRLF', async () => {
  const code = `\uFEFF${levels.at(-1)!.solution.replaceAll('\n', '\r\n')}`;
  expect(await build('right.ts', Buffer.from(code, 'utf16le'))).toEqual({
    status: 0,
    output: levels.map(({ title }) => `✓ ${title}\n`).join(''),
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
