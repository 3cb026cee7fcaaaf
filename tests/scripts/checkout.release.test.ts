import { spawnSync } from 'node:child_process';
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { SHELL_ENV, TempProject } from '../support/tempProject.ts';

const runLine = ({ folder }: TempProject, line: string, env = {}) =>
  spawnSync(line, { cwd: folder, env: { ...SHELL_ENV, ...env }, shell: true, encoding: 'utf8' });

// PowerShell removes the `--` before npm 10.9.3 and in 11.0 to 11.3, so npm receives these lines.
test('an option that npm has kept is refused, and the suggested command takes it', async () => {
  const project = new TempProject('src');
  for (const [script, args, status] of [
    ['sim', 'run naive --fail-on-broken', 1],
    ['sim', 'run naive --seed=7', 0],
    ['sim', 'live --port 0', 2],
    ['sim', 'exercise list --runs 1', 0],
    ['start', '--port 65536', 2],
    ['watch', '. --port 65536', 2],
  ] as const) {
    const refusal = await project.npm(['run', script, ...args.split(' ')]);
    const option = /--[a-z-]+/.exec(args)![0];
    expect(refusal, args).toEqual({ status: 2, output: expect.stringContaining(option) });
    const direct = runLine(project, `${/"(node .*?)"/.exec(refusal.output)![1]} ${args}`);
    expect(direct.status, direct.stderr).toBe(status);
    expect(direct.stderr).not.toContain('npm');
  }
  expect(await project.npm(['run', 'test:slow', '--gate'])).toMatchObject({ status: 2 });
});

test('npm’s settings don’t count as options of another command, or of a script further up', async () => {
  const project = new TempProject('src');
  expect(await project.npm(['run', 'sim', 'settings'], { npm_config_port: '1' })).toMatchObject({ status: 0 });
  const env = { npm_config_json: 'true', npm_lifecycle_script: 'node scripts/other.mjs' };
  expect(runLine(project, 'node scripts/sim.mjs run naive', env).status).toBe(0);
});

test('the command is bundled again only after a source has changed', () => {
  const project = new TempProject('src');
  const getHelp = () => runLine(project, 'node scripts/sim.mjs --help');
  getHelp();
  project.write('src/cli/help.ts', project.read('src/cli/help.ts').replace('a playground', 'a sandpit'));
  expect(getHelp().stdout).toContain('a sandpit');
  expect(
    readdirSync(join(project.folder, 'node_modules/.cache/lockstep-bundles'), { recursive: true }).filter((path) =>
      path.toString().endsWith('main.mjs'),
    ),
  ).toHaveLength(1);

  rmSync(join(project.folder, 'node_modules/rolldown'));
  project.write('node_modules/rolldown/package.json', '{}');
  expect(getHelp()).toMatchObject({ status: 0, stdout: expect.stringContaining('a sandpit') });
});

test.each(['start.mjs', 'sim.mjs', 'live.mjs', 'watch.mjs', 'testing/test.mjs'])(
  '%s imports no package before it tries to install them',
  (script) => {
    const project = new TempProject('src');
    rmSync(join(project.folder, 'node_modules'), { recursive: true });
    // Without a lockfile, `npm ci` fails immediately.
    expect(runLine(project, `node scripts/${script}`)).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(/couldn’t install.*\n$/),
    });
  },
);
