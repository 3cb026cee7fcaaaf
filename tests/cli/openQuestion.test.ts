import { expect, it } from 'vitest';
import { runCli } from '../support/runCli.ts';

const run = (...decisions: readonly boolean[]) => {
  const scenario = { format: 1, preset: 'two-elections', rule: { name: 'castVote', decisions } };
  return runCli(['run', '-'], JSON.stringify(scenario));
};

it('prints a one-line error when a run needs more decisions than were recorded', async () => {
  expect(await run(true, false)).toEqual({
    status: 2,
    stdout: '',
    stderr:
      'This run follows recorded decisions, and asks something that none of them answers: expected a run that was recorded to its end\n',
  });
  expect(await run(...Array.from({ length: 20 }, () => true))).toMatchObject({ status: 0, stderr: '' });
});
