import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { getRegion } from '#engine/recipes/getRegion.ts';
import { RECIPES } from '#engine/recipes/index.ts';
import { parseRegions } from '#engine/recipes/parseRegions.ts';
import { regions } from '#engine/recipes/regions.prepared.ts';

const readAll = (folder: string, extension: string) =>
  readdirSync(folder)
    .filter((name) => name.endsWith(extension))
    .map((name) => readFileSync(join(folder, name), 'utf8'))
    .join('\n');

const project = readFileSync('csharp/recipes/Recipes.csproj', 'utf8');
const blocks = Object.values(RECIPES)
  .flatMap((recipe) => recipe.blocks)
  .filter(({ language }) => language === 'csharp');

describe('parseRegions', () => {
  test.each(['\n', '\r\n'])('keeps only a region’s lines and their relative indentation, with %j', (newline) => {
    const source = ['{', '  #region a ', '  if (b)', '    c();', '', '  d();', '  #endregion a', '}'].join(newline);
    expect(parseRegions({ 'A.cs': source })).toEqual({ a: 'if (b)\n  c();\n\nd();' });
  });

  test.each([
    ['#region a\nb();', 'A.cs:1: the region a has no #endregion.'],
    ['#region a\n\n#endregion', 'A.cs:1: the region a has no code.'],
    ['#region a\n#region b', 'A.cs:2: expected #endregion before the next #region.'],
    ['#region', 'A.cs:1: expected a name after #region.'],
    ['b();\n#endregion', 'A.cs:2: expected #region before #endregion.'],
    ['  #region a\nb();', 'A.cs:2: expected at least the indentation of #region a.'],
  ])('rejects %j', (source, message) => {
    expect(() => parseRegions({ 'A.cs': source })).toThrow(message);
  });

  test('rejects a duplicate name', () => {
    const source = '#region a\nb();\n#endregion';
    expect(() => parseRegions({ 'A.cs': source, 'B.cs': source })).toThrow('B.cs:1: the region a is also at A.cs:1.');
  });
});

test('a missing region is an error', () => {
  expect(() => getRegion('back-off')).toThrow('No file in csharp/recipes has #region back-off.');
});

test('each region is used once', () => {
  const used = readAll('src/engine/recipes/topics', '.ts').match(/(?<=getRegion\(')[^']+/g);
  expect(used?.toSorted()).toEqual(Object.keys(regions).toSorted());
});

test('a C# block consists only of regions', () => {
  const longestFirst = Object.values(regions).toSorted((a, b) => b.length - a.length);
  const rests = blocks.map(({ code }) => longestFirst.reduce((rest, region) => rest.replace(region, ''), code));
  expect(rests.join('').trim()).toBe('');
});

test('exactly the uncompiled C# blocks are labelled “Not run”', () => {
  const uncompiled = Object.values(parseRegions({ Uncompiled: readAll('csharp/recipes/Uncompiled', '.cs') }));
  expect(blocks.filter(({ check }) => check.text === 'Not run')).toEqual(
    blocks.filter(({ code }) => uncompiled.some((region) => code.includes(region))),
  );
});

test('the project hides no warning, and no code, from the compiler', () => {
  expect(project).toContain('<Nullable>enable</Nullable>');
  expect(project).not.toMatch(/NoWarn|WarningsNotAsErrors|WarningLevel/);
  expect(readAll('csharp/recipes', '.cs')).not.toMatch(/#(pragma|nullable|if)\b|SuppressMessage/);
});

describe('a label names the version that was checked', () => {
  const listMentions = (isCompiled: boolean) =>
    [
      ...new Set(
        blocks.filter(({ check }) => (check.mark === 'compiled') === isCompiled).map(({ check }) => check.text),
      ),
    ]
      .flatMap((text) => [...text.matchAll(/(EF Core|\S+) (\d[\d.]*)/g)])
      .map(([, product = '', version]) => ({ product, version }))
      .filter(({ product }) => product !== 'PostgreSQL');

  test.each(listMentions(true))('the project compiles with $product $version', ({ product, version }) => {
    const name = product === 'EF Core' ? 'Microsoft.EntityFrameworkCore.Relational' : product;
    expect(project).toContain(`"${name}" Version="${version}.`);
  });

  test.each(listMentions(false))('the README’s sources list $product $version', ({ product, version }) => {
    const name = product === 'Microsoft.Extensions.Http.Resilience' ? 'dotnet/extensions' : product;
    expect(readFileSync('src/engine/recipes/README.md', 'utf8')).toContain(`${name} ${version}.`);
  });
});
