import { expect, test } from 'vitest';
import { fillParameters } from '#engine/simulation/scenarios/parameters.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { createComparison } from '#runs/playback/comparison.ts';
import { createSession, type Session } from '#runs/playback/session.ts';
import { oneSlowWorker } from '#worlds/load-balancing/library/oneSlowWorker.ts';
import { world as distribution } from '#worlds/load-balancing/world.ts';
import type { MetricId } from '#worlds/registry/metricIds.ts';

const withDefaults = (scenario: Scenario): Scenario => {
  const parameters = fillParameters(distribution, scenario.parameters);
  return { ...scenario, parameters: parameters.ok ? parameters.value : {} };
};

function open(scenario = withDefaults(oneSlowWorker)) {
  const first = createSession({ world: distribution, scenario, now: () => 0, hash: true });
  const comparison = createComparison(first, { now: () => 0 });
  return { first, comparison, second: comparison.getState().second! };
}

const getMetric = (session: Session, id: MetricId) => session.getState().frame.metrics.get(id)?.value;

test('seeking either side moves both to the same time', () => {
  const { first, second } = open();
  first.getState().seek(20_000_000);
  expect(second.getState().viewMicros).toBe(20_000_000);
  expect(getMetric(first, 'longestWaitMs')).toBeGreaterThan(6_000);
  expect(getMetric(second, 'longestWaitMs')).toBeLessThan(1_500);
  second.getState().seek(5_000_000);
  expect(first.getState().viewMicros).toBe(5_000_000);
  expect(second.getState().viewMicros).toBe(5_000_000);
});

test('an action on either side applies to both at the same time, and so does undo', () => {
  const { first, second } = open();
  first.getState().seek(5_000_000);
  second.getState().perform({ do: 'crash', target: 'worker-1' });
  const status = () => [first, second].map((one) => one.getState().frame.view.process('worker-1')?.status);
  expect(status()).toEqual(['crashed', 'crashed']);
  expect(first.getState().scenario.script.at(-1)).toMatchObject({ do: 'crash', target: 'worker-1' });
  first.getState().undo();
  expect(status()).toEqual(['up', 'up']);
});

test('changing a parameter that differs between the sides sets it on both', () => {
  const { first, second } = open();
  first.getState().setParameter('dispatchPolicy', 'random');
  expect([first, second].map((one) => one.getState().frame.view.parameters.dispatchPolicy)).toEqual([
    'random',
    'random',
  ]);
});

test('during playback, the second side stays in sync on every frame', () => {
  const { first, second, comparison } = open();
  first.getState().play();
  for (let frame = 0; frame < 50; frame++) {
    comparison.playable.getState().advance(16);
    expect(second.getState().viewMicros).toBe(first.getState().viewMicros);
  }
  expect(first.getState().viewMicros).toBe(800_000);
  expect(second.getState().playing).toBe(true);
});

test('a remark stays when the side changes, but a reason to look at the other side goes', () => {
  const stops = [{ when: { atMs: 4_000 }, why: 'Look at worker 3.', at: ['worker-3'] }];
  const { first, second } = open({ ...withDefaults(oneSlowWorker), stops });
  first.getState().lookAt(4_000_000, 'Look at worker 3.', ['worker-3']);
  first.getState().selectSide('second');
  expect(first.getState().stoppedBecause).toBe('Look at worker 3.');
  expect(second.getState().highlightedAddresses).toEqual(['worker-3']);
  second.getState().lookAt(6_000_000, 'Worker 4 is idle.');
  second.getState().selectSide('first');
  expect(first.getState().stoppedBecause).toBeUndefined();
});

test('each run opens on its first side, without a choice of both', () => {
  const { first } = open();
  first.getState().selectSide('second');
  first.getState().setShowsBoth(false);
  first.getState().open(withDefaults(oneSlowWorker));
  expect(first.getState()).toMatchObject({ selectedSide: 'first', showsBoth: undefined });
});
