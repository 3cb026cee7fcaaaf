import { describe, expect, test } from 'vitest';
import { COMMAND_NAMES, COMMAND_TABLE } from '#cli/commandTable.ts';
import { getOptionName } from '#cli/options.ts';
import { isBroken } from '#runs/analysis/run.ts';
import { CALM_AND_FAILING } from '../support/calmAndFailing.ts';
import { runCli } from '../support/runCli.ts';

const { compare, ...base } = JSON.parse(CALM_AND_FAILING);
const { first: calm, second: failing } = compare;

/** The base scenario loses no job, unless `failureProbability` is given. */
const createComparison = (first: object, second: object, failureProbability = 0) => ({
  ...base,
  parameters: { ...base.parameters, failureProbability },
  compare: { first, second },
});
const comparison = createComparison(calm, failing);

const sim = (line: string, scenario: object = comparison) => runCli(line.split(' '), JSON.stringify(scenario));
const readJson = async (line: string, scenario?: object) => JSON.parse((await sim(line, scenario)).stdout);

test('every command that runs a scenario takes --side', () => {
  const without = COMMAND_NAMES.filter((name) => {
    const options = Object.keys(COMMAND_TABLE[name].options).map(getOptionName);
    return options.includes('--seed') && !options.includes('--side');
  });
  // The seed of `build` is that of its search for bugs.
  expect(without).toEqual(['build', 'link', 'open']);
});

test('link and open keep both sides', async () => {
  const link = (await sim('link -')).stdout.trim();
  expect((await readJson(`open ${link}`)).compare).toMatchObject(compare);
});

describe.each(['run', 'sweep'])('%s --fail-on-broken', (command) => {
  test.each([
    ['the first side', 1, createComparison(failing, calm)],
    ['the second side', 1, comparison],
    ['a setting that both sides override', 0, createComparison(calm, { ...calm, label: 'Quiet' }, 1)],
  ])('with a violation by %s exits with %i', async (_, status, scenario) => {
    expect((await sim(`${command} - --fail-on-broken`, scenario)).status).toBe(status);
  });

  test.each([
    ['first', 0],
    ['second', 1],
  ])('--side %s prints one run, and exits with %i', async (side, expected) => {
    const { status, stdout } = await sim(`${command} - --fail-on-broken --side ${side}`);
    expect([status, isBroken(JSON.parse(stdout))]).toEqual([expected, expected === 1]);
  });
});

describe('sweep', () => {
  test('finds a stale read that only one side allows', async () => {
    const { status, stdout } = await sim('sweep tests/cli/staleRead.json --seeds 7..7 --fail-on-broken');
    const { first, second } = JSON.parse(stdout);
    expect([status, isBroken(first), isBroken(second)]).toEqual([1, true, false]);
  });

  test('keeps the base scenario in the top-level fields', async () => {
    const scenario = createComparison(calm, failing, 1);
    const { first, second, ...line } = await readJson('sweep - --hash', scenario);
    expect(line).toEqual(await readJson('sweep - --hash', { ...scenario, compare: undefined }));
    expect(new Set([line.hash, first.hash, second.hash]).size).toBe(3);
  });

  test.each([
    ['sweep - --hash', 'run - --hash'],
    ['sweep - --hash --seeds 3', 'run - --hash --seed 3'],
    ['sweep - --hash --vary failureProbability=1', 'run - --hash --set failureProbability=1'],
  ])('%s has the sides of %s', async (sweep, run) => {
    const script = [{ atMs: 500, do: 'crash', target: 'worker-1' }];
    const file = createComparison({ ...calm, script }, { ...failing, seed: 9 });
    const [line, results] = [await readJson(sweep, file), await readJson(run, file)];
    for (const side of ['first', 'second']) {
      const { scenario, final: _, ...outcome } = results[side];
      expect(line[side]).toEqual({ seed: scenario.seed, ...outcome });
    }
  });
});

test('tell prints one side after the other', async () => {
  const [first, second] = [await sim('tell - --side first'), await sim('tell - --side second')];
  expect(first.stdout).toMatch(/ · Calm · .*holds +No job is lost/s);
  expect(second.stdout).toMatch(/ · Failing · .*violated +No job is lost/s);
  expect((await sim('tell -')).stdout).toBe(`${first.stdout}\n${second.stdout}`);
});

test('tell --short --side prints the captions of that side alone', async () => {
  expect(await sim('tell - --short --side first')).toEqual(
    await sim('tell - --short', { ...comparison, compare: undefined }),
  );
});

describe.each([
  ['shrink - --runs 5', 0, 1],
  ['search - --seeds 1 --faults pause --longest-ms 1 --guarantee noJobLost', 1, 0],
])('%s', (line, found, notFound) => {
  test('goes on to the second side if the first violates nothing', async () => {
    const { status, stdout, stderr } = await sim(line);
    expect(status).toBe(found);
    expect(stderr).toMatch(/^Calm: .*\nFailing: /);
    expect(isBroken(await readJson('run -', JSON.parse(stdout)))).toBe(true);
    expect((await sim(`${line} --side first`)).status).toBe(notFound);
  });

  test('names the side that it did not try', async () => {
    expect((await sim(line, createComparison(failing, calm))).stderr).toMatch(/“Calm”.*--side second/);
  });
});

test('weak finds a weakness that only the second side has', async () => {
  const scenario = createComparison({ label: 'Failing', parameters: { failureProbability: 1 } }, calm);
  const line = 'weak - --fault crash --until-ms 4s';
  const [first, second] = [await sim(`${line} --side first`, scenario), await sim(`${line} --side second`, scenario)];
  expect([first.status, second.status]).toEqual([1, 0]);
  expect(second.stdout).toMatch(/^Calm:\n {2}A crash/);
  expect(await sim(line, scenario)).toMatchObject({ status: 0, stdout: `${first.stdout}\n${second.stdout}` });
});

test('compare says which side it takes of a comparison beside another scenario', async () => {
  const first = await sim('compare - naive');
  expect(first.stderr).toMatch(/“Calm”.*--side second/);
  expect(first.stdout).toMatch(/^No job is lost +holds/m);
  expect((await sim('compare - naive --side second')).stdout).toMatch(/^No job is lost +violated/m);
});

test.each(['compare - --side first', 'compare naive herd --side second', 'compare - naive --side left'])(
  '%s is refused',
  async (line) => {
    expect(await sim(line)).toEqual({ status: 2, stdout: '', stderr: expect.stringMatching(/^--side .*expected/) });
  },
);

describe('--json for a healthy run', () => {
  const noAnswer = { question: null, steps: [], failures: [] };

  test.each([
    ['why - --side first', 2, noAnswer],
    ['why - --side first --at 1s', 2, noAnswer],
    ['why - --side first --about noJobLost', 2, noAnswer],
    ['why - --set failureProbability=0', 2, { ...noAnswer, second: noAnswer }],
    ['fixes - --side first', 1, { failures: [] }],
  ])('%s prints no failures, and exits with %i', async (line, expected, output) => {
    const { status, stdout } = await sim(`${line} --json`);
    expect([status, JSON.parse(stdout)]).toEqual([expected, output]);
  });

  test('a misspelled --about is not reported as healthy', async () => {
    expect(await sim('why - --about noJobLots --json')).toMatchObject({ status: 2, stdout: '' });
  });
});
