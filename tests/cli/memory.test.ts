import { expect, test } from 'vitest';
import { countRunThreads, createMemoryGuard } from '#cli/memory.ts';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { createLocalWorker } from '#runs/analysis/localWorker.ts';
import { runSweep } from '#runs/analysis/pool.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { MemoryLimitError, observeRuns } from '#runs/analysis/runObserver.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

test.each([
  { cores: 16, gigabytes: 7, threads: 3 },
  { cores: 2, gigabytes: 64, threads: 2 },
  { cores: 8, gigabytes: 1, threads: 1 },
])('$cores cores and $gigabytes GB allow $threads threads of 2 GB', ({ cores, gigabytes, threads }) => {
  expect(countRunThreads(cores, gigabytes * 1e9)).toBe(threads);
});

test('a run and a sweep stop before the heap has 2 GB, and say how far they got', async ({ onTestFinished }) => {
  const link = readLink('#/play?s=kill-the-leader&until=20000', catalogue);
  if (!link.ok) throw new Error(link.problem.sentence);
  const { scenario } = link.value;
  const heapSizes = [1e8, 1e8, 1e8];
  onTestFinished(observeRuns(createMemoryGuard(() => heapSizes.pop() ?? 1.9e9)));
  expect(() => runScenario(scenario, getWorld(scenario.world)!)).toThrow(MemoryLimitError);
  const plan = { scenario, hash: false, jobs: [{ index: 0, seed: 1, vary: {} }] };
  const options = { createWorker: () => createLocalWorker(getWorld), workerCount: 1, onLine() {} };
  const error = await runSweep(plan, options).catch((reason) => reason);
  expect(error).toBeInstanceOf(MemoryLimitError);
  expect(error.reachedMicros).toBeGreaterThan(1_000_000);
});
