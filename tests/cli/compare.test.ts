import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { main } from '../../src/cli/main.ts';

async function sim(...line: string[]) {
  const output = { stdout: '', stderr: '' };
  const sink = (name: keyof typeof output) => ({
    write(text: string) {
      output[name] += text;
      return true;
    },
    once: () => {},
  });
  const status = await main(line, { stdin: Readable.from([]), stdout: sink('stdout'), stderr: sink('stderr') });
  return { status, ...output };
}

const getCells = (table: string, row: string) =>
  table
    .split('\n')
    .find((line) => line.startsWith(row))
    ?.split(/ {2,}/)
    .slice(1);

test('compare prints both sides of a scenario in two columns', async () => {
  const { status, stdout } = await sim('compare', 'one-slow-worker', '--until-ms', '20000');
  expect(status).toBe(0);
  expect(getCells(stdout, 'Longest wait')).toEqual(['8400 ms', '400 ms']);
  expect(getCells(stdout, 'No worker idles')).toEqual(['broken at 10.900 s', 'kept']);
});

test('compare prints any two scenarios of one world', async () => {
  const { stdout } = await sim('compare', 'herd', 'herd-with-jitter');
  expect(stdout).toContain('Everyone at the same moment  Random delays\n');
});

test('run prints the results of both sides, and --set applies to both', async () => {
  const { stdout } = await sim('run', 'one-slow-worker', '--until-ms', '20000', '--set', 'dispatchPolicy=random');
  const { first, second } = JSON.parse(stdout);
  expect(first.measures).toEqual(second.measures);
  expect(first.scenario.parameters.dispatchPolicy).toBe('random');
});

test.each([
  [['compare', 'naive'], 'the scenario has one side only: expected a second SCENARIO to compare it with\n'],
  [
    ['compare', 'naive', 'one-slow-worker'],
    'the scenarios are of the worlds work-queue and distribution: expected one world\n',
  ],
])('%j is rejected with a one-line error', async (line, message) => {
  expect(await sim(...line)).toEqual({ status: 2, stdout: '', stderr: message });
});
