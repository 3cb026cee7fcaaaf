import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, cpSync, existsSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { unpackTar } from 'modern-tar';
import { expect, inject, test } from 'vitest';
import manifest from '../../../package.json' with { type: 'json' };
import { TempProject } from '../../support/tempProject.ts';

/*
 * Runs each script of package.json through npm, with a small input, in a temporary project. These tests are among the journeys because
 * some scripts need Chromium or the built page. That page has already been built from the real sources, so the scripts that build one
 * get a minimal page here.
 */

const SITE_URL = 'https://example.org/lockstep/';
const UNFORMATTED = 'export const answer   =   42\n';

const withMinimalPage = (project: TempProject) =>
  project
    .write(
      'index.html',
      '<html lang="en"><title>Minimal page</title><script type="module" src="./main.js"></script></html>',
    )
    .write('main.js', 'console.log(42);\n');

function withBuiltPage(project: TempProject): TempProject {
  cpSync(inject('pageFolder'), join(project.folder, 'dist'), { recursive: true });
  return project;
}

/** Adds a Vitest project with one passing test for each of ours. Like ours, they leave slow and release files out of the quick tier. */
function withVitestProjects(project: TempProject): TempProject {
  const names = ['unit', 'components', 'alone', 'browser', 'journeys', 'engines', 'real'];
  for (const name of names) project.write(`${name}.test.js`, "test('adds', () => expect(1 + 1).toBe(2));");
  return project.write(
    'vitest.config.js',
    `const exclude = process.env.TEST_TIER === 'quick' ? ['*.{slow,release}.test.js'] : [];
    const toProject = (name) => ({ test: { name, include: [name + '.*.js'], exclude, globals: true } });
    export default { test: { projects: ${JSON.stringify(names)}.map(toProject) } };`,
  );
}

const withCheckedSources = (project: TempProject) =>
  project
    .write('tsconfig.json', '{ "files": ["answer.ts"] }')
    .write('tsconfig.page.json', '{ "files": ["answer.ts"], "compilerOptions": { "noEmit": true } }')
    .write('biome.json', '{ "files": { "includes": ["answer.ts"] }, "formatter": { "enabled": false } }')
    .write('knip.json', '{ "entry": ["answer.ts"], "project": ["src/**"], "include": ["files"], "vitest": false }')
    .write('answer.ts', "export { answer } from './src/common/utils/answer.js';\n")
    .write('src/common/utils/answer.ts', 'export const answer = 42;\n');

/** Runs a script that must succeed, and returns its output. */
async function run(project: TempProject, script: string, args: readonly string[] = [], env = {}): Promise<string> {
  const { status, output } = await project.npm(['run', script, '--', ...args], env);
  expect(status, output).toBe(0);
  return output;
}

async function fetchText(url: string): Promise<string> {
  const response = await fetch(url);
  expect(response.status, url).toBe(200);
  return response.text();
}

const SMOKE_TESTS: { readonly [script: string]: () => Promise<void> } = {
  async start() {
    const project = withMinimalPage(new TempProject('src'));
    const url = await project.serve('start');
    expect(await fetchText(url)).toContain('Minimal page');
    project.write('index.html', project.read('index.html').replace('Minimal page', 'Pulled page'));
    expect(await fetchText(await project.serve('start'))).toContain('Pulled page');
    expect(await project.npm(['start', '--port=8080'])).toEqual({
      status: 2,
      output: expect.stringContaining('node scripts/start.mjs'),
    });
  },

  async dev() {
    const url = await new TempProject('src', 'public', 'index.html', 'vite.config.ts').serve('dev');
    const entry = /src="[./]*(src\/[^"]+)"/.exec(await fetchText(url))?.[1];
    expect(await fetchText(`${url}${entry}`)).toContain('import ');
  },

  async build() {
    const project = withMinimalPage(new TempProject());
    await run(project, 'build');
    expect(project.read('dist/index.html')).toMatch(/assets\/.+\.js/);
  },

  async preview() {
    const project = withBuiltPage(new TempProject('src', 'vite.config.ts'));
    expect(await fetchText(await project.serve('preview'))).toBe(project.read('dist/index.html'));
  },

  async live() {
    const url = await withMinimalPage(new TempProject('src')).serve('live', '--host', '127.0.0.1');
    expect(await fetchText(url)).toContain('Minimal page');
  },

  async watch() {
    const url = await withMinimalPage(new TempProject('src')).write('logs/.keep', '').serve('watch', 'logs');
    expect(await fetchText(url)).toContain('Minimal page');
  },

  async test() {
    const project = withCheckedSources(withVitestProjects(new TempProject()));
    project.write('unit.test.js', "test('is quick', () => expect(process.env.TEST_TIER).toBe('quick'));");
    expect(await run(project, 'test')).toMatch(/✓ types.*✓ format and lint.*^5 passed, 0 failed$/ms);
    // A path selects tests of all tiers.
    expect(await project.npm(['test', '--', 'unit.test.js'])).toEqual({
      status: 1,
      output: expect.stringMatching(/unit.test.js: is quick\s+expected 'all' to be 'quick'.*^0 passed, 1 failed$/ms),
    });
    expect(await project.npm(['test', '--', 'alone.test.js', 'misspelt'])).toEqual({
      status: 1,
      output: expect.stringContaining('No test file has "misspelt" in its path'),
    });
    expect(await project.npm(['test', '--', 'alone.test.js', '-t', 'misspelt'])).toEqual({
      status: 1,
      output: expect.stringContaining('No test matches'),
    });
  },

  async 'test:slow'() {
    const project = withCheckedSources(withVitestProjects(new TempProject()));
    expect(await project.write('src/common/utils/unused.ts', 'export {};\n').npm(['run', 'test:slow'])).toEqual({
      status: 1,
      output: expect.stringMatching(/unused\.ts.*Failed: unused code/s),
    });
  },

  async 'test:release'() {
    const project = withCheckedSources(withVitestProjects(new TempProject()));
    project.write('unit.release.test.js', "test('packs', () => expect(process.env.TEST_TIER).toBe('quick'));");
    expect(await project.npm(['run', 'test:release'])).toEqual({
      status: 1,
      output: expect.stringMatching(/packs\s+expected 'release' to be 'quick'.*^0 passed, 1 failed$/ms),
    });
  },

  async 'test:dotnet'() {
    // Like a runtime without an SDK, this `dotnet` lists nothing.
    const project = new TempProject().write('bin/dotnet', '#!/bin/sh\n');
    chmodSync(join(project.folder, 'bin/dotnet'), 0o755);
    const PATH = [join(project.folder, 'bin'), process.env.PATH].join(delimiter);
    expect(await project.npm(['run', 'test:dotnet'], { PATH })).toEqual({
      status: 1,
      output: 'These tests need the .NET SDK 11 or newer: get it at https://dotnet.microsoft.com/download\n',
    });
  },

  async 'test:full'() {
    const project = withCheckedSources(withVitestProjects(new TempProject()));
    project.write('unit.slow.test.js', "test('is slow', () => expect(process.env.TEST_TIER).toBe('slow'));");
    project.write('unit.release.test.js', "test.each([1, 2])('is positive', (n) => expect(n).toBeGreaterThan(0));");
    expect(await run(project, 'test:full')).toMatch(
      /^5 passed, 0 failed$.*✓ unused code.*^1 passed, 0 failed$.*^2 passed, 0 failed$/ms,
    );
  },

  async 'test:unit'() {
    const output = await run(withCheckedSources(withVitestProjects(new TempProject())), 'test:unit');
    expect(output).toMatch(/^3 passed, 0 failed$/m);
    expect(output).not.toContain('browser tests');
  },

  async 'test:browsers'() {
    const output = await run(withVitestProjects(new TempProject()), 'test:browsers', ['--reporter=verbose']);
    expect(output.match(/\w+(?=\.test\.js)/g)).toEqual(['engines']);
  },

  async 'test:real'() {
    const output = await run(withVitestProjects(new TempProject()), 'test:real');
    expect(output.match(/\w+(?=\.test\.js)/g)).toEqual(['real']);
  },

  async 'test:watch'() {
    const project = withVitestProjects(new TempProject());
    const { waitForOutput } = project.start('test:watch', 'unit.test.js');
    await waitForOutput(/Waiting for file changes/);
    project.write('unit.test.js', "test.each([1, 2])('is positive', (n) => expect(n).toBeGreaterThan(0));");
    expect(await waitForOutput(/RERUN.*Tests .*?\)/s)).toContain('2 passed');
  },

  async sim() {
    const output = await run(new TempProject('src'), 'sim', ['run', 'naive', '--until-ms', '1000']);
    expect(JSON.parse(output)).toMatchObject({ endedAtMs: 1_000 });
  },

  async bench() {
    const project = new TempProject('src', 'bench', 'package-lock.json');
    const settings = ['user.name=Test', 'user.email=test@example.org', 'commit.gpgsign=false', 'core.autocrlf=false'];
    for (const command of [['init'], ['add', '.'], ['commit', '--no-verify', '--message=Baseline']])
      execFileSync('git', [...settings.flatMap((setting) => ['-c', setting]), ...command], {
        cwd: project.folder,
        stdio: 'pipe',
      });
    // A new version alone must not make the baseline install its own packages.
    project.write(
      'package-lock.json',
      project
        .read('package-lock.json')
        .replaceAll(
          `"version": "${manifest.version}",\n      "license": "CC0`,
          '"version": "99.0.0",\n      "license": "CC0',
        ),
    );
    // The baseline must run its own program: this one imports a file that the baseline doesn't have.
    project.write('src/added.ts', 'export {};\n');
    project.write('bench/answers.ts', `import '../src/added.ts';\n${project.read('bench/answers.ts')}`);
    // A field that the baseline doesn't have is no difference.
    project.write(
      'src/runs/analysis/run.ts',
      project.read('src/runs/analysis/run.ts').replace('final: { processes', 'final: { added: 1, processes'),
    );
    const output = await run(project, 'bench', ['against', 'HEAD', '--seeds', '1', '--only', 'naive']);
    expect(output).toMatch(/1 runs of 1 scenarios.*only one side has: work-queue.final.added.*all equal/s);
  },

  async paper() {
    const project = new TempProject('src', 'tests/paper', 'tests/support');
    const output = await run(project, 'paper', ['square-2017']);
    expect(output).toMatch(/^\| Scenario square-2017 makes its point.*yes \|$/m);
    expect(await run(project, 'paper', ['your-queue'])).toMatch(/^Not checked.*: your-queue\.$/m);
    expect(await project.npm(['run', 'paper', 'nothing-has-this-name'])).toMatchObject({ status: 2 });
  },

  async pins() {
    const project = new TempProject('src', 'tests/released');
    expect(await run(project, 'pins', ['show', 'run-output', '1.1.0'])).toContain('causeId');
    expect(await project.npm(['run', 'pins'])).toMatchObject({ status: 2 });
  },

  async probe() {
    const project = new TempProject('src');
    expect(await run(project, 'probe', ['playground', '1', '1'])).toMatch(
      /"status":".+"answer":\["[^"]+","Why\b.*i steps: 0 of 1/s,
    );
    expect(await project.npm(['run', 'probe'])).toMatchObject({ status: 2 });
  },

  async previews() {
    const project = withBuiltPage(new TempProject('src'));
    await run(project, 'previews', ['naive'], { SITE_URL });
    const picture = /og:image" content="([^"]+)"/.exec(project.read('dist/s/naive/index.html'))![1]!;
    expect(project.read(picture.replace(SITE_URL, 'dist/')).slice(1, 4)).toBe('PNG');
  },

  async demo() {
    const project = withBuiltPage(new TempProject()).write('docs/lockstep.gif', '');
    await run(project, 'demo');
    expect(project.read('docs/lockstep.gif').slice(0, 6)).toBe('GIF89a');
    for (const name of ['phone', 'program']) expect(project.read(`docs/${name}.png`).slice(1, 4)).toBe('PNG');
  },

  async package() {
    const project = withMinimalPage(new TempProject('src'));
    await run(project, 'package');
    const file = `dist/lockstep-${manifest.version}.tgz`;
    expect(project.read('dist/index.html')).toContain('<meta name="package"');
    // The page inside the package has no download beside it. Only a live server offers one, and adds the tag itself.
    const entries = await unpackTar(gunzipSync(readFileSync(join(project.folder, file))));
    const page = entries.find(({ header }) => header.name === 'package/dist/index.html');
    const packed = new TextDecoder().decode(page?.data);
    expect(packed).toContain('<title>Minimal page');
    expect(packed).not.toContain('<meta name="package"');
  },

  async 'one-file'() {
    const project = withBuiltPage(new TempProject('src'));
    expect(await run(project, 'one-file', [], { SITE_URL })).toContain('dist/lockstep.html');
    expect(project.read('dist/lockstep.html')).toContain(SITE_URL);
  },

  async gallery() {
    const project = new TempProject('src', 'tsconfig.json');
    await run(project, 'gallery', ['naive']);
    expect(project.read('gallery/index.html')).toMatch(/<svg.*naive/s);
  },

  async types() {
    const project = new TempProject()
      .write('tsconfig.json', '{ "files": ["answer.ts"] }')
      .write('answer.ts', 'export const answer: string = 42;\n');
    const { status, output } = await project.npm(['run', 'types']);
    expect(output).toMatch(/answer\.ts.*TS2322/);
    expect(status).not.toBe(0);
  },

  async check() {
    const project = new TempProject('biome.json').write('answer.ts', UNFORMATTED);
    expect(await project.npm(['run', 'check', 'answer.ts'])).toEqual({
      status: 1,
      output: expect.stringContaining('answer.ts format'),
    });
    expect(project.read('answer.ts')).toBe(UNFORMATTED);
  },

  async format() {
    const project = new TempProject('biome.json').write('answer.ts', UNFORMATTED);
    await run(project, 'format', ['answer.ts']);
    expect(project.read('answer.ts')).toBe('export const answer = 42;\n');
  },

  async prepare() {
    const project = withMinimalPage(new TempProject('src'));
    // The script only builds when npm packs the project.
    const { status, output } = await project.npm(['pack', '--dry-run']);
    expect(status, output).toBe(0);
    for (const file of ['dist/index.html', manifest.bin.lockstep])
      expect(existsSync(join(project.folder, file)), file).toBe(true);
  },
};

test('a global install without the dependencies says what to run instead', () => {
  const { status, stderr } = spawnSync(process.execPath, [join(import.meta.dirname, '../../../scripts/prepare.mjs')], {
    cwd: import.meta.dirname,
    env: { npm_command: 'install', npm_config_global: 'true' },
    encoding: 'utf8',
  });
  expect(status).toBe(1);
  expect(stderr).toMatch(/^.*`npm pack --allow-git=all`.*`npm install -g`.*\n$/);
});

test('a bad LIVE_URL ends the build with one sentence', async () => {
  const { status, output } = await new TempProject('src', 'vite.config.ts').npm(['run', 'build'], {
    LIVE_URL: 'workshop.example',
  });
  expect(status).toBe(1);
  expect(output).toMatch(/^LIVE_URL is "workshop.example": expected .*\n$/);
});

test('every script in package.json has a smoke test', () => {
  expect(Object.keys(SMOKE_TESTS).sort()).toEqual(Object.keys(manifest.scripts).sort());
});

test.each(Object.entries(SMOKE_TESTS))('npm run %s', (_, smokeTest) => smokeTest());
