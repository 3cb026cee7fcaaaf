import { spawnSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { getCSharpGuide } from '#cli/build/csharpGuide.ts';
import { prepareProject, saveCommandLocation } from '#cli/build/csharpProject.ts';
import { packageCommand } from '#common/package/packageCommand.ts';
import { findProgram } from '#worlds/registry/programs.ts';

// A shell would expand these names.
const folder = mkdtempSync(join(tmpdir(), 'lockstep $HOME é '));
const name = 'My $Worker.cs';
const file = { program: findProgram('worker')!, name, path: join(folder, name) };
const { brief } = getCSharpGuide(file.program, { csharpUrl: pathToFileURL('csharp/') }).levels.failures!;
afterAll(() => rmSync(folder, { recursive: true }));

beforeEach(() => {
  copyFileSync('csharp/programs/worker/starter.cs', file.path);
  prepareProject(file, '', pathToFileURL('csharp/'));
  saveCommandLocation(file, pathToFileURL('scripts/sim.mjs'));
});

function dotnetTest(terminalLogger: 'on' | 'off', env = {}) {
  return spawnSync('dotnet', ['test', `--tl:${terminalLogger}`], {
    cwd: folder,
    encoding: 'utf8',
    env: { ...process.env, DOTNET_CLI_TELEMETRY_OPTOUT: '1', MSBUILDDISABLENODEREUSE: '1', ...env },
  });
}

test('fails the starter that the command has created, and prints its levels', () => {
  for (const path of [file.path, join(folder, '.lockstep')]) rmSync(path, { recursive: true });
  spawnSync(process.execPath, ['scripts/sim.mjs', 'build', 'worker', file.path]);
  const { status, stdout } = dotnetTest('off');
  for (const { title } of file.program.levels) expect(stdout).toContain(`✗ ${title}`);
  expect(stdout).toContain(`✗ Failures: ${brief}`);
  expect(status).toBe(1);
});

test('leads with what happened once the starter has changed', () => {
  writeFileSync(file.path, readFileSync(file.path, 'utf8').replace('await album.SaveAsync(thumbnail);', ''));
  const { stdout } = dotnetTest('off');
  expect(stdout).toMatch(/✗ Failures: Job \d+ is lost/);
  expect(stdout).toContain(brief);
});

test('passes a solution, and prints its levels under the terminal logger', () => {
  copyFileSync('csharp/programs/worker/bad-day.cs', file.path);
  const { status, stdout } = dotnetTest('on');
  for (const { title } of file.program.levels) expect(stdout).toContain(`✓ ${title}`);
  expect(status).toBe(0);
});

test('fails with the compiler’s error', () => {
  writeFileSync(file.path, 'internal sealed class Worker { Unknown field; }');
  expect(dotnetTest('on')).toMatchObject({ status: 1, stdout: expect.stringContaining('Unknown') });
});

test.for([
  { missing: 'Lockstep', remove: () => saveCommandLocation(file, pathToFileURL(join(folder, 'gone.mjs'))) },
  { missing: 'the program', remove: () => rmSync(file.path) },
])('fails with the command to run if $missing is missing', ({ remove }) => {
  remove();
  expect(dotnetTest('off')).toMatchObject({
    status: 1,
    stdout: expect.stringContaining(`${packageCommand} build worker`),
  });
});

test('fails with the place to get Node if that is missing', () => {
  const dotnet = process.env
    .PATH!.split(delimiter)
    .map((path) => join(path, 'dotnet'))
    .find(existsSync)!;
  expect(dotnetTest('on', { PATH: dirname(realpathSync(dotnet)) })).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('nodejs.org'),
  });
});
