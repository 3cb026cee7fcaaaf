import { once } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'rolldown';
import { expect, it, vi } from 'vitest';
import { allocatePorts, HOST, isListening } from './support/ports.ts';
import { withScope } from './support/scope.ts';
import { waitFor } from './support/wait.ts';

/** The server is the shell's child, like the one behind a program's start script. */
const getServerArgs = (port: number) => ['-c', `node -e "net.createServer().listen(${port}, '${HOST}')" & wait`];

it('names the command that installs a missing program', async () => {
  vi.stubEnv('PATH', '');
  await expect(withScope(async (scope) => scope.start('etcd', []))).rejects.toThrow(
    'etcd is not on the PATH. Install it: micromamba install -c conda-forge etcd',
  );
});

it('stops a frozen program and deletes its folder after a failure', async () => {
  const port = await allocatePorts();
  let folder = '';
  const failing = withScope(async (scope) => {
    folder = scope.folder;
    const server = scope.start('bash', getServerArgs(port));
    await waitFor('the server', () => isListening(port));
    server.kill('SIGSTOP');
    throw new Error('The experiment failed.');
  });
  await expect(failing).rejects.toThrow('The experiment failed.');
  expect(existsSync(folder)).toBe(false);
  await expect.poll(() => isListening(port)).toBe(false);
});

it.each(['SIGINT', 'SIGKILL'] as const)('does the same if the test run gets %s', (signal) =>
  withScope(async (scope) => {
    const port = await allocatePorts();
    const input = join(import.meta.dirname, 'support/scope.ts');
    await build({ input, platform: 'node', output: { file: join(scope.folder, 'scope.mjs') } });
    writeFileSync(
      join(scope.folder, 'run.mjs'),
      `import { Scope } from './scope.mjs';
      const scope = new Scope();
      scope.start('bash', ${JSON.stringify(getServerArgs(port))});
      process.stdout.write(scope.folder);`,
    );
    const run = scope.start('node', ['run.mjs']);
    const folder = String(await once(run.stdout!, 'data'));
    await waitFor('the server', () => isListening(port));
    expect(existsSync(folder)).toBe(true);
    run.kill(signal);
    await expect.poll(() => isListening(port)).toBe(false);
    await expect.poll(() => existsSync(folder)).toBe(false);
  }),
);
