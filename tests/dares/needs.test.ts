import { expect, it } from 'vitest';
import { describeNeed, describeWindow, findNeed } from '../../src/dares/needs.ts';
import type { DareCondition } from '../../src/worlds/shared/picture/setup.ts';
import { openPlayground } from '../support/playground/driver.ts';

const { playground, view } = openPlayground('sandbox-counter', 0);

it.each<[DareCondition, number, string | undefined]>([
  [{ control: 'apps', min: 2 }, 1, 'Needs App instances of at least 2'],
  [{ control: 'apps', min: 3 }, 0, 'Needs App instances set to 3'],
  [{ control: 'apps', max: 2 }, 0, undefined],
  [{ control: 'isolation', is: ['on'] }, 0, 'Needs “Repeatable read” switched on'],
  [{ control: 'update', is: ['version', 'atomic'] }, 0, 'Needs “Update”: Version check or Atomic update'],
  [{ control: 'update', is: ['version'] }, 1, undefined],
  [{ control: 'update', is: ['plain'] }, 0, undefined],
])('%j in the stage with index %d says %s', (condition, stageIndex, sentence) => {
  const stage = { say: '', when: [condition] };
  const need = findNeed(playground, { ...playground.dares[0], stages: [stage, stage] }, stageIndex, view);
  expect(need && describeNeed(need, view)).toBe(sentence);
});

it.each([
  [0.05, '8 s to watch, 400 ms on the clock'],
  [1, undefined],
])('relates a stage’s seconds to the clock at the speed %d', (speed, text) => {
  expect(describeWindow({ say: '', when: [], forSeconds: 8 }, speed)).toBe(text);
});
