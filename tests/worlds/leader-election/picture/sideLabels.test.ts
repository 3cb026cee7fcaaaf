import { expect, test } from 'vitest';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { startRun } from '#runs/analysis/run.ts';
import type { View } from '#worlds/leader-election/model/types.ts';
import { describeSide } from '#worlds/leader-election/picture/sideLabels.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { createScenario } from '../../../support/askWhy.ts';

function labelSide(side: string[], strategy: string, ...script: Scenario['script']) {
  const partition = { atMs: 1_000, do: 'partition', sides: [side, ['rest']] };
  const scenario = createScenario('leader-election', { strategy }, [partition, ...script]);
  const simulation = startRun(scenario, getWorld(scenario.world)!);
  simulation.runUntil(2_000_000);
  const { canProgress, words } = describeSide(side, simulation.view as View);
  return { canProgress, text: words[0] };
}

test.each([
  { side: ['coordinator-1', 'lock-service', 'storage'], canProgress: true, says: /^can reach .*lock.* and storage/ },
  { side: ['coordinator-1', 'coordinator-2'], canProgress: false, says: /^can’t reach .*lock.* or storage/ },
  { side: ['coordinator-1', 'coordinator-2', 'storage'], canProgress: false, says: /^can’t reach the lock service$/ },
  { side: ['coordinator-1', 'lock-service'], canProgress: false, says: /^can’t reach storage$/ },
])('with a lease, the side $side is labelled by what it reaches, whatever its size', ({ side, canProgress, says }) => {
  expect(labelSide(side, 'lease')).toEqual({ canProgress, text: expect.stringMatching(says) });
});

test('a side whose coordinators are all down says that instead', () => {
  const crash = { atMs: 1_500, do: 'crash', target: 'coordinator-1' };
  const label = labelSide(['coordinator-1', 'lock-service', 'storage'], 'lease', crash);
  expect(label).toEqual({ canProgress: false, text: expect.stringMatching(/no coordinator/) });
});

test('without a lock service, a side only needs storage', () => {
  expect(labelSide(['coordinator-1', 'storage'], 'heartbeat').canProgress).toBe(true);
});
