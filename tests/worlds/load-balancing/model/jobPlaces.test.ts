import { expect, test } from 'vitest';
import { startRun } from '#runs/analysis/run.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { play } from '../../../support/play.ts';

const world = getWorld('distribution')!;

/** The sizes of the lists at the end of a run with one crash. */
function countJobs(parameters: object, atMs: number, target: string) {
  const { scenario } = play('distribution', { itemCount: 2, ...parameters }, 30_000, [{ atMs, do: 'crash', target }]);
  const simulation = startRun(scenario, world);
  simulation.runUntil(30_000_000);
  const places = world.metrics.flatMap(
    ({ id, jobPlaces }) => jobPlaces?.(simulation.view, simulation.foldState(id)) ?? [],
  );
  return Object.fromEntries(places.flatMap(({ title, count }) => (count > 0 ? [[title, count]] : [])));
}

test('done jobs stay listed after the album has crashed', () => {
  expect(countJobs({}, 20_000, 'results')).toEqual({ 'Done, but lost when the album crashed': 2 });
});

test('jobs stay listed if the retry budget ends their attempts at a dead load balancer', () => {
  const parameters = { itemCount: 6, clientTimeoutMs: 1_000, maxAttempts: 3, retryBudget: 0.1 };
  const counts = countJobs(parameters, 1, 'dispatcher');
  expect(counts).toHaveProperty('Abandoned by their client');
  expect(Object.values(counts).reduce((sum, count) => sum + count)).toBe(6);
});
