import { exec, execSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, inject, onTestFinished, test } from 'vitest';
import { nodeThreads } from '#cli/build/gradingPool.ts';
import { packageVersion } from '#common/package/packageFile.prepared.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { afterFailure } from '#worlds/work-queue/teaching/exercises/afterFailure/index.ts';
import { version } from '../../../package.json';
import { findFreePort } from '../../support/freePort.ts';

const ROOT = join(import.meta.dirname, '../../..');
const folder = mkdtempSync(join(tmpdir(), 'lockstep-package-'));
/** The user's folder, in which the package is installed. */
const home = join(folder, 'home');
/** Keeps npm offline. */
const env = { ...process.env, npm_config_registry: 'http://127.0.0.1:1/', npm_config_offline: 'true' };

beforeAll(() => {
  // The project as npm packs it after `prepare` has built both folders. Reuses the page built for the journeys.
  const project = join(folder, 'project');
  cpSync(inject('pageFolder'), join(project, 'dist'), { recursive: true });
  cpSync(join(ROOT, 'package.json'), join(project, 'package.json'));
  const options = `--outDir "${join(project, 'terminal')}" --emptyOutDir --logLevel warn`;
  execSync(`npx vite build --config scripts/packaging/terminal.config.ts ${options}`, { cwd: ROOT });
  const file = String(execSync('npm pack --ignore-scripts --silent', { cwd: project, env })).trim();
  mkdirSync(home);
  execSync(`npm install --silent "${join(project, file)}"`, { cwd: home, env });
});
afterAll(() => rmSync(folder, { recursive: true }));

const npx = (args: string) => promisify(exec)(`npx --no -- lockstep ${args}`, { cwd: home, env });

test('the installed package narrates a run, and sweeps with worker threads', async () => {
  const [narration, swept] = await Promise.all([npx('tell naive'), npx('sweep naive --seeds 1..40')]);
  expect(narration.stdout).toContain('wedding-1.jpg');
  expect(swept.stdout.trimEnd().split('\n')).toHaveLength(40);
});

test('the command that its help prints passes on an option that npm also has', async () => {
  const prefix = (await npx('help')).stdout.match(/npx .*/)![0];
  const { stdout } = await promisify(exec)(`${prefix} --version`, { cwd: home, env });
  expect(stdout).toBe(`lockstep ${packageVersion}\n`);
});

test('an option before the command is not taken for one of the page’s', async () => {
  const result = npx('--json why naive');
  await expect(result).rejects.toMatchObject({ code: 2, stderr: expect.stringContaining('a command') });
});

test('grades a local rule file and an external program', async () => {
  writeFileSync(join(home, 'my-rule.ts'), afterFailure.solution.code);
  writeFileSync(join(home, 'program.mjs'), `process.stdin.on('data', () => console.log('{"do":"giveUp"}'));`);
  expect((await npx('exercise after-failure my-rule.ts --runs 2')).stdout).not.toContain('✗');
  const result = npx('exercise after-failure --exec "node program.mjs" --runs 1');
  await expect(result).rejects.toMatchObject({ code: 1, stdout: expect.stringContaining('✗'), stderr: '' });
});

// `build` gives the same output without its threads, so it wouldn't show that they are broken.
test('its grading thread passes only a right program', async () => {
  const getUrl = (file: string) => pathToFileURL(join(home, 'node_modules/lockstep/terminal', file));
  const startThread = nodeThreads(getUrl('gradingThread.mjs'), getUrl('quickjs.wasm'));
  const answers: boolean[] = [];
  const thread = startThread((hasPassed) => answers.push(hasPassed));
  onTestFinished(thread.stop);
  const { id, starter, levels } = findProgram('worker')!;
  for (const code of [starter, 'const = 1;', levels[0]!.solution])
    thread.post({ do: 'grade', exercise: id, code, level: levels[0]!.id, firstSeed: 1, lastSeed: 1 });
  await expect.poll(() => answers).toEqual([false, false, true]);
});

test('includes the C# starter programs', async () => {
  // Running them may fail, depending on what is installed.
  await npx('exercise after-failure my-rule.cs --runs 1').catch(() => {});
  const program = readFileSync(join(ROOT, 'csharp/rules/after-failure/Program.cs'), 'utf8');
  expect(readFileSync(join(home, 'my-rule.cs'), 'utf8')).toBe(program);
  for (const folder of ['csharp/host', 'csharp/project'])
    expect(readdirSync(join(home, 'node_modules/lockstep/terminal', folder))).toEqual(
      readdirSync(join(ROOT, folder)).filter((name) => name !== 'README.md'),
    );
});

test('prints C# recipes, and leaves out their project', async () => {
  expect((await npx('why ack-first --recipes aws')).stdout).toContain('await sqs.DeleteMessageAsync(');
  expect(readdirSync(join(home, 'node_modules/lockstep/terminal/csharp'))).not.toContain('recipes');
});

test('serves the page when no command is given', async () => {
  // Through npx the server would be a grandchild process, which `kill` doesn't reach.
  const server = spawn(process.execPath, [join(home, 'node_modules/lockstep/terminal/lockstep.mjs'), '--port', '0']);
  const { value: line } = await server.stdout[Symbol.asyncIterator]().next();
  const page = await fetch(/http:\S+/.exec(line)![0]);
  expect(await page.text()).toContain('<title>Lockstep</title>');
  server.kill();
});

test('runs from the downloaded file, without being installed, and its help names that command', async () => {
  const file = `lockstep-${version}.tgz`;
  // Below the user's folder, which has a `package.json` and `node_modules`.
  const downloads = join(home, 'downloads');
  cpSync(join(folder, 'project', file), join(downloads, file));
  const options = { cwd: downloads, env: { ...env, npm_config_cache: join(folder, 'cache'), npm_config_yes: 'true' } };
  const { stdout } = await promisify(exec)(`npx --no-audit --prefix . ./${file} live --help`, options);
  expect(stdout).toContain(`npx --no-audit --prefix . ./${file} live`);
});

test('its live server offers a package that runs, and exports a program', async () => {
  const port = await findFreePort();
  const url = `http://127.0.0.1:${port}/`;
  const args = ['live', '--many', '--host', '127.0.0.1', '--port', String(port), '--url', url];
  const server = spawn(process.execPath, [join(home, 'node_modules/lockstep/terminal/lockstep.mjs'), ...args]);
  onTestFinished(() => void server.kill());
  await once(server.stdout, 'data');
  const file = /<meta name="package" content="(.+?)"/.exec(await (await fetch(url)).text())![1]!;
  const cwd = mkdtempSync(join(folder, 'participant-'));
  writeFileSync(join(cwd, file), Buffer.from(await (await fetch(url + file)).arrayBuffer()));
  const options = { cwd, env: { ...env, npm_config_cache: join(cwd, 'cache'), npm_config_yes: 'true' } };
  expect((await promisify(exec)(`npx --no-audit --prefix . ./${file} tell naive`, options)).stdout).toContain(
    'wedding-1.jpg',
  );
  writeFileSync(join(cwd, 'worker.ts'), findProgram('worker')!.starter);
  await promisify(exec)(`npx --no-audit --prefix . ./${file} export worker worker.ts "my worker"`, options);
  const adapter = 'adapters/worker/main.ts';
  expect(readFileSync(join(cwd, 'my worker', adapter))).toEqual(readFileSync(join(ROOT, 'examples', adapter)));
});

/** The arguments of the Dockerfile's two `CMD`s: the health check and the server. */
const [HEALTH_CHECK, SERVER] = [...readFileSync(join(ROOT, 'Dockerfile'), 'utf8').matchAll(/CMD (\[.*\])/g)].map(
  ([, json]): string[] => JSON.parse(json!),
);

test('the Dockerfile’s server takes its settings from the environment, is healthy, and stops on SIGTERM', async () => {
  const port = await findFreePort();
  const asFirstProcess = join(folder, 'asFirstProcess.cjs');
  writeFileSync(asFirstProcess, "Object.defineProperty(process, 'pid', { value: 1 });");
  const start = ([program, ...args]: readonly string[]) =>
    spawn(program!, args, {
      cwd: join(home, 'node_modules/lockstep'),
      env: {
        ...process.env,
        PORT: String(port),
        LIVE_URL: 'https://workshop.example/',
        NODE_OPTIONS: `--require ${JSON.stringify(asFirstProcess)}`,
      },
    });
  const checkHealth = async () => (await once(start(HEALTH_CHECK!), 'exit'))[0];

  const server = start(SERVER!);
  onTestFinished(() => void server.kill('SIGKILL'));
  expect(String(await once(server.stdout, 'data'))).toContain('https://workshop.example/lead');
  expect(await checkHealth()).toBe(0);
  server.kill('SIGTERM');
  // Without a handler the signal would end it here, but not in a container.
  expect(await once(server, 'exit')).toEqual([0, null]);
  expect(await checkHealth()).toBe(1);
});
