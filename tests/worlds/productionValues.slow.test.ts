import { describe, expect, test } from 'vitest';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { writeLink } from '#engine/simulation/scenarios/linkPacking.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { catalogue } from '#worlds/registry/library.ts';

function open(query: string): Scenario {
  const link = readLink(`#/play?${query}`, catalogue);
  if (!link.ok) throw new Error(link.problem.sentence);
  return link.value.scenario;
}

const run = (scenario: Scenario) => runScenario(scenario, catalogue.worlds.find(({ id }) => id === scenario.world)!);

describe('durations with units', () => {
  test('are read in settings, commands and their times, and written as milliseconds', () => {
    const scenario = open('s=naive&until=7200000&set=processingMs:1m30s&do=pause:worker-1;forMs=1.5h@2m');
    expect(scenario.parameters.processingMs).toBe(90_000);
    expect(scenario.script).toContainEqual({ atMs: 120_000, do: 'pause', target: 'worker-1', forMs: 5_400_000 });
    expect(JSON.stringify(writeLink(scenario, {}, catalogue))).toContain('processingMs:90000');
  });

  test('are refused with the range and the units', () => {
    expect(() => open('s=naive&set=processingMs:5x')).toThrow(
      'processingMs is "5x": expected 0, or 1 ms to 12 h, in milliseconds or with a unit (45s, 5m, 2h)',
    );
  });

  test.each([
    ['set=processingMs:13h', 'processingMs is "13h": expected 0, or 1 ms to 12 h'],
    ['set=processingMs:721m', 'processingMs is "721m": expected 0, or 1 ms to 12 h (720 min)'],
    ['do=set:pollIntervalMs=4000s@1s', 'pollIntervalMs is "4000s": expected 0, or 1 ms to 1 h (3600 s)'],
    ['set=processingMs:46800000', 'processingMs is 46800000 (13 h): expected 0, or a number from 1 to 43200000 (12 h)'],
    ['set=processingMs:43200001', 'processingMs is 43200001: expected 0, or a number from 1 to 43200000 (12 h)'],
    ['do=pause:worker-1;forMs=25h@1s', 'forMs is 90000000 (25 h): expected a number from 0.001 to 86400000 (1 day)'],
  ])('are refused in the unit of %s', (query, ending) => {
    expect(() => open(`s=naive&${query}&e=5`)).toThrow(new RegExp(`${ending.replace(/[().]/g, '\\$&')}$`));
  });

  test('are refused for a count', () => {
    expect(() => open('s=naive&set=workers:5s')).toThrow('workers is "5s": expected a whole number from 0 to 100');
  });
});

test('jobs of 50 minutes run for hours under a visibility timeout of 12 hours', () => {
  const settings =
    'processingMs:50m,visibilityTimeoutMs:12h,fetchCount:10000,itemCount:6,arrivalRatePerSecond:0.0002,failureProbability:0';
  const { promises, endedAtMs } = run(open(`s=naive&until=21600000&set=${settings},retryStrategy:requeue`));
  expect(endedAtMs).toBe(21_600_000);
  expect(promises.filter(({ kept }) => kept !== true)).toEqual([]);
});

// The web app serves requests, and has no time for a job.
test.each(catalogue.worlds.flatMap(({ id }) => (id === 'web-app' ? [] : id)))(
  'a job may take 12 hours in %s',
  (world) => {
    const { preset } = catalogue.presets.find((candidate) => candidate.world === world && !candidate.compare)!;
    expect(open(`s=${preset}&set=processingMs:12h`).parameters.processingMs).toBe(43_200_000);
  },
);

// After https://github.com/ssl-hep/ServiceX/issues/893
test('a job of 75 minutes outlasts a visibility timeout of an hour, and is done twice', () => {
  const settings = 'processingMs:75m,visibilityTimeoutMs:1h,itemCount:1,failureProbability:0';
  const { promises } = run(open(`s=worker-dies&until=21600000&set=${settings},workers:3`));
  expect(promises.find(({ id }) => id === 'eachJobTakesEffectOnce')?.kept).toBe(false);
});
