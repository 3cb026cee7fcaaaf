import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

/** None of these programs connects to the address. */
function start(body: string, env: NodeJS.ProcessEnv = { LOCK_URLS: 'http://127.0.0.1:1' }) {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep start '));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'coordinator.mts');
  const typeImport = "import type { Clients } from './lockstep-coordinator.js';";
  writeFileSync(file, `${typeImport}\nexport async function coordinator(clients: Clients) { ${body} }`);
  const withoutBuiltIns = 'data:text/javascript,delete Math.sumPrecise; delete Iterator.prototype.join';
  const args = ['--import', withoutBuiltIns, '--import', 'tsx', 'examples/adapters/coordinator/main.ts', file];
  return spawnSync(process.execPath, args, { env, encoding: 'utf8' });
}

test('a missing address is named', () => {
  expect(start('', {})).toMatchObject({ status: 2, stderr: expect.stringContaining('LOCK_URLS') });
});

test('a missing built-in is named, even if the program catches errors', () => {
  const result = start('try { Math.sumPrecise([1]); } catch {}');
  expect(result).toMatchObject({ status: 2, stderr: expect.stringMatching(/Math\.sumPrecise.*polyfill/) });
});

test('a missing method of iterators is named, and that of arrays still works', () => {
  const result = start('console.log([1, 2].join()); [1, 2].values().join();');
  expect(result).toMatchObject({
    status: 2,
    stdout: '1,2\n',
    stderr: expect.stringContaining('Iterator.prototype.join'),
  });
});

test('a program can bring its own polyfill', () => {
  const result = start("Math.sumPrecise ??= () => 'ran'; console.log(Math.sumPrecise([]));");
  expect(result).toMatchObject({ status: 0, stdout: 'ran\n' });
});

test('sleep throws the reason of its signal, in both forms', () => {
  const result = start(`
    await sleep(Infinity, AbortSignal.timeout(5)).catch((error) => console.log(error.name));
    await clients.sleep(1, { signal: AbortSignal.abort('mine') }).catch(console.log);`);
  expect(result).toMatchObject({ status: 0, stdout: 'TimeoutError\nmine\n' });
});

test.each([
  { key: 'lockstep/jobs/0000000000000002', value: '2', status: 0 },
  { key: 'lockstep/jobs/2', value: '2', status: 2 },
  { key: 'lockstep/jobs/0000000000000002', value: 'hello', status: 2 },
])('reading the job $key = $value exits with $status', ({ key, value, status }) => {
  const reply = JSON.stringify({ kvs: [{ key: btoa(key), value: btoa(value) }] });
  const result = start(`globalThis.fetch = async () => Response.json(${reply}); await clients.jobs.next();`);
  expect(result.status).toBe(status);
});
