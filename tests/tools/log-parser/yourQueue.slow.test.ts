import { expect, test } from 'vitest';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

const THREE_HOURS_MS = 3 * 3_600_000;
const open = (overrides: object) => {
  const checked = checkScenario({ format: 1, preset: 'your-queue', ...overrides }, catalogue);
  if (!checked.ok) throw new Error(checked.problem.sentence);
  return checked.value;
};
const countLost = (scenario: Scenario) => runScenario(scenario, getWorld('work-queue')!).measures.lost;

test('the example loses eight jobs, and none with backoff', () => {
  expect(countLost(open({}))).toBe(8);
  expect(countLost(open({ parameters: { asRecorded: false, retryStrategy: 'exponential' } }))).toBe(0);
});

test('a recorded run may last up to a day', () => {
  expect(open({ untilMs: THREE_HOURS_MS }).untilMs).toBe(THREE_HOURS_MS);
  expect(() => open({ untilMs: 9 * THREE_HOURS_MS })).toThrow('from 1 to 86400000');
});
