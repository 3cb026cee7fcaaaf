import { expect, test } from 'vitest';
import { exportScenario } from '#engine/simulation/scenarios/scenario.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { runCli } from '../support/runCli.ts';

const weak = (args: readonly string[], stdin = '') => runCli(['weak', ...args], stdin);

test('prints when each process is vulnerable, and which invariants are violated', async () => {
  expect(await weak(['race', '--fault', 'crash'])).toEqual({
    status: 0,
    stdout: `A crash of 3.75 s violates guarantees:
  The queue · 11.5% of the time: 1.30–3.60 s · No duplicate effects
  Worker 1 · 2% of the time: 2.90–3.30 s · No duplicate effects
  Worker 2 · violates nothing
`,
    stderr: '',
  });
});

test('tries all faults, and truncates a long list', async () => {
  const { status, stdout } = await weak(['one-is-not-enough']);
  expect([status, stdout]).toEqual([
    0,
    `A crash of 15 s violates guarantees:
  The queue · 96.8% of the time: 1.30–40.00 s · No duplicate effects
  Worker 1 · 11% of the time: 3.10–3.50 s, 5.60–6.00 s, 8.10–8.50 s, 10.60–11.00 s, 13.10–13.50 s and 6 more · No duplicate effects
A freeze of 15 s violates guarantees:
  The queue · at any moment · No duplicate effects
  Worker 1 · at any moment · No duplicate effects
A network partition of 15 s violates guarantees:
  The queue · 95.8% of the time: 1.30–3.80 s, 4.00–8.80 s, 9.00–40.00 s · No duplicate effects
  Worker 1 · 13.8% of the time: 3.30–3.80 s, 5.80–6.30 s, 8.30–8.80 s, 10.80–11.30 s, 13.30–13.80 s and 6 more · No duplicate effects
`,
  ]);
});

test('joins intervals that touch', async () => {
  const { stdout } = await weak(['six-consumers', '--fault', 'pause', '--until-ms', '4000']);
  expect(stdout).toMatch(/Consumer 1 · .* of the time: /);
  expect(stdout).not.toMatch(/–([\d.]+) s, \1–/);
});

test('reports that no weak spot was found', async () => {
  expect(await weak(['idempotent', '--fault', 'crash'])).toEqual({
    status: 1,
    stdout: 'A crash of 3 s violates no guarantee (174 moments tried).\n',
    stderr: '',
  });
});

test('rejects an unknown fault, and a run with a recorded rule', async () => {
  expect(await weak(['exponential', '--fault', 'crsh'])).toEqual({
    status: 2,
    stdout: '',
    stderr: '--fault is "crsh": expected crash, pause or cut\n',
  });
  const naive = catalogue.presets.find(({ preset }) => preset === 'naive')!;
  const file = JSON.parse(exportScenario(naive, getWorld('work-queue')!));
  const withRule = JSON.stringify({ ...file, rule: { name: 'afterFailure', decisions: [] } });
  const { status, stderr } = await weak(['-'], withRule);
  expect([status, stderr]).toEqual([
    2,
    'This run follows a recorded rule, which can’t answer new questions: expected a run without a rule\n',
  ]);
});
