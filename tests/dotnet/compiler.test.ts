import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { csharp } from '#cli/build/csharp.ts';
import type { Compiler } from '#cli/build/language.ts';
import { getLevelScenario, runProgram } from '#runs/grader/programs/levels.ts';
import type { OpenHost } from '#runs/grader/programs/runtime.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { createFolderWith } from '../support/tempFolder.ts';
import { createRuleHost, expectDotnet, POLLY_VERSION, setUpCompiler } from './support.ts';

const program = findProgram('worker')!;
const level = program.levels[0]!;
const BUILD = ['build', '--disable-build-servers'];

/** The statement is on line 5. */
const createWorker = (statement: string) => `class Worker(QueueClient queue)
{
    public async Task RunAsync()
    {
        ${statement}
        await queue.ReceiveAsync();
    }
}`;

const run = (open: OpenHost) => runProgram(program, level, getLevelScenario(program, level, 1), open);

async function prepare(folder: string, name: string): Promise<Compiler> {
  const compiler = await csharp.prepare({ program, name, path: join(folder, name) }, createRuleHost(folder));
  onTestFinished(compiler.close);
  return compiler;
}

async function findFirstCallLine(compiler: Compiler, code: string) {
  const compiled = await compiler.compile(code);
  const { calls } = await run(compiled.open).finally(compiled.close);
  return calls[0]?.lines[0];
}

describe('diagnostics', () => {
  const project = setUpCompiler(program);

  test.each([
    [createWorker('missing();'), 5, "The name 'missing' does not exist in the current context (CS0103)."],
    [createWorker('var count = 1'), 5, '; expected'],
    [`using Polly;\n${createWorker('')}`, 1, 'dotnet add "Lockstep.csproj" package'],
    [`Console.WriteLine();\n${createWorker('')}`, undefined, 'top-level statements'],
    [`class App { static void Main() {} }\n${createWorker('')}`, undefined, 'remove the Main method'],
  ])('reports mistake %# in English, at its line', async (code, line, text) => {
    vi.stubEnv('LC_ALL', 'de_DE.UTF-8');
    vi.stubEnv('DOTNET_CLI_UI_LANGUAGE', 'de');
    await expect(project.compile(code)).rejects.toMatchObject({ line, message: expect.stringContaining(text) });
  });

  test('warns about an unawaited call, unless its task is discarded', async () => {
    const { warnings } = await run(
      await project.compile(createWorker('queue.ReceiveAsync();\n_ = queue.ReceiveAsync();')),
    );
    expect(warnings).toEqual([{ line: 5, sentence: expect.stringContaining('Nothing awaits') }]);
  });

  test('reports a broken project, and recovers once it is repaired', async () => {
    const path = (await project.prepare()).dependencies[0]!;
    const original = readFileSync(path, 'utf8');
    const compileWith = (xml: string) => {
      writeFileSync(path, original.replace('</PropertyGroup>', `<RestoreSources>.</RestoreSources>$&${xml}`));
      return project.compile(createWorker(''));
    };
    await expect(compileWith('<ItemGroup>')).rejects.toThrow(/^Lockstep\.csproj can’t be built: .*ItemGroup.*$/);
    await expect(
      compileWith('<ItemGroup><PackageReference Include="Absent" Version="1.0.0" /></ItemGroup>'),
    ).rejects.toThrow(/Lockstep\.csproj can’t be restored: .*Absent.*\(NU1101\)\.$/);
    expect((await run(await compileWith(''))).warnings).toEqual([]);
  });
});

test('works beside and below another project, which still builds', async () => {
  const onlyForApp = (name: string) =>
    `<Project><Target Name="${name}" BeforeTargets="Build"><Error Condition="$(MSBuildProjectName) != App" /></Target></Project>`;
  const folder = createFolderWith({
    'App.csproj': `<Project Sdk="Microsoft.NET.Sdk"><PropertyGroup>
      <TargetFramework>net$(BundledNETCoreAppTargetFrameworkVersion)</TargetFramework>
    </PropertyGroup></Project>`,
    'Directory.Build.props': onlyForApp('Props'),
    'Directory.Build.targets': onlyForApp('Targets'),
    'Directory.Packages.props':
      '<Project><PropertyGroup><ManagePackageVersionsCentrally>true</ManagePackageVersionsCentrally></PropertyGroup></Project>',
  });
  const beside = await prepare(folder, 'Worker.cs');
  expect(await findFirstCallLine(beside, readFileSync(join(folder, 'Worker.cs'), 'utf8'))).toBeDefined();

  await prepare(folder, 'my lab/Copy.cs');
  const below = await prepare(folder, 'my lab/Worker.cs');
  const lab = dirname(below.dependencies[0]!);
  await expectDotnet(['add', 'package', 'Polly.Core', '--version', POLLY_VERSION], lab);
  expect(readFileSync(join(folder, 'Directory.Packages.props'), 'utf8')).not.toContain('Polly');
  expect(await findFirstCallLine(below, createWorker('_ = new Polly.Retry.RetryStrategyOptions();'))).toBe(6);

  // This is the build that an editor sees.
  const items = await expectDotnet([...BUILD, '-target:Build', '-getItem:Compile'], lab);
  expect(items).toContain('Worker.cs');
  await expectDotnet(BUILD, folder);
});

test('compiles two copies at once, whatever the folder’s name and neighbours', async () => {
  const root = createFolderWith({
    'global.json': '{ "sdk": { "version": "6.0.100" } }',
    '.editorconfig': '[*.cs]\ndotnet_diagnostic.CS4014.severity = error',
  });
  const folder = join(root, "C# it's ü, a;b $(c) @(d) %20 &");
  const [first, second] = await Promise.all([prepare(folder, 'Worker.cs'), prepare(folder, 'Worker; 2.cs')]);
  writeFileSync(join(folder, 'my-rule.cs'), 'Console.WriteLine();');
  const lines = await Promise.all([
    findFirstCallLine(first, createWorker('')),
    findFirstCallLine(second, createWorker('queue.ReceiveAsync();')),
  ]);
  expect(lines).toEqual([6, 5]);
});

test('closing aborts a compilation, and leaves no process or output', async () => {
  const folder = createFolderWith({});
  vi.stubEnv('TMPDIR', folder);
  // Vitest restores it only before the next test, after the next file has been collected.
  onTestFinished(() => void vi.unstubAllEnvs());
  const listProcesses = () => execFileSync('ps', ['-A', '-ww', '-o', 'ppid=,args='], { encoding: 'utf8' });
  const listOutput = () => readdirSync(folder).filter((name) => name.startsWith('lockstep-csharp-'));
  const compiler = await prepare(folder, 'Worker.cs');
  const outcome = compiler.compile(createWorker('')).catch((error: Error) => error.message);
  const [, pipeName] = new RegExp(`^ *${process.pid} .*-pipename:(\\S+)`, 'm').exec(listProcesses())!;
  expect(listProcesses()).toContain(folder);
  expect(listOutput()).toHaveLength(1);
  await compiler.close();
  expect(await outcome).toBe('The compilation was stopped.');
  expect(listProcesses()).not.toContain(pipeName);
  expect(listProcesses()).not.toContain(folder);
  expect(listOutput()).toEqual([]);
});
