import { expect, it } from 'vitest';
import { listOptions } from '#engine/simulation/scenarios/fixRows.ts';
import { readScore } from '../../../runs/forks/support.ts';
import { getPlaygroundPreset, openPlayground, PlaygroundDriver } from '../../../support/playground/driver.ts';

const openCalm = (preset: string) =>
  new PlaygroundDriver({ ...getPlaygroundPreset(preset), script: [], speed: 1 }).wait(10);

it.each(['naive-heartbeat', 'bully', 'herd-cured', 'defaults-kubernetes', 'defaults-consul'])(
  'in %s, the freeze outlasts the successor’s first write',
  (preset) => {
    expect(openCalm(preset).pressAndWait('pause-leader').wait(70).metric('staleWritesAttempted')).toBeGreaterThan(0);
  },
);

it.each([
  ['kill-the-coordinator', ['short', 'normal', 'long']],
  // It renews only every 2 s.
  ['defaults-kubernetes', ['long']],
  ['bully', []],
  ['defaults-etcd', []],
])('%s offers the leases %j', (preset, ids) => {
  const { playground, state, view } = openCalm(preset);
  const row = playground.fixes.find(({ id }) => id === 'lease')!;
  expect(listOptions(row, state.world, view.parameters).map(({ id }) => id)).toEqual(ids);
});

it.each([
  ['short', true],
  ['long', false],
])('after one crash, the counterfactual credits the %s lease: %s', (id, hasGain) => {
  const player = openPlayground('sandbox-leader').choose('lease', id).wait(3).press('kill-leader').wait(15);
  expect(readScore(player).win!.gain !== undefined).toBe(hasGain);
});
