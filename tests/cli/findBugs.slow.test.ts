import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { RuleHost } from '#cli/context.ts';
import { main } from '#cli/main.ts';
import { readProgramLink } from '#page/state/programLink.ts';
import { splitFragment } from '#page/state/route.ts';
import { getProgramWorld, replayProgram } from '#runs/grader/programs/levels.ts';
import { edit } from '#worlds/common/programs/edits.ts';
import { findProgram } from '#worlds/registry/programs.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep find '));
afterAll(() => rmSync(folder, { recursive: true }));

const engineUrl = new URL('../../node_modules/quickjs-wasi/quickjs.wasm', import.meta.url);
const raft = findProgram('raft')!;
const firstLevel = { ...raft.levels[0]!, seedCount: 1 };
const solution = raft.levels.at(-1)!.solution;
/** Passes the first level, although it has no log and saves nothing. */
const unfinished = firstLevel.solution;

// Grading all levels would take most of the time.
beforeEach(() => void vi.spyOn(raft, 'levels', 'get').mockReturnValue([firstLevel]));
afterEach(() => vi.restoreAllMocks());

async function build(line: string, code?: string, isTTY = false) {
  if (code !== undefined) writeFileSync(join(folder, 'raft.ts'), code);
  const output = { stdout: '', stderr: '' };
  const toSink = (name: keyof typeof output) => ({
    write(text: string) {
      output[name] += text;
      return true;
    },
    once() {},
    isTTY,
  });
  const ruleHost = { engineUrl, folder } as RuleHost;
  let nowMs = 0;
  const status = await main(['build', ...line.split(' ')], {
    now: () => (nowMs += 1_000),
    stdout: toSink('stdout'),
    stderr: toSink('stderr'),
    ruleHost,
  });
  return { status, ...output };
}

it.each([
  ['raft never.ts --runs 5', '--find-bugs'],
  ['raft never.ts --seed 5', '--find-bugs'],
  ['raft never.ts --find-bugs --runs 0', '--runs'],
  ['raft never.ts --find-bugs --runs 1e3', '--runs'],
  ['raft never.ts --find-bugs --runs 1000001', '--runs'],
  ['raft never.ts --find-bugs --seed -1', '--seed'],
  ['raft never.ts --find-bugs --seed 4294967296', '--seed'],
  ['raft never.ts --find-bugs --watch', 'Find bugs'],
  ['worker never.ts --find-bugs', 'only Raft'],
  ['client never.ts --runs 5', 'only Raft'],
])('refuses %s, and creates nothing', async (line, pointer) => {
  expect(await build(line)).toEqual({ status: 2, stdout: '', stderr: expect.stringContaining(pointer) });
  expect(existsSync(join(folder, 'never.ts'))).toBe(false);
});

it('doesn’t search a file that doesn’t compile', async () => {
  expect(await build('raft raft.ts --find-bugs', 'const = 1;')).toMatchObject({ status: 2, stdout: '' });
});

it('exits with 1 for a bug that the levels miss, and its link replays the failure', async () => {
  const json = await build('raft raft.ts --find-bugs --json --seed 7', unfinished);
  const { passed, search } = JSON.parse(json.stdout);
  expect({ status: json.status, passed }).toEqual({ status: 1, passed: true });
  expect(search).toMatchObject({ seed: 7, maxRuns: 300, runs: search.passedRuns + search.skippedRuns + 1 });
  const link = readProgramLink(getProgramWorld(raft), raft, splitFragment(search.bug.link).query);
  if (!link.ok) throw new Error(link.problem.sentence);
  expect(link.value.level.plan).toEqual(search.bug.plan);
  const replayed = replayProgram(raft, link.value.level, link.value.scenario);
  expect(replayed.harms.find(Boolean)?.sentence).toBe(search.bug.sentence);
  expect(search.bug.steps).toMatchObject(replayed.steps!.map(({ kind, text }) => ({ kind, text })));

  const { status, stdout, stderr } = await build('raft raft.ts --find-bugs --seed 7 --base https://example.org/');
  expect({ status, stderr }).toEqual({ status: 1, stderr: '' });
  for (const { text } of search.bug.steps) expect(stdout).toContain(text);
  expect(stdout).toContain(search.bug.sentence);
  expect(stdout).toContain(`https://example.org/${search.bug.link}\n`);
});

it('reports a mistake that only the search reaches as a bug, with its line', async () => {
  const code = edit(solution, ['state.log.push({', 'state.missing.push({']);
  const line = code.split('\n').findIndex((text) => text.includes('state.missing')) + 1;
  const { status, stdout } = await build('raft raft.ts --find-bugs', code);
  expect(status).toBe(1);
  expect(stdout).toMatch(new RegExp(`Found a bug.*line ${line}\\b`, 's'));
});

it('exits with 1 for an endless loop that only the search reaches', async () => {
  const code = edit(solution, ['state.log.push({', 'for (;;); state.log.push({']);
  const { status, stdout } = await build('raft raft.ts --find-bugs --runs 2 --json', code);
  expect(status).toBe(1);
  expect(JSON.parse(stdout).search).toMatchObject({ skippedRuns: 0, bug: { line: expect.any(Number) } });
});

it.each([
  { where: 'peers.length > 2', status: 0 },
  { where: 'true', status: 2 },
])(
  'exits with $status if runs stop at a limit where $where, links to one, and shows no tick',
  async ({ where, status }) => {
    const code = edit(solution, [
      'state.log.push({',
      `if (${where}) setInterval(() => {}, 0.1), setInterval(() => {}, 0.1); state.log.push({`,
    ]);
    const json = await build('raft raft.ts --find-bugs --runs 6 --json', code);
    const { search } = JSON.parse(json.stdout);
    expect(search).toMatchObject({ bug: null, passedRuns: 6 - search.skippedRuns });
    const link = readProgramLink(getProgramWorld(raft), raft, splitFragment(search.skipReason.link).query);
    expect(link).toMatchObject({ value: { code, level: { plan: search.skipReason.plan } } });

    const text = await build('raft raft.ts --find-bugs --runs 6 --base https://example.org/');
    const report = text.stdout.slice(text.stdout.indexOf('Searching'));
    expect([json.status, text.status]).toEqual([status, status]);
    expect(report).toContain(`https://example.org/${search.skipReason.link}\n`);
    expect(report).not.toContain('✓');
  },
);

it('searches after a failed level, and exits with 1 without a bug', async () => {
  const checks = [{ ...firstLevel.checks[0]!, findHarm: () => ({ atMicros: 0, sentence: 'Fails.' }) }];
  vi.spyOn(raft, 'levels', 'get').mockReturnValue([{ ...firstLevel, checks }]);
  const { status, stdout } = await build('raft raft.ts --find-bugs --runs 2 --json', solution);
  expect(status).toBe(1);
  expect(JSON.parse(stdout)).toMatchObject({ passed: false, search: { seed: 1, passedRuns: 2, bug: null } });
});

it('exits with 0 if it finds nothing, explains the method, and shows progress on a terminal', async () => {
  vi.stubEnv('TERM', 'xterm');
  const { status, stdout, stderr } = await build('raft raft.ts --find-bugs --runs 3', solution, true);
  expect(status).toBe(0);
  expect(stdout).toContain('3 runs passed');
  expect(stdout).toContain(raft.search!.method.text);
  expect(stderr).toContain('2 of 3 runs');
  expect(stderr.endsWith('\r\u001b[K')).toBe(true);
});

it('mentions the flag only once all levels pass, and has no search in its JSON without it', async () => {
  expect((await build('raft raft.ts', raft.starter)).stdout).not.toContain('--find-bugs');
  expect((await build('raft raft.ts', solution)).stdout).toContain('--find-bugs');
  expect(JSON.parse((await build('raft raft.ts --json')).stdout)).not.toHaveProperty('search');
});
