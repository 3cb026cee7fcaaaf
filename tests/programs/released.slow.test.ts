import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { prepareProject } from '#cli/build/csharpProject.ts';
import { typescript } from '#cli/build/typescript.ts';
import { readProgramLink } from '#page/state/programLink.ts';
import { parseRoute } from '#page/state/route.ts';
import { replayProgram } from '#runs/grader/programs/levels.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { listDistinctCases } from '../../scripts/pins/snapshots.ts';
import { readPins } from '../../scripts/pins/store.ts';
import { createRuleHost } from '../dotnet/support.ts';
import { runCommandLine } from '../support/commandLine.ts';
import { listFields } from '../support/jsonFields.ts';
import { findMissingNames } from '../support/releasedNames.ts';
import {
  listCallFields,
  listHarms,
  readSource,
  releasedPrograms,
  runReleasedLevels,
  summarizeRun,
} from '../support/releasedPrograms.ts';
import { createFolderWith } from '../support/tempFolder.ts';
import { compile } from './support.ts';

/* The programs and links that learners have from a release. `tests/dotnet/released.test.ts` has the same programs in C#. */

type Released = {
  /** `code` is the text of `good.ts`. */
  readonly commands: readonly {
    readonly line: string;
    readonly code: string;
    readonly status: number;
    readonly fields: readonly string[];
  }[];
  /** By path: the first line of a file that `build worker` wrote, by which it knows that it may replace the file. */
  readonly generatedFiles: { readonly [path: string]: string };
  /** Since 1.12.0: links to Raft runs that a learner has added faults to, and those faults' places in the script. */
  readonly ownFaultLinks?: { readonly [link: string]: readonly number[] };
};

const releases = readPins<Released>('programs');

describe.each(releasedPrograms)('$id of $version', (released) => {
  const program = findProgram(released.id)!;

  test('passes its levels, and its calls keep their fields and errors', async () => {
    const runs = await runReleasedLevels(released, compile(program, readSource(released, 'ts')));
    expect(listHarms(runs)).toEqual([]);
    expect(findMissingNames(listCallFields(runs), released.calls)).toEqual([]);
  });

  test.each(released.link ? [released.link] : [])('its link replays the same run from the tape alone', (link) => {
    const route = parseRoute(link);
    expect(route).toMatchObject({ page: 'build', id: released.id });
    const opened = readProgramLink(getWorld(program.world)!, program, route.query);
    if (!opened.ok) throw new Error(opened.problem.sentence);
    const { problem, code, level, scenario, viewMs } = opened.value;
    expect(problem).toBeUndefined();
    expect(code).toContain(`export ${program.library ? '' : 'async '}function ${released.id}(`);
    expect(viewMs?.toString() ?? null).toBe(route.query.get('t'));
    expect(summarizeRun(replayProgram(program, level, scenario))).toEqual(released.replay);
  });
});

const ownFaultLinks = listDistinctCases(releases, (release) => Object.entries(release.ownFaultLinks ?? {}));
test.each(ownFaultLinks)('a link of %s still tells the learner’s faults from the level’s', (_, [link, own]) => {
  const program = findProgram('raft')!;
  const opened = readProgramLink(getWorld(program.world)!, program, parseRoute(link).query);
  expect(opened).toMatchObject({ ok: true, value: { own } });
});

test('the programs pass a strict type check against the declarations that `build` writes', async () => {
  const compilerOptions = { strict: true, noEmit: true, target: 'es2022', module: 'nodenext', types: [] };
  const files = releasedPrograms.map((released) => ({ released, name: `${released.folder}/${released.id}.ts` }));
  const folder = createFolderWith({
    ...Object.fromEntries(files.map(({ released, name }) => [name, readSource(released, 'ts')])),
    'tsconfig.json': JSON.stringify({ compilerOptions }),
  });
  for (const { released, name } of files) {
    const file = { program: findProgram(released.id)!, name, path: join(folder, name) };
    await typescript.prepare(file, createRuleHost(folder));
  }
  const args = ['node_modules/typescript/bin/tsc', '--skipLibCheck', '-p', folder];
  expect(spawnSync(process.execPath, args, { encoding: 'utf8' })).toMatchObject({ stdout: '', status: 0 });
});

const commands = listDistinctCases(releases, (release) => release.commands).map(([, command]) => command);
test.each(commands)('$line exits with $status, and keeps its fields', async ({ line, code, status, fields }) => {
  const outcome = await runCommandLine(line, code);
  expect(outcome.status, outcome.said).toBe(status);
  expect(findMissingNames(listFields(JSON.parse(outcome.stdout || 'null')), fields)).toEqual([]);
});

const generatedFiles = listDistinctCases(releases, (release) => [release.generatedFiles]);
test.each(generatedFiles)('`build` updates the files that %s generated', async (_, files) => {
  const folder = createFolderWith(files);
  const host = createRuleHost(folder);
  const toFile = (name: string) => ({ program: findProgram('worker')!, name, path: join(folder, name) });
  await typescript.prepare(toFile('worker.ts'), host);
  prepareProject(toFile('Worker.cs'), '', host.csharpUrl);
  for (const [path, text] of Object.entries(files)) expect(readFileSync(join(folder, path), 'utf8')).not.toBe(text);
});
