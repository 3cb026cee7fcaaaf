import { describe, expect, test } from 'vitest';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import { deltaDebug } from '#runs/analysis/deltaDebug.ts';
import { describeShrinkResult } from '#runs/analysis/descriptions.ts';
import { recordRun } from '#runs/analysis/record.ts';
import { groupWithRecoveries, shrink } from '#runs/analysis/shrink.ts';
import { findViolation } from '#runs/analysis/violations.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

const getScenario = (id: string) => getSideScenario(catalogue.presets.find(({ preset }) => preset === id)!, 'first');

test('delta debugging keeps exactly the needed items, wherever they are', () => {
  const items = Array.from({ length: 64 }, (_, place) => place);
  for (const needed of [[], [0], [63], [5, 40], [1, 2, 3], [0, 31, 32, 63]]) {
    let asked = 0;
    const kept = deltaDebug(items, (some) => {
      asked++;
      return needed.every((one) => some.includes(one));
    });
    expect(kept).toEqual(needed);
    expect(asked).toBeLessThan(64 * 4);
  }
});

test.each([
  ['leader-election', { do: 'stop', target: 'coordinator-1' }, { do: 'restart', target: 'coordinator-1' }],
  ['replicated-queue', { do: 'hangDisk', target: 'server-1' }, { do: 'freeDisk', target: 'server-1' }],
  ['streams', { do: 'stopAll' }, { do: 'startAll' }],
  ['streams', { do: 'slow', target: 'consumer-1', factor: 5 }, { do: 'slow', target: 'consumer-1', factor: 1 }],
])('in %s, %o is grouped with %o', (worldId, fault, recovery) => {
  const script = [
    { atMs: 1, ...fault },
    { atMs: 2, ...recovery },
  ];
  expect(groupWithRecoveries(script, getWorld(worldId)!)).toEqual([script]);
});

test('an action is grouped with its recovery', () => {
  const world = getWorld('work-queue')!;
  const crash = { atMs: 1, do: 'crash', target: 'worker-1' };
  const outage = { atMs: 2, do: 'outage' };
  const other = { atMs: 3, do: 'restart', target: 'worker-2' };
  const restart = { atMs: 4, do: 'restart', target: 'worker-1' };
  const recover = { atMs: 5, do: 'recover' };
  expect(groupWithRecoveries([crash, outage, other, restart, recover], world)).toEqual([
    [crash, restart],
    [outage, recover],
    [other],
  ]);
  const clock = (atMs: number, ratePpm: number) => ({ atMs, do: 'skew', target: 'worker-1', ratePpm, offsetMs: 0 });
  const clocks = [clock(1, 900_000), clock(2, 1_100_000), clock(3, 1_000_000)] as const;
  expect(groupWithRecoveries(clocks, world)).toEqual([[clocks[0], clocks[2]], [clocks[1]]]);
});

// One case for each kind of cause: settings alone, one action among many, and several actions together.
describe.each([
  ['naive', 'noJobLost', 0],
  ['fencing-off-chaos', 'noStaleWriteAccepted', 1],
  ['paused-zombie', 'noStaleWriteAccepted', 1],
  ['at-least-once', 'eachJobTakesEffectOnce', 3],
])('%s', (id, promise, actions) => {
  const scenario = getScenario(id);
  const world = getWorld(scenario.world)!;

  test('shrinks to a run that violates the same invariant and needs every remaining action', () => {
    const shrunk = shrink(scenario, world, promise)!;
    expect(checkScenario(shrunk.scenario, catalogue)).toMatchObject({ ok: true });
    expect(recordRun(shrunk.scenario, world).broken.map((one) => one.id)).toContain(promise);
    expect(shrunk.actions).toBeLessThanOrEqual(actions);
    const units = groupWithRecoveries(shrunk.scenario.script, world);
    for (const unit of units) {
      const script = units
        .filter((one) => one !== unit)
        .flat()
        .sort((a, b) => a.atMs - b.atMs);
      expect(findViolation({ ...shrunk.scenario, script }, world, promise)).toBeUndefined();
    }
    expect(describeShrinkResult(shrunk, world)[0]).toMatch(/^It takes .*\.$/);
  });
});

test('drops an action whose target is gone once there are fewer processes', () => {
  const script = ['consumer-1', 'consumer-2'].map((target) => ({
    atMs: 4_000,
    do: 'terminate',
    target,
    forMs: 11_000,
  }));
  const { scenario } = shrink({ ...getScenario('overtaken'), script }, getWorld('streams')!, 'noJobLost')!;
  expect([scenario.parameters.consumers, scenario.script.map(({ target }) => target)]).toEqual([1, ['consumer-1']]);
});

test('returns undefined if the invariant holds', () => {
  const scenario = getScenario('exponential');
  expect(shrink(scenario, getWorld(scenario.world)!, 'noJobLost')).toBeUndefined();
});
