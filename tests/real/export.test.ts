import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join, parse } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { BAD_DAY } from '#worlds/leader-election/teaching/program/solutions.ts';
import { CLASSIFY_ERRORS } from '#worlds/work-queue/teaching/program/solutions.ts';
import type { Outcome, Row } from '../../examples/chaos/verdict.ts';
import { HOST } from './support/ports.ts';
import { type Scope, withScope } from './support/scope.ts';
import { waitFor } from './support/wait.ts';

const run = promisify(execFile);
const read = (path: string) => readFileSync(path, 'utf8');
const listHarm = ({ harm }: Outcome) => Object.keys(harm).filter((name) => harm[name]! > 0);

/** Returns the installed project's folder. */
async function exportProject(scope: Scope, file: string, code: string): Promise<string> {
  const source = join(scope.folder, file);
  const folder = join(scope.folder, 'my real project');
  writeFileSync(source, code);
  await run(process.execPath, ['scripts/sim.mjs', 'export', parse(file).name, source, folder]);
  await run('npm', ['install', '--prefer-offline', '--no-audit'], { cwd: folder });
  return folder;
}

function startChaos(scope: Scope, cwd: string, settings = {}) {
  const env = { ...process.env, TMPDIR: scope.folder, ...settings };
  return scope.start('npm', ['run', '--silent', 'chaos', '--', '--json'], { cwd, env });
}

/** The environment points at a decoy server, which must get no connection. */
const runChaos = (file: string, code: string) =>
  withScope(async (scope) => {
    let decoyConnections = 0;
    const decoy = `http://${HOST}:${await scope.listen(createServer(() => decoyConnections++))}`;
    const child = startChaos(scope, await exportProject(scope, file, code), {
      AWS_PROFILE: 'missing',
      AWS_ENDPOINT_URL: decoy,
      AWS_EC2_METADATA_SERVICE_ENDPOINT: decoy,
      SQS_ENDPOINT: decoy,
      STORAGE_URLS: decoy,
      ETCD_LISTEN_CLIENT_URLS: decoy,
    });
    let output = '';
    child.stdout!.on('data', (chunk) => {
      output += chunk;
    });
    const [exitCode] = await once(child, 'close');
    expect(decoyConnections).toBe(0);
    return { exitCode, output, ...(JSON.parse(output) as { verdict: string; rows: Row[] }) };
  });

test.each([
  { file: 'coordinator.ts', code: BAD_DAY.solution, harm: 'assigned twice' },
  { file: 'worker.ts', code: CLASSIFY_ERRORS, harm: 'lost' },
  { file: 'coordinator.cs', code: read('csharp/programs/coordinator/bad-day.cs'), harm: 'assigned twice' },
  { file: 'worker.cs', code: read('csharp/programs/worker/bad-day.cs'), harm: 'lost' },
])('the exported solution $file survives the faults that its starter fails', async ({ file, code, harm }) => {
  const { exitCode, output, rows } = await runChaos(file, code);
  expect(exitCode, output).toBe(0);
  expect(rows.flatMap((row) => listHarm(row.starter))).toContain(harm);
  expect(rows.flatMap((row) => listHarm(row.yours))).toEqual([]);
});

test.each([
  { file: 'coordinator.ts', code: BAD_DAY.solution.replace(', lease.token', ''), harm: 'assigned twice' },
  { file: 'worker.ts', code: CLASSIFY_ERRORS.replace(', job.id', ''), harm: 'saved twice' },
])('an exported $file without its token or key gets a job $harm', async ({ file, code, harm }) => {
  const { exitCode, output, rows } = await runChaos(file, code);
  expect(exitCode, output).toBe(1);
  expect(rows.flatMap((row) => listHarm(row.yours))).toContain(harm);
});

test('an idle program does not pass', async () => {
  const code = 'export async function coordinator({ jobs }) { await jobs.next(); await sleep(Infinity); }';
  expect(await runChaos('coordinator.ts', code)).toMatchObject({ exitCode: 2, verdict: 'noJobDone' });
});

async function listLiveProcesses() {
  const { stdout } = await run('ps', ['-A', '-o', 'pid=,ppid=,stat=']);
  return Array.from(stdout.matchAll(/(\d+) +(\d+) +(\w)/g))
    .map(([, pid, parent, state]) => ({ pid: Number(pid), parent: Number(parent), state }))
    .filter(({ state }) => state !== 'Z');
}

async function listDescendants(root: number) {
  const all = await listLiveProcesses();
  const listBelow = (pid: number): typeof all =>
    all.filter(({ parent }) => parent === pid).flatMap((child) => [child, ...listBelow(child.pid)]);
  return listBelow(root);
}

test.each(['SIGINT', 'SIGKILL'])('%s leaves no children of the fault script, not even a frozen one', (signal) =>
  withScope(async (scope) => {
    const pid = startChaos(scope, await exportProject(scope, 'coordinator.ts', BAD_DAY.solution)).pid!;
    const children = await waitFor('a frozen coordinator', async () => {
      const descendants = await listDescendants(pid);
      return descendants.some(({ state }) => state === 'T') && descendants.map((child) => child.pid);
    });
    // A terminal sends Ctrl+C to the whole process group.
    process.kill(-pid, signal);
    await waitFor(
      'every child to end',
      async () => !(await listLiveProcesses()).some((live) => children.includes(live.pid)),
    );
    if (signal === 'SIGINT') expect(readdirSync(scope.folder).join()).not.toContain('lockstep-chaos');
  }),
);
