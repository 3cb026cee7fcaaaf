import { screen } from '@testing-library/react';
import { beforeAll, expect, it } from 'vitest';
import { runScenario } from '../../src/lab/run.ts';
import { getSideScenario } from '../../src/scenarios/compare.ts';
import { loadCatalogue, presetHere, worldOf } from '../../src/workshop/catalogues.ts';
import { Policies } from '../../src/workshop/lesson/parts/Policies.tsx';
import { POLICY_BENCHMARK_MS, policyBenchmarks } from '../../src/worlds/distribution/lesson/days.ts';
import { renderIn, sessionOf } from '../panels/withSession.tsx';

beforeAll(() => loadCatalogue('distribution'));

it('runs every policy on every day, and marks the best of each', async () => {
  renderIn(sessionOf('one-slow-worker'), <Policies />);
  const rows = () => screen.getAllByRole('row').filter((row) => row.querySelectorAll('td').length === 6);
  await expect.poll(() => screen.queryAllByRole('table').length > 0 && rows().length).toBe(policyBenchmarks.length);
  for (const row of rows()) expect(row.querySelector('mark')).not.toBeNull();

  const slow = { ...getSideScenario(presetHere('one-slow-worker')!, 'first'), untilMs: POLICY_BENCHMARK_MS };
  const { longestWaitMs } = runScenario(slow, worldOf('distribution')!).measures;
  expect(rows()[0]!.querySelector('td')).toHaveTextContent((Number(longestWaitMs) / 1_000).toFixed(1));
});
