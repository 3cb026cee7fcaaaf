import { describe, expect, it } from 'vitest';
import { formatScenarioValue } from '#engine/curriculum/scenarioValue.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';

const scenario: Scenario = {
  format: 1,
  world: 'work-queue',
  title: 'Made up',
  seed: 42,
  untilMs: 180_000,
  speed: 1,
  parameters: {
    latencyMs: 300,
    processingMs: 1500,
    lockMs: 1000,
    arrivalRatePerSecond: 0.5,
    busyRatePerSecond: 1.5,
    failureProbability: 0.07,
    itemCount: 20,
    poisonItems: [3],
    twoItems: [1, 3],
    strategy: 'none',
  },
  script: [
    { atMs: 500, do: 'recover' },
    { atMs: 4000, do: 'outage' },
    { atMs: 10_000, do: 'recover' },
  ],
};
const format = (of: string) => formatScenarioValue(scenario, of)?.replaceAll('\u00a0', ' ');

describe('formatScenarioValue', () => {
  it('infers the unit from the name’s suffix', () => {
    expect(format('parameters.latencyMs')).toBe('300 ms');
    expect(format('parameters.processingMs')).toBe('1.5 seconds');
    expect(format('parameters.lockMs')).toBe('1 second');
    expect(format('untilMs')).toBe('3 minutes');
    expect(format('parameters.failureProbability')).toBe('7%');
    expect(format('parameters.itemCount')).toBe('20');
    expect(format('seed')).toBe('42');
  });

  it('formats slow rates as intervals', () => {
    expect(format('parameters.arrivalRatePerSecond')).toBe('one in 2 seconds');
    expect(format('parameters.busyRatePerSecond')).toBe('1.5 per second');
  });

  it('formats lists', () => {
    expect(format('parameters.poisonItems')).toBe('3');
    expect(format('parameters.twoItems')).toBe('1 and 3');
  });

  it('reads a script command’s first time, and the time between two commands', () => {
    expect(format('script.outage.atMs')).toBe('4 seconds');
    expect(format('script.outage..recover')).toBe('6 seconds');
  });

  it('returns undefined for a missing value', () => {
    for (const of of ['parameters.sizeMs', 'script.crash.atMs', 'script.recover..outages', 'title']) {
      expect(formatScenarioValue(scenario, of)).toBeUndefined();
    }
  });
});
