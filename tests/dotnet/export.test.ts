import { execFile } from 'node:child_process';
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { main } from '#cli/main.ts';
import { createFolderWith } from '../support/tempFolder.ts';
import { createRuleHost, expectDotnet, POLLY_VERSION } from './support.ts';

const run = promisify(execFile);
const read = (path: string) => readFileSync(path, 'utf8');

const BUILD_OPTIONS = ['--disable-build-servers', '-warnaserror', '-p:NuGetAudit=false'];

/** Exports `Mine.cs`, and returns the path of its assembly. */
async function exportAndBuild(id: string, files: { readonly [path: string]: string }): Promise<string> {
  const folder = createFolderWith(files);
  const project = join(folder, 'my project');
  const streams = { stdout: { write: () => true, once: () => {} }, stderr: process.stderr };
  expect(await main(['export', id, 'Mine.cs', project], { ...streams, ruleHost: createRuleHost(folder) })).toBe(0);
  await expectDotnet(['build', ...BUILD_OPTIONS, '-o', 'bin'], project);
  return join(project, 'bin', 'App.dll');
}

test('an exported worker compiles, whatever repository surrounds it', async () => {
  await exportAndBuild('worker', {
    'Mine.cs': `${read('csharp/programs/worker/bad-day.cs')}\nrecord Message;\nrecord Settings;`,
    'Directory.Build.props': 'broken',
    'Directory.Build.targets': 'broken',
    'Directory.Packages.props': 'broken',
  });
});

test('an exported coordinator runs as a service, with its logger, further files and packages', async () => {
  const items = `<ItemGroup>
    <Compile Include="my parts/*.cs" />
    <Using Include="Polly" />
    <PackageReference Include="Polly.Core" Version="${POLLY_VERSION}" />
  </ItemGroup>`;
  const assembly = await exportAndBuild('coordinator', {
    'Lockstep.csproj': read('csharp/project/Lockstep.csproj').replace('</PropertyGroup>', `$&${items}`),
    '.lockstep/Lockstep.props': read('csharp/project/Lockstep.props'),
    '.lockstep/Lockstep.targets': read('csharp/project/Lockstep.targets'),
    '.lockstep/Test.targets': read('csharp/project/Test.targets'),
    'my parts/Solution.cs': read('csharp/programs/coordinator/bad-day.cs').replace('Coordinator', 'Solution'),
    'Mine.cs': `#if LOCKSTEP
      namespace Company;
      class Leader(StorageClient storage, TimeProvider time, Random random, ILogger<Leader> logger, int count = 3)
        : BackgroundService {
        protected override async Task ExecuteAsync(CancellationToken ct) {
          await ResiliencePipeline.Empty.ExecuteAsync(async _ => await Task.Yield(), ct);
          logger.LogDebug("{Class} {Count} {IsReal}", nameof(Solution), count, time == TimeProvider.System);
          throw new FormatException(); } }
      #endif`,
  });
  const start = (address: string) =>
    run('dotnet', [assembly], { env: { ...process.env, LOCK_URLS: address, STORAGE_URLS: address } });
  // This program makes no call, so nothing connects to the address.
  await expect(start('http://127.0.0.1:0')).rejects.toMatchObject({
    code: 1,
    stdout: expect.stringContaining('Solution 3 True'),
    stderr: expect.stringContaining('FormatException'),
  });
  await expect(start('')).rejects.toMatchObject({ code: 2, stderr: expect.stringContaining('LOCK_URLS') });
});

/** Each client's class and methods, without layout, attributes and `async`. */
function listSignatures(code: string): readonly string[] {
  const signatures = code.match(/public sealed class \w+|public (async )?Task[^)]+\)/g) ?? [];
  return signatures.map((signature) => signature.replace(/async |\[\w+\]|\s/g, '')).sort();
}

test.each([
  { id: 'coordinator', hostFile: 'CoordinatorApi.cs' },
  { id: 'worker', hostFile: 'WorkerApi.cs' },
])('the $id’s real clients have the same methods as the simulated ones', ({ id, hostFile }) => {
  const folder = `examples/csharp/${id}/adapters`;
  const clients = readdirSync(folder).filter((name) => name.includes('Client'));
  const code = clients.map((name) => read(join(folder, name))).join('');
  expect(listSignatures(code)).toEqual(listSignatures(read(`csharp/host/${hostFile}`)));
});

test('the adapters are formatted', async () => {
  const folder = createFolderWith({ '.editorconfig': read('csharp/.editorconfig') });
  cpSync('examples/csharp', folder, { recursive: true });
  await expectDotnet(['format', 'whitespace', '--folder', '--verify-no-changes'], folder);
});
