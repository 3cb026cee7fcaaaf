import { screen } from '@testing-library/react';
import { beforeAll, expect, it } from 'vitest';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import { PolicyTable } from '#page/features/exercises/PolicyTable.tsx';
import { getLoadedPreset, getLoadedWorld, loadCatalogue } from '#page/state/catalogues.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { POLICY_BENCHMARK_MS, policyBenchmarks } from '#worlds/load-balancing/teaching/days.ts';
import { createTestSession, renderWithSession } from '../session/testSession.tsx';

beforeAll(() => loadCatalogue('distribution'));

it('runs every policy on every day, and marks the best of each', async () => {
  renderWithSession(createTestSession('one-slow-worker'), <PolicyTable />);
  const rows = () => screen.getAllByRole('row').filter((row) => row.querySelectorAll('td').length === 6);
  await expect.poll(() => screen.queryAllByRole('table').length > 0 && rows().length).toBe(policyBenchmarks.length);
  for (const row of rows()) expect(row.querySelector('mark')).not.toBeNull();
  screen.getByRole('table', { name: 'Only the first 20 seconds of each day are counted.' });

  const slow = { ...getSideScenario(getLoadedPreset('one-slow-worker')!, 'first'), untilMs: POLICY_BENCHMARK_MS };
  const { longestWaitMs } = runScenario(slow, getLoadedWorld('distribution')!).measures;
  expect(rows()[0]!.querySelector('td')).toHaveTextContent((Number(longestWaitMs) / 1_000).toFixed(1));
});
