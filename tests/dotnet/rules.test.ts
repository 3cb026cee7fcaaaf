import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'vitest';
import { csharpInterfaces } from '#engine/curriculum/reference/csharp.ts';
import { catalogue } from '#worlds/registry/library.ts';
import type { Params } from '#worlds/work-queue/model/parameters.ts';
import { generateRule } from '#worlds/work-queue/teaching/exercises/afterFailure/fromSettings.ts';
import { createFolderWith } from '../support/tempFolder.ts';
import { expectDotnet } from './support.ts';

const PROJECT = `
<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup>
    <TargetFramework>net11.0</TargetFramework>
    <ImplicitUsings>enable</ImplicitUsings>
    <Nullable>enable</Nullable>
  </PropertyGroup>
</Project>`;

const SETTINGS: readonly Partial<Params>[] = [
  ...(['none', 'immediate', 'requeue'] as const).map((retryStrategy) => ({ retryStrategy })),
  ...(['none', 'full', 'equal', 'decorrelated'] as const).flatMap((jitter): Partial<Params>[] => [
    { retryStrategy: 'exponential', jitter, backoffMaxDoublings: 0 },
    { retryStrategy: 'exponential', jitter, backoffMaxDoublings: 2, backoffFactor: 1.5, maxAttempts: 0 },
  ]),
];

/** The page puts these lines into the starter's method. */
function generateClass(settings: Partial<Params>, index: number): string {
  const { parameters } = catalogue.presets.find(({ preset }) => preset === 'retry-at-once')!;
  return `class Generated${index} : IWorkDistributor {
    public Decision AfterFailure(IWorkItem item, int attempt, double random) {
      ${generateRule({ ...(parameters as Params), ...settings }).csharp.join('\n')}
    }
  }`;
}

test('the rules, those generated from settings, and the recorder compile without a warning', async () => {
  const seriesInterfaces = csharpInterfaces.map(
    ({ name, series }) => `public interface ${name} { ${series.join(' ')} }`,
  );
  const files: { [path: string]: string } = {
    'Rules.csproj': PROJECT,
    'Generated.cs': ['namespace after_failure;', ...SETTINGS.map(generateClass)].join('\n'),
    'Core.cs': ['namespace Core;', ...seriesInterfaces].join('\n'),
    'Recording.cs': readFileSync('csharp/Recording.cs', 'utf8'),
  };
  // Rules share their class names, so each folder gets a namespace.
  for (const path of readdirSync('csharp/rules', { recursive: true, encoding: 'utf8' })) {
    if (!path.endsWith('.cs')) continue;
    const namespace = dirname(path).replaceAll('-', '_');
    files[path] = `namespace ${namespace}; ${readFileSync(join('csharp/rules', path), 'utf8')}`;
  }
  await expectDotnet(['build', '--disable-build-servers', '-warnaserror'], createFolderWith(files));
});
