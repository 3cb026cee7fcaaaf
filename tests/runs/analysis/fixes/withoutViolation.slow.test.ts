import { describe, expect, test } from 'vitest';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { runScenario } from '#runs/analysis/run.ts';
import type { MetricId } from '#worlds/registry/metricIds.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { getFixes, getFixReport, loadReport } from '../../../support/fixes.ts';

describe('a run that violates no invariant', () => {
  test.each([
    { name: 'kafka-poison-220', setting: 'maxReceiveCount', metric: 'completions', before: 21, after: 29 },
    { name: 'k8s-lease-3256', setting: 'renewDeadlineMs', metric: 'leaderlessMs', before: 12_100, after: 50 },
  ])('$name shows its known fix, and no fix violates an invariant', ({ name, setting, metric, before, after }) => {
    const scenario = loadReport(name);
    const world = getWorld(scenario.world)!;
    const fixes = getFixes(scenario);
    const known = fixes.find(({ changes }) => setting in changes);
    expect(known, fixes.map(({ label }) => label).join('; ')).toBeDefined();
    const measure = (run: Scenario) => runScenario(run, world).measures[metric as MetricId] as number;
    expect(Math.abs(measure(scenario) - before)).toBeLessThanOrEqual(before / 100);
    expect(measure(known!.scenario)).toBeCloseTo(after, 0);
    for (const fix of fixes) {
      expect(fix.effect, fix.title).not.toBe('');
      expect(
        runScenario(fix.scenario, world).promises.filter(({ kept }) => kept === false),
        fix.title,
      ).toEqual([]);
    }
  });

  test('a change that stops the retries by losing the job is no fix', () => {
    const names = getFixes(loadReport('kafka-poison-220')).flatMap(({ changes }) => Object.keys(changes));
    expect(names.filter((name) => ['maxAttempts', 'retentionMs'].includes(name))).toEqual([]);
  });

  test('a run that goes well has no harm and no fixes', () => {
    const report = loadReport('kafka-poison-220');
    const calm = { ...report, parameters: { ...report.parameters, poisonItems: [] } };
    expect(getFixReport(calm)).toEqual({ failures: [], actions: [] });
  });
});

test.each(['servicebus-prefetch-25203', 'prefetch-smallest'])('%s is fixed by fetching one job at a time', (name) => {
  expect(getFixes(loadReport(name), 'eachJobTakesEffectOnce').map(({ label }) => label)).toContain('Batch size: 1');
});
