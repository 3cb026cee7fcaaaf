import { expect, test } from 'vitest';
import { exportScenario } from '../../src/simulation/scenarios/scenario.ts';
import { worldOf } from '../../src/worlds/index.ts';
import { catalogue } from '../../src/worlds/released.ts';
import { terminal } from '../support/terminal.ts';

const saved = (words: readonly string[], stdin = '') => terminal(['saved', ...words], stdin);

test('says what would have saved a run, until when, what it costs, and what it still saves later', async () => {
  expect(await saved(['naive'])).toEqual({
    status: 0,
    stdout: `No job is lost: broken at 2.5 s
  Retry strategy: Re-queue · until 900 ms · Attempts: 66 → 85
    partly until 38.1 s · Lost: 22 → 6, if done at 9 s · Lost: 22 → 12, if done at 22.1 s · Lost: 22 → 21, if done at 38.1 s
`,
    stderr: '',
  });
});

test('answers for one promise of several, and says where only being fast helps', async () => {
  const { stdout } = await saved(['dead-worker', '--promise', 'noJobLost']);
  expect(stdout).toBe(`No job is lost: broken at 3.4 s
  Restart worker 2 · only at once, until 3.4 s
`);
});

test('says that nothing would have saved it', async () => {
  const { status, stdout } = await saved(['slow-spell']);
  expect([status, stdout]).toEqual([
    0,
    'No client gives up: broken at 7 s\n  None of the changes that we tried would have saved it.\n',
  ]);
});

test('says that no promise breaks, or not the one that was asked for', async () => {
  const nothing = { status: 1, stdout: '' };
  expect(await saved(['idempotent'])).toEqual({ ...nothing, stderr: 'This run breaks no promise.\n' });
  const { stderr } = await saved(['naive', '--promise', 'queueBounded']);
  expect(stderr).toBe('This run does not break queueBounded.\n');
});

test('refuses a promise that there is not, and a run with a recorded rule', async () => {
  const unknown = await saved(['naive', '--promise', 'noPhotoLost']);
  expect([unknown.status, unknown.stdout]).toEqual([2, '']);
  expect(unknown.stderr).toContain('--promise is "noPhotoLost": expected noJobLost, ');
  const naive = catalogue.presets.find(({ preset }) => preset === 'naive')!;
  const file = JSON.parse(exportScenario(naive, worldOf('work-queue')!));
  const ruled = JSON.stringify({ ...file, rule: { name: 'afterFailure', decisions: [] } });
  const { status, stderr } = await saved(['-'], ruled);
  expect([status, stderr]).toEqual([
    2,
    'This run follows a recorded rule, which can’t answer new questions: expected a run without a rule\n',
  ]);
});
