import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { createFolderWith } from '../support/tempFolder.ts';
import { expectDotnet, POLLY_VERSION } from './support.ts';

const read = (path: string) => readFileSync(join('csharp', path), 'utf8');

const SETTINGS = `
    <NuGetAudit>false</NuGetAudit>
  </PropertyGroup>
  <ItemGroup>
    <Compile Include="programs/**/*.cs;examples/**/*.cs" />
    <PackageReference Include="Polly.Core" Version="${POLLY_VERSION}" />
  </ItemGroup>`;

test('the host, the programs and the examples have no warning, and are formatted', async () => {
  const files: { [path: string]: string } = {
    '.editorconfig': read('.editorconfig'),
    'Lockstep.csproj': read('project/Lockstep.csproj')
      .replaceAll('.lockstep/', '')
      .replace('</PropertyGroup>', SETTINGS),
    'Lockstep.props': read('project/Lockstep.props'),
    'Lockstep.targets': read('project/Lockstep.targets'),
    'Test.targets': read('project/Test.targets'),
  };
  const sources = readdirSync('csharp', { recursive: true, encoding: 'utf8' }).filter((path) =>
    /^(host|programs|examples)\b.*\.cs$/.test(path),
  );
  // Programs share their class names, so each gets a namespace. That adds 2 to the reported line numbers.
  for (const [index, path] of sources.entries())
    files[path] = path.startsWith('host') ? read(path) : `namespace Program${index};\n\n${read(path)}`;
  const folder = createFolderWith(files);
  await expectDotnet(['build', '--disable-build-servers', '-warnaserror'], folder);
  await expectDotnet(['format', '--verify-no-changes', '--no-restore'], folder);
});
