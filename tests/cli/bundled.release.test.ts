import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { findPreset } from '#engine/simulation/scenarios/catalogue.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { planSweep, runSweepJob } from '#runs/analysis/sweep.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { world as workQueue } from '#worlds/work-queue/world.ts';

const ROOT = join(import.meta.dirname, '../..');

/** Runs the CLI as users do: bundled, in a child process. */
function sim(line: readonly string[], { stdin = '', readLines = Number.POSITIVE_INFINITY } = {}) {
  return new Promise<{ status: number | null; stdout: string; stderr: string }>((resolve, reject) => {
    const child = spawn(process.execPath, ['scripts/sim.mjs', ...line], { cwd: ROOT });
    if (readLines === 0) child.stdout.destroy();
    let stdout = '';
    let stderr = '';
    child.stdout.on('data', (chunk) => {
      stdout += chunk;
      // Close the pipe early, as `head` does.
      if (stdout.split('\n').length > readLines) child.stdout.destroy();
    });
    child.stderr.on('data', (chunk) => {
      stderr += chunk;
    });
    child.on('error', reject);
    child.on('close', (status) => resolve({ status, stdout, stderr }));
    child.stdin.on('error', () => {});
    child.stdin.end(stdin);
  });
}

const naive = (() => {
  const preset = findPreset(catalogue, 'naive');
  if (!preset.ok) throw new Error(preset.problem.sentence);
  return preset.value;
})();
const asJson = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

describe('the bundled command', () => {
  test('produces the same result and hash as the source, from a preset and from stdin', async () => {
    const [byName, byInput] = await Promise.all([
      sim(['run', 'naive', '--hash']),
      sim(['run', '-', '--hash'], { stdin: JSON.stringify(naive) }),
    ]);
    const expected = asJson(runScenario(naive, workQueue, { hash: true }));
    expect([byName.status, byName.stderr]).toEqual([0, '']);
    expect(JSON.parse(byName.stdout)).toEqual(expected);
    expect(JSON.parse(byInput.stdout)).toEqual(expected);
  });

  test('sweeps in worker threads and prints in seed order', async () => {
    const seeds = { first: 1, last: 40 };
    const { status, stdout, stderr } = await sim(['sweep', 'naive', '--seeds', '1..40', '--hash']);
    const plan = planSweep(naive, catalogue, { seeds, hash: true });
    if (!plan.ok) throw new Error(plan.problem.sentence);
    const expected = plan.value.jobs.map((job) => asJson(runSweepJob(naive, job, workQueue, true)));
    expect([status, stderr]).toEqual([0, '']);
    expect(
      stdout
        .trimEnd()
        .split('\n')
        .map((line) => JSON.parse(line)),
    ).toEqual(expected);
  });

  test('exits with 2 and one line, without a stack trace, on bad input', async () => {
    const [unknown, broken] = await Promise.all([
      sim(['run', 'naiv']),
      sim(['run', '-'], { stdin: '['.repeat(10_000) }),
    ]);
    expect([unknown.status, unknown.stdout]).toEqual([2, '']);
    expect(unknown.stderr).toMatch(/^"naiv" is not a library scenario .* Did you mean naive\?\n$/);
    expect([broken.status, broken.stdout]).toEqual([2, '']);
    expect(broken.stderr).toMatch(/^standard input, line 1, column 33: it is nested more than 32 deep: .*\n$/);
  });

  test.for([
    { line: 'sweep naive --seeds 1..300 --fail-on-broken', readLines: 1, status: 1 },
    { line: 'sweep sandbox-retries --seeds 1..5 --fail-on-broken', readLines: 0, status: 0 },
    { line: 'run naive --fail-on-broken', readLines: 0, status: 1 },
  ])('keeps the verdict of "$line" when the pipe is closed', async ({ line, readLines, status }) => {
    expect(await sim(line.split(' '), { readLines })).toMatchObject({ status, stderr: '' });
  });

  test('fails a starter when the pipe is closed', async ({ onTestFinished }) => {
    const folder = mkdtempSync(join(tmpdir(), 'lockstep-pipe-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const { status, stderr } = await sim(['build', 'worker', join(folder, 'worker.ts')], { readLines: 1 });
    expect(status).toBe(1);
    expect(stderr).not.toContain('EPIPE');
  });

  test('exits quietly when the pipe is closed', async () => {
    const [told, swept] = await Promise.all([
      sim(['tell', 'defaults-sqs'], { readLines: 3 }),
      sim(['sweep', 'naive', '--seeds', '1..300'], { readLines: 3 }),
    ]);
    expect([told.status, told.stderr]).toEqual([0, '']);
    expect([swept.status, swept.stderr]).toEqual([0, '']);
  });
});
