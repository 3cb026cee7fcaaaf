import { expect, test } from 'vitest';
import { createComparison } from '../../src/playback/comparison.ts';
import { createSession, type Session } from '../../src/playback/session.ts';
import { fillParameters } from '../../src/simulation/scenarios/parameters.ts';
import type { Scenario } from '../../src/simulation/scenarios/types.ts';
import { world as distribution } from '../../src/worlds/distribution/index.ts';
import { oneSlowWorker } from '../../src/worlds/distribution/library/oneSlowWorker.ts';

const whole = (scenario: Scenario): Scenario => {
  const parameters = fillParameters(distribution, scenario.parameters);
  return { ...scenario, parameters: parameters.ok ? parameters.value : {} };
};

function open(scenario = whole(oneSlowWorker)) {
  const first = createSession({ world: distribution, scenario, now: () => 0, hash: true });
  const comparison = createComparison(first, { now: () => 0 });
  return { first, comparison, second: comparison.getState().second! };
}

const figure = (session: Session, id: string) => session.getState().frame.figures.get(id)?.value;

test('both sides stand at the same instant of their own run, whoever is asked', () => {
  const { first, second } = open();
  first.getState().seek(20_000_000);
  expect(second.getState().viewMicros).toBe(20_000_000);
  expect(figure(first, 'longestWaitMs')).toBeGreaterThan(6_000);
  expect(figure(second, 'longestWaitMs')).toBeLessThan(1_500);
  second.getState().seek(5_000_000);
  expect(first.getState().viewMicros).toBe(5_000_000);
  expect(second.getState().viewMicros).toBe(5_000_000);
});

test('an action on either side is done on both at the same moment, and undone on both', () => {
  const { first, second } = open();
  first.getState().seek(5_000_000);
  second.getState().perform({ do: 'crash', target: 'worker-1' });
  const status = () => [first, second].map((one) => one.getState().frame.view.process('worker-1')?.status);
  expect(status()).toEqual(['crashed', 'crashed']);
  expect(first.getState().scenario.script.at(-1)).toMatchObject({ do: 'crash', target: 'worker-1' });
  first.getState().undo();
  expect(status()).toEqual(['up', 'up']);
});

test('a parameter that one side has for itself is changed on both', () => {
  const { first, second } = open();
  first.getState().setParameter('dispatchPolicy', 'random');
  expect([first, second].map((one) => one.getState().frame.view.parameters.dispatchPolicy)).toEqual([
    'random',
    'random',
  ]);
});

test('while it plays, the second side follows each frame, and is never ahead', () => {
  const { first, second, comparison } = open();
  first.getState().play();
  for (let frame = 0; frame < 50; frame++) {
    comparison.playable.getState().advance(16);
    expect(second.getState().viewMicros).toBe(first.getState().viewMicros);
  }
  expect(first.getState().viewMicros).toBe(800_000);
  expect(second.getState().playing).toBe(true);
});
