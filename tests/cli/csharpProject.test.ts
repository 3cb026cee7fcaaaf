import { appendFileSync, copyFileSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { csharp } from '#cli/build/csharp.ts';
import { prepareProject } from '#cli/build/csharpProject.ts';
import { chooseSdk } from '#cli/build/dotnet.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { createRuleHost } from '../dotnet/support.ts';
import { createFolderWith } from '../support/tempFolder.ts';

const STARTER = 'class Worker;\n';
const program = findProgram('worker')!;
const read = (...path: string[]) => readFileSync(join(...path), 'utf8');
const prepare = (folder: string, name = 'Worker.cs') =>
  prepareProject({ program, name, path: join(folder, name) }, STARTER, createRuleHost(folder).csharpUrl);

test.each([
  ['my-rule.cs', 'Worker.cs', 'Lockstep.csproj', false],
  ['Lockstep.cs', 'Worker.cs', 'Lockstep.csproj', false],
  ['App.csproj', 'Worker.cs', '.lockstep/Lockstep.csproj', true],
  ['Lockstep.csproj', 'Worker.cs', '.lockstep/Lockstep.csproj', true],
  ['App.fsproj', 'Worker.cs', '.lockstep/Lockstep.csproj', false],
  ['App.sln', 'Worker.cs', '.lockstep/Lockstep.csproj', false],
  ['App.slnx', 'Worker.cs', '.lockstep/Lockstep.csproj', false],
  ['App.csproj', 'a/b/Worker.cs', 'a/b/Lockstep.csproj', true],
])('keeps %s, and gives %s the project %s', (existing, name, project, isGuarded) => {
  const folder = createFolderWith({ [existing]: 'mine' });
  expect(prepare(folder, name).path).toBe(join(folder, project));
  expect(read(folder, existing)).toBe('mine');
  expect(read(folder, name).startsWith('#if LOCKSTEP')).toBe(isGuarded);
  expect(prepare(folder, name)).toMatchObject({ path: join(folder, project), notices: [] });
});

test('says how to hide an existing file from a surrounding project', () => {
  const folder = createFolderWith({ 'App.csproj': '', 'Worker.cs': 'mine' });
  expect(prepare(folder).notices[0]).toMatch(/App\.csproj.*#if LOCKSTEP/);
  expect(read(folder, 'Worker.cs')).toBe('mine');
});

test('keeps an edited and renamed project, also after an editor has added a solution', () => {
  const folder = createFolderWith({});
  const path = join(folder, 'Mine.csproj');
  renameSync(prepare(folder).path, path);
  appendFileSync(path, '<!-- mine -->');
  writeFileSync(join(folder, 'Mine.sln'), '');
  expect(prepare(folder)).toMatchObject({ path, notices: [] });
  expect(read(path)).toContain('<!-- mine -->');
});

test('updates and deletes only its own files', () => {
  const folder = createFolderWith({});
  prepare(folder);
  const host = join(folder, '.lockstep/host');
  const names = readdirSync(host);
  const path = join(host, names[0]!);
  const current = read(path);
  appendFileSync(path, 'class Outdated;');
  copyFileSync(path, join(host, 'Obsolete.cs'));
  writeFileSync(join(host, 'Mine.cs'), 'mine');
  expect(prepare(folder).notices).toEqual([expect.stringMatching(/updated.*\.lockstep/i)]);
  expect(read(path)).toBe(current);
  expect(readdirSync(host).sort()).toEqual([...names, 'Mine.cs'].sort());

  writeFileSync(path, 'mine');
  expect(() => prepare(folder)).toThrow(names[0]);
  expect(read(path)).toBe('mine');
});

test('creates nothing without an SDK', async () => {
  const folder = createFolderWith({});
  vi.stubEnv('PATH', folder);
  const file = { program, name: 'new/Worker.cs', path: join(folder, 'new/Worker.cs') };
  await expect(csharp.prepare(file, createRuleHost(folder))).rejects.toThrow('https://dotnet.microsoft.com/download');
  expect(readdirSync(folder)).toEqual([]);
});

test('chooses the newest SDK, and refuses an old one or a bare runtime', () => {
  expect(chooseSdk('8.0.408 [/a b]\r\n11.0.100-rc.1 [/a b]\r\n').folder).toBe(join('/a b', '11.0.100-rc.1'));
  expect(() => chooseSdk('8.0.408 [/sdk]\n10.0.401 [/sdk]\n')).toThrow('11 or newer, but the newest here is 10.0.401');
  expect(() => chooseSdk('')).toThrow('none was found');
});
