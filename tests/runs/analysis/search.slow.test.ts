import { describe, expect, test } from 'vitest';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import { FAULT_KINDS } from '#engine/simulation/scenarios/faultMix.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { addRandomFaults, getApplicableFaultKinds, getDefaultFaultMix } from '#runs/analysis/randomFaults.ts';
import { startRun } from '#runs/analysis/run.ts';
import { fuzzWithSeed } from '#runs/analysis/search.ts';
import { findViolation } from '#runs/analysis/violations.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

const loadPreset = (id: string, parameters: Scenario['parameters'] = {}) => {
  const scenario = getSideScenario(catalogue.presets.find(({ preset }) => preset === id)!, 'first');
  const world = getWorld(scenario.world)!;
  return { world, scenario: { ...scenario, parameters: { ...scenario.parameters, ...parameters } } };
};

describe.each(['exponential', 'full-house', 'kill-the-coordinator', 'kill-the-leader'])('random faults in %s', (id) => {
  const { scenario, world } = loadPreset(id);
  const mix = getDefaultFaultMix(scenario, world);
  const seeds = [1, 2, 3, 4, 5];
  const faulty = seeds.map((seed) => addRandomFaults({ ...scenario, seed }, world, mix));

  test('include every kind, and give valid scenarios', () => {
    const verbs = new Set(faulty.flatMap(({ script }) => script.map((entry) => entry.do)));
    expect([...verbs]).toEqual(expect.arrayContaining([...mix.kinds]));
    for (const one of faulty) expect(checkScenario(one, catalogue)).toMatchObject({ ok: true });
  });

  test('target every replicated kind of process', () => {
    // A crash may target any process.
    const others = faulty.flatMap(({ script }) =>
      script.filter((entry) => entry.do !== 'crash' && entry.do !== 'restart'),
    );
    const hit = new Set(others.map(({ target }) => String(target)));
    for (const { kind, countParameter } of world.processes) {
      if (countParameter === undefined || Number(scenario.parameters[countParameter]) < 2) continue;
      expect(
        [...hit].some((address) => address.startsWith(`${kind}-`)),
        kind,
      ).toBe(true);
    }
  });

  test('all recover before the end', () => {
    for (const one of faulty) {
      const simulation = startRun(one, world);
      simulation.runUntil(one.untilMs * 1_000);
      const { view } = simulation;
      expect(view.addresses().filter((address) => view.process(address)!.status !== 'up')).toEqual([]);
      expect(view.rules().filter(({ kind }) => kind !== 'awaitedMessage')).toEqual([]);
    }
  });

  test('are otherwise unchanged when one kind is disabled', () => {
    const kinds = mix.kinds.filter((kind) => kind !== 'pause');
    for (const { seed, script } of faulty) {
      const others = addRandomFaults({ ...scenario, seed }, world, { ...mix, kinds }).script;
      expect(others).toEqual(expect.arrayContaining(script.filter((entry) => entry.do !== 'pause')));
      expect(others.some((entry) => entry.do === 'pause')).toBe(false);
    }
  });
});

test('an outage is possible only where there is a photo store', () => {
  const isPossible = (id: string) => {
    const { scenario, world } = loadPreset(id);
    return getApplicableFaultKinds(scenario, world).includes('outage');
  };
  expect(isPossible('exponential')).toBe(true);
  expect(isPossible('idempotent')).toBe(false);
  expect(FAULT_KINDS).toContain('outage');
});

// For each world: a setting that can't tolerate some fault, and the value that can.
describe.each([
  ['exponential', 'noJobLost', { maxAttempts: 2 }, { maxAttempts: 50 }],
  ['paused-zombie', 'noStaleWriteAccepted', { storageChecksTokens: false }, { storageChecksTokens: true }],
  ['kill-the-leader', 'exactlyOnceInSession', { replicatesSessions: false }, { replicatesSessions: true }],
])('fuzzing %s', (id, promise, wrong, right) => {
  const { scenario, world } = loadPreset(id, wrong);
  const mix = getDefaultFaultMix(scenario, world);
  const promises = [promise];

  test('finds a violation that occurs only with the wrong setting', () => {
    const withoutFaults = { ...scenario, script: [] };
    let seed = 1;
    let found = fuzzWithSeed(withoutFaults, world, { promises, mix }, seed);
    while (found === undefined && seed < 60) found = fuzzWithSeed(withoutFaults, world, { promises, mix }, ++seed);
    expect(found!.violation.promise).toBe(promise);
    expect(found!.actions).toBeGreaterThan(0);
    expect(findViolation(found!.scenario, world, promise)).toEqual(found!.violation);
    const fixed = { ...found!.scenario, parameters: { ...found!.scenario.parameters, ...right } };
    expect(findViolation(fixed, world, promise)).toBeUndefined();
  });
});
