import { expect, it } from 'vitest';
import type { Scenario, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { differsFromBaseline } from '#page/state/scenarioChanges.ts';
import { catalogue } from '#worlds/registry/library.ts';

const known = catalogue.presets.find(({ preset }) => preset === 'naive')!;
const crash = { do: 'crash', target: 'worker-1' };
const entry = { atMs: 5_000, ...crash } as ScenarioEntry;
const run = (script: readonly ScenarioEntry[]): Scenario => ({ ...known, script });

it('a run is changed by an action that the scenario doesn’t offer, or by repeating an offered one', () => {
  const offering = { ...run([entry]), offers: [crash] } as Scenario;
  expect(differsFromBaseline(offering, run([entry]))).toBe(false);
  expect(differsFromBaseline(offering, run([entry, entry]))).toBe(false);
  expect(differsFromBaseline(offering, run([entry, entry, entry]))).toBe(true);
  expect(differsFromBaseline(offering, run([]))).toBe(true);
  expect(differsFromBaseline({ ...offering, offers: undefined }, run([entry, entry]))).toBe(true);
});

it('a run is changed by adding a rule, but not by that rule’s decisions', () => {
  const withRule = (...decisions: boolean[]): Scenario => ({ ...known, rule: { name: 'afterFailure', decisions } });
  expect(differsFromBaseline(known, withRule())).toBe(true);
  expect(differsFromBaseline(withRule(), withRule(true))).toBe(false);
});
