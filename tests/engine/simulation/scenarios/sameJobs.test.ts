import { expect, test } from 'vitest';
import { everyFourthAVideo } from '#worlds/load-balancing/library/everyFourthAVideo.ts';
import { distributionParameters } from '#worlds/load-balancing/model/parameters.ts';
import { CheckedRun } from '../../../support/checkedRun.ts';

const policy = distributionParameters.find(({ name }) => name === 'dispatchPolicy')!;
const policies = policy.kind === 'choice' ? policy.choices.map(({ value }) => value) : [];

/** Each job's arrival time and size. */
function jobsUnder(dispatchPolicy: string, seed: number) {
  const { compare: _, ...scenario } = everyFourthAVideo;
  const parameters = { ...scenario.parameters, arrivals: 'poisson', itemSize: 'exponential', dispatchPolicy };
  const run = new CheckedRun({ ...scenario, parameters }, seed).runUntil(20_000);
  return run.entries('itemCreated').map(({ atMicros, data }) => ({ atMicros, ...data }));
}

test.each([1, 7, 4_294_967_295])('with seed %i, the same jobs arrive at the same times under every policy', (seed) => {
  const [first, ...others] = policies.map((one) => jobsUnder(one, seed));
  expect(policies.length).toBeGreaterThanOrEqual(6);
  expect(first!.length).toBeGreaterThan(20);
  expect(new Set(first!.map(({ atMicros }) => atMicros % 500_000)).size).toBeGreaterThan(10);
  for (const other of others) expect(other).toEqual(first);
});
