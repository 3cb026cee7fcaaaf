import { expect, test } from 'vitest';
import type { Scenario, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { narrate } from '#runs/analysis/narrate.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { getPreset } from '../scene/support.ts';

const getCaptions = (scenario: Scenario) => narrate(scenario, getWorld(scenario.world)!).captions;
const withScript = (id: string, script: readonly ScenarioEntry[]) => ({ ...getPreset(id), untilMs: 8_000, script });

test.each([
  { id: 'whole-batch', result: /^10 jobs (go|went) to the dead-letter queue/ },
  { id: 'deploy-mid-job', result: /^Job 1 is done/ },
  { id: 'signal-ignored', result: /^The first 16 jobs are done/ },
  { id: 'exponential', result: /^All 24 jobs are done/ },
])('$id ends on its result, although its script lets more jobs come', ({ id, result }) => {
  expect(getCaptions(getPreset(id)).at(-1)!.text).toMatch(result);
});

test('a slider on the stage gets no caption that only repeats it', () => {
  const script = [{ atMs: 2_000, do: 'set', parameter: 'openJobsLimit', value: 7 }];
  const scenario = { ...withScript('dead-worker', script), compare: undefined } as unknown as Scenario;
  const getAnswers = (actions: readonly string[]) =>
    getCaptions({ ...scenario, actions }).filter(({ atMs, isKey }) => atMs === 2_000 && isKey);
  expect(getAnswers(['limit'])).toEqual([]);
  expect(getAnswers(['jobs'])).toHaveLength(1);
});

test('a redrive is not said to have no effect', () => {
  const captions = getCaptions(getPreset('dead-letters'));
  expect(captions.find(({ atMs }) => atMs === 9_000)!.text).toMatch(/redrive/);
});
