import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { LAB_OUTPUT } from '#page/app/pages/lab/labOutput.ts';
import { allocatePorts, HOST } from './support/ports.ts';
import { requireProgram } from './support/programs.ts';
import { type Scope, withScope } from './support/scope.ts';
import { waitFor } from './support/wait.ts';

const SCRIPT = join(import.meta.dirname, '../../src/page/app/pages/lab/etcd-lab.sh');
const PORT_COUNT = 6;

beforeEach(() => {
  requireProgram('etcd');
  requireProgram('etcdctl');
});

/** The client and the server share the deadline, and the one that notices first words the error. */
const normalizeTimeouts = (text: string) =>
  text.replace(/^Error: .*(?:deadline exceeded|request timed out).*$/gm, 'Error: context deadline exceeded');

function hasProcesses(groupId: number): boolean {
  try {
    return process.kill(-groupId, 0);
  } catch {
    return false;
  }
}

type LabOptions = { readonly script?: string; readonly port?: number | string; readonly env?: NodeJS.ProcessEnv };

async function startLab(scope: Scope, { script = SCRIPT, port, env }: LabOptions = {}) {
  const folder = join(scope.folder, 'tmp');
  mkdirSync(folder);
  const firstPort = port ?? (await allocatePorts(PORT_COUNT));
  const shell = scope.start('bash', [script, String(firstPort)], { env: { TMPDIR: folder, ...env } });
  const pid = shell.pid!;
  const output = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const)
    shell[name]!.on('data', (chunk) => {
      output[name] += chunk;
    });
  // Look before the scope's own listener does the script's cleanup for it.
  let leftProcesses: boolean | undefined;
  shell.prependListener('exit', () => {
    leftProcesses = hasProcesses(pid);
  });
  const result = once(shell, 'close').then(([status]) => ({
    status,
    stdout: normalizeTimeouts(output.stdout),
    stderr: output.stderr,
    leftProcesses,
    leftFiles: readdirSync(folder),
  }));
  return { pid, output, result };
}

const runLab = async (scope: Scope, options: LabOptions) => (await startLab(scope, options)).result;

const CLEANED_UP = { leftProcesses: false, leftFiles: [] };
const toRefusal = (message: string) => ({
  status: 1,
  stdout: '',
  stderr: expect.stringContaining(message),
  ...CLEANED_UP,
});

test('each step prints what the page says, whatever the user’s etcd and proxy settings', () =>
  withScope(async (scope) => {
    let connections = 0;
    const ownUrl = `http://${HOST}:${await scope.listen(createServer(() => connections++))}`;
    const env = {
      ETCD_NAME: 'mine',
      ETCD_WAL_DIR: join(scope.folder, 'wal'),
      ETCDCTL_API: '2',
      ETCDCTL_ENDPOINTS: ownUrl,
      HTTP_PROXY: ownUrl,
      HTTPS_PROXY: ownUrl,
    };
    expect(await runLab(scope, { env })).toEqual({ status: 0, stdout: LAB_OUTPUT, stderr: '', ...CLEANED_UP });
    expect(connections).toBe(0);
    expect(readdirSync(scope.folder)).not.toContain('wal');
  }));

test('with the page’s suggested delay, the write times out and is lost', () =>
  withScope(async (scope) => {
    const script = join(scope.folder, 'delayed.sh');
    writeFileSync(script, readFileSync(SCRIPT, 'utf8').replace('ask "$leader" put x 3', 'sleep 10; $&'));
    expect((await runLab(scope, { script })).stdout).toBe(LAB_OUTPUT.replace(/3\n$/, '2\n'));
  }));

test.for(['SIGINT', 'SIGTERM', 'SIGHUP'])('%s stops the servers and deletes their data', (signal) =>
  withScope(async (scope) => {
    const { pid, output, result } = await startLab(scope);
    await waitFor('step 2', () => output.stdout.includes('2. Kill'));
    // Ctrl-C and a closed terminal signal the whole group.
    process.kill(signal === 'SIGTERM' ? pid : -pid, signal);
    expect(await result).toMatchObject(CLEANED_UP);
    expect(output.stdout).not.toContain('4. Read');
  }),
);

test('a taken port stops the lab before it starts', () =>
  withScope(async (scope) => {
    const port = await scope.listen(createServer());
    expect(await runLab(scope, { port })).toEqual(toRefusal(`Port ${port} is taken.`));
  }));

test.for(['abc', '65531', '08080'])('%s is refused as the first port', (port) =>
  withScope(async (scope) => {
    expect(await runLab(scope, { port })).toEqual(toRefusal(`Expected a port from 1024 to 65530, not ${port}.`));
  }),
);

test('without etcd, the lab says how to get it', () =>
  withScope(async (scope) => {
    expect(await runLab(scope, { env: { PATH: scope.folder } })).toEqual(toRefusal('Install etcd and etcdctl first'));
  }));
