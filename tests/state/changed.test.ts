import { expect, it } from 'vitest';
import type { Scenario, ScenarioEntry } from '../../src/simulation/scenarios/types.ts';
import { isChanged } from '../../src/state/changed.ts';
import { catalogue } from '../../src/worlds/released.ts';

const known = catalogue.presets.find(({ preset }) => preset === 'naive')!;
const crash = { do: 'crash', target: 'worker-1' };
const entry = { atMs: 5_000, ...crash } as ScenarioEntry;
const run = (script: readonly ScenarioEntry[]): Scenario => ({ ...known, script });

it('is another run where something was done that the scenario doesn’t offer, as often as it was done', () => {
  const offering = { ...run([entry]), offers: [crash] } as Scenario;
  expect(isChanged(offering, run([entry]))).toBe(false);
  expect(isChanged(offering, run([entry, entry]))).toBe(false);
  expect(isChanged(offering, run([entry, entry, entry]))).toBe(true);
  expect(isChanged(offering, run([]))).toBe(true);
  expect(isChanged({ ...offering, offers: undefined }, run([entry, entry]))).toBe(true);
});

it('is another run where a rule of its own decides, whatever that has decided so far', () => {
  const ruled = (...decisions: boolean[]): Scenario => ({ ...known, rule: { name: 'afterFailure', decisions } });
  expect(isChanged(known, ruled())).toBe(true);
  expect(isChanged(ruled(), ruled(true))).toBe(false);
});
