import { describe, expect, test } from 'vitest';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { recordRun } from '#runs/analysis/record.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { getFixes, loadReport } from '../../../support/fixes.ts';

const world = getWorld('distribution')!;

function getPreset(id: string, parameters: Scenario['parameters'] = {}): Scenario {
  const preset = getSideScenario(catalogue.presets.find(({ preset }) => preset === id)!, 'first');
  return { ...preset, parameters: { ...preset.parameters, ...parameters } };
}

const findFirstFix = (scenario: Scenario) => getFixes(scenario, 'stopFailsNoJob')[0];

// https://github.com/kubernetes-sigs/aws-load-balancer-controller/issues/1064
describe('alb-deploy-1064', () => {
  const report = loadReport('alb-deploy-1064');

  test('requests fail at every server’s stop until the balancer has taken it out, and no health check notices', () => {
    const { entries } = recordRun(report, world);
    const getTimes = (kind: string, worker: string) =>
      entries.flatMap((entry) =>
        entry.kind === kind && (entry.data.worker ?? entry.address) === worker ? [entry.atMicros / 1_000] : [],
      );
    for (const worker of ['worker-1', 'worker-2', 'worker-3']) {
      const errors = getTimes('connectionFailed', worker);
      // A third of 6 requests a second, for 4 seconds.
      expect(errors).toHaveLength(8);
      expect(errors[0]).toBeGreaterThan(getTimes('terminated', worker)[0]!);
      expect(errors.at(-1)).toBeLessThanOrEqual(getTimes('workerDeregistered', worker)[0]! + 5);
      expect(getTimes('workerTakenOut', worker)).toEqual([]);
    }
  });

  test('a preStop hook would have saved it', () => {
    const { label, scenario } = findFirstFix(report)!;
    expect(label).toMatch(/^preStop hook: 5 s$/);
    expect(runScenario(scenario, world).measures.failures).toBe(0);
  });
});

test.each([
  ['errors-at-deploy', { routingDelayMs: 3_000 }, ['preStopMs']],
  ['errors-at-deploy', { routingDelayMs: 1_700, preStopMs: 100 }, ['preStopMs']],
  ['errors-at-deploy', { routingDelayMs: 17_000 }, ['preStopMs']],
  ['errors-at-deploy', { preStopMs: 3_000, gracePeriodMs: 3_000 }, ['gracePeriodMs']],
  ['errors-at-deploy', { routingDelayMs: 10_000, gracePeriodMs: 5_000 }, ['preStopMs', 'gracePeriodMs']],
  ['scale-in', { gracePeriodMs: 4_000 }, ['gracePeriodMs']],
])('the first fix for %s with %j changes %j, and no stop fails a job then', (id, parameters, names) => {
  const fix = findFirstFix(getPreset(id, parameters))!;
  expect(Object.keys(fix.changes)).toEqual(expect.arrayContaining(names));
  expect(runScenario(fix.scenario, world).measures.stopErrors).toBe(0);
});

test('the grace period has a margin: it is twice the whole video, not just its rest', () => {
  // The video takes 10 s.
  expect(findFirstFix(getPreset('scale-in'))!.changes.gracePeriodMs).toBeGreaterThanOrEqual(20_000);
});

test('a grace period that the user set during the run is replaced by a limited one', () => {
  const preset = getPreset('scale-in', { gracePeriodMs: 0 });
  const script = [{ atMs: 1_000, do: 'set', parameter: 'gracePeriodMs', value: 4_000 }, ...preset.script];
  const { scenario } = findFirstFix({ ...preset, script })!;
  expect(scenario.parameters.gracePeriodMs).toBeGreaterThanOrEqual(20_000);
  expect(scenario.script).toEqual(preset.script);
});

test('a longer grace period is not offered for a worker that hangs', () => {
  const preset = getPreset('errors-at-deploy', { routingDelayMs: 0 });
  const script = [{ atMs: 2_000, do: 'pause', target: 'worker-1' }, ...preset.script];
  expect(runScenario({ ...preset, script }, world).measures.stopErrors).toBeGreaterThan(0);
  expect(findFirstFix({ ...preset, script })).toBeUndefined();
});

test('a preStop hook is named even if the user has set one after the errors', () => {
  const preset = getPreset('errors-at-deploy');
  const script = [...preset.script, { atMs: 19_000, do: 'set', parameter: 'preStopMs', value: 3_000 }];
  expect(findFirstFix({ ...preset, script })?.label).toMatch(/^preStop hook/);
});

test('without a planned stop, no setting for stops is offered', () => {
  const fixes = getFixes(getPreset('dead-worker', { routingDelayMs: 3_000, gracePeriodMs: 4_000 }));
  expect(fixes).not.toEqual([]);
  expect(
    fixes.flatMap(({ changes }) => Object.keys(changes)).filter((name) => /preStop|grace|routing/.test(name)),
  ).toEqual([]);
});
