import { expect, test } from 'vitest';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { narrate } from '#runs/analysis/narrate.ts';
import { catalogue } from '#worlds/load-balancing/play.ts';
import { world } from '#worlds/load-balancing/world.ts';
import { findFalseCaptions } from '../../../laws/claims/findFalseCaptions.ts';

const TEXT = 'The workers could handle the new jobs, but the retries overload them.';

/** After https://github.com/abpframework/abp-samples/issues/293: every attempt outlasts the client's timeout. */
const SLOW_CALLS = {
  workers: 4,
  processingMs: 15_000,
  clientTimeoutMs: 10_000,
  maxAttempts: 4,
  backoffBaseMs: 2_000,
  jitter: 'full',
  arrivalRatePerSecond: 0.01,
};

function createScenario(parameters: object, script: readonly object[] = []): Scenario {
  const fields = { format: 1, world: world.id, seed: 1, untilMs: 300_000, script };
  const checked = checkScenario({ ...fields, parameters: { ...SLOW_CALLS, ...parameters } }, catalogue);
  if (!checked.ok) throw new Error(checked.problem.sentence);
  return checked.value;
}

const findCaptions = (scenario: Scenario) =>
  narrate(scenario, world).captions.filter(({ ruleId }) => ruleId === 'retryStorm');

const STORM = { arrivalRatePerSecond: 0.2 };

test.each([
  { name: 'four mostly idle workers', parameters: { itemCount: 3 }, script: [] },
  { name: 'eight workers with three busy', parameters: { workers: 8, arrivalRatePerSecond: 0.05 }, script: [] },
  { name: 'too many new jobs', parameters: { arrivalRatePerSecond: 0.4 }, script: [] },
  {
    name: 'workers too slow for the new jobs',
    parameters: STORM,
    script: [1, 2, 3, 4].map((number) => ({ atMs: 0, do: 'slow', target: `worker-${number}`, factor: 3 })),
  },
])('retries are not blamed with $name, and the verifier would object', ({ parameters, script }) => {
  const scenario = createScenario(parameters, script);
  expect(findCaptions(scenario)).toEqual([]);
  const [caption] = narrate(scenario, world).captions;
  const falseCaption = { ...caption!, ruleId: 'retryStorm', text: TEXT, atMs: 150_000, untilMs: 150_001 };
  expect(findFalseCaptions(scenario, [falseCaption])).toEqual([expect.stringContaining('is false')]);
});

test('retries are blamed if they raise the load from 75% to 300%', () => {
  const scenario = createScenario(STORM);
  const captions = findCaptions(scenario);
  expect(captions).toMatchObject([{ text: TEXT }]);
  expect(findFalseCaptions(scenario, captions)).toEqual([]);
});
