import { expect, test } from 'vitest';
import { CALM_AND_FAILING } from '../support/calmAndFailing.ts';
import { runCli } from '../support/runCli.ts';

test('explains the worst harm up to a moment', async () => {
  const { status, stdout } = await runCli(['why', 'overtaken', '--at', '14000']);
  expect([status, stdout.split('\n')[0]]).toEqual([0, 'Why is “No record is lost” violated?']);
});

test('prints numbered steps, then the failure and its cause, then the fix', async () => {
  const { status, stdout } = await runCli(['why', 'naive']);
  expect(status).toBe(0);
  expect(stdout).toMatch(/^Why .*\?\n( {2}\d\. .*\n){2,} {2}.*\n.*\n {2}Why: .*\n {2}Fix: /);
});

test('at a moment without a leader, explains that period', async () => {
  const file = { format: 1, preset: 'kill-the-leader', script: [{ atMs: 1_000, do: 'crash', target: 'leader' }] };
  const { status, stdout } = await runCli(['why', '-', '--at', '1050'], JSON.stringify(file));
  expect([status, stdout.split('\n')[0]]).toEqual([0, expect.stringMatching(/^Why .*lead/)]);
});

test('answers for both sides of a comparison, or for the one that --side names', async () => {
  const both = await runCli(['why', '-'], CALM_AND_FAILING);
  expect(both.status).toBe(0);
  expect(both.stdout).toMatch(/^Calm:\n {2}Nothing went wrong in this run\.\n\nFailing:\n {2}Why .*lost/);
  const first = await runCli(['why', '-', '--side', 'first'], CALM_AND_FAILING);
  expect(first).toEqual({ status: 2, stdout: '', stderr: 'Nothing went wrong in this run.\n' });
});

const EXPECTED = 'expected a process (consumer-1), the number of a job, or a violated guarantee';

test.each([
  [[], 'Nothing went wrong in the first 2 s.'],
  [['--about', 'noJobLost'], `--about "noJobLost" is not violated at 2000 ms: ${EXPECTED}`],
  [['--about', 'worker-1'], `--about "worker-1" finds nothing to explain at 2000 ms: ${EXPECTED}`],
])('says why there is no answer for %j', async (options, message) => {
  const result = await runCli(['why', 'zombie', '--at', '2000', ...options]);
  expect(result).toEqual({ status: 2, stdout: '', stderr: `${message}\n` });
});

test('--json adds the question and the steps to the failures that fixes prints', async () => {
  const [why, fixes] = await Promise.all(['why', 'fixes'].map((command) => runCli([command, 'naive', '--json'])));
  expect(JSON.parse(why!.stdout)).toEqual({
    question: 'Why is “No job is lost” violated?',
    steps: expect.arrayContaining([expect.stringMatching(/^[^{}]+\.$/)]),
    failures: JSON.parse(fixes!.stdout).failures,
  });
});

test.each(['why', 'fixes'])('%s prints the address of the page that the failure is merged into', async (command) => {
  const { stdout } = await runCli([command, 'no-ready-worker', '--base', 'https://example.org/lockstep/']);
  expect(stdout).toContain('in your own system: https://example.org/lockstep/#/failures/distribution/probe-cascade\n');
});
