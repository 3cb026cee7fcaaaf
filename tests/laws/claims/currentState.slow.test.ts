import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { getMetricValues } from '../../../src/analysis/run.ts';
import type { MetricValue } from '../../../src/simulation/metrics/metric.ts';
import type { Scenario } from '../../../src/simulation/scenarios/types.ts';
import { getWorld, worlds } from '../../../src/worlds/index.ts';
import { catalogue } from '../../../src/worlds/released.ts';
import { lawOptions } from '../../support/generatedScenario.ts';
import { findFalseBands, findFalseNodeLabels, findFalseSideLabels, findMisplacedJobs } from './currentState.ts';
import { GroundTruthRun } from './groundTruthRun.ts';
import { EXPECTED_HEADLINES, RunPeriods, updatePeriods } from './headlines.ts';
import { hasWrongPlural } from './plurals.ts';
import { arbitraryUserRun } from './userRuns.ts';

/** After each user action, this many events are all checked. Otherwise only every tenth is. */
const EVENTS_CHECKED_AFTER_ACTION = 60;

const extractNumbers = (text: string): number[] =>
  (text.replace(/(?<=\d),(?=\d{3})/g, '').match(/\d+(\.\d+)?/g) ?? []).map(Number);

/** Compares at the displayed precision: integers, or one decimal. */
const matchesRounded = (displayed: number, expected: number): boolean =>
  Math.abs(displayed - expected) <= (Number.isInteger(displayed) ? 0.5001 : 0.0501);

/** Steps through a run and returns the first false statements about its current state. */
function findFalseStatements(scenario: Scenario): string[] {
  const world = getWorld(scenario.world)!;
  const run = new GroundTruthRun(scenario);
  const { truth, simulation } = run;
  const periods = new RunPeriods();
  const found: string[] = [];
  const actionTimes = scenario.script.map(({ atMs }) => atMs);
  let eventsToCheck = EVENTS_CHECKED_AFTER_ACTION;
  for (let event = 0; run.step(scenario.untilMs) && found.length === 0; event++) {
    updatePeriods(world.id, truth, periods);
    while (actionTimes.length > 0 && actionTimes[0]! <= truth.nowMs) {
      actionTimes.shift();
      eventsToCheck = EVENTS_CHECKED_AFTER_ACTION;
    }
    if (eventsToCheck-- <= 0 && event % 10 > 0) continue;
    const figures = new Map(
      getMetricValues(simulation, world).map((figure): [string, MetricValue] => [figure.id, figure]),
    );
    for (const [id, expected] of Object.entries(EXPECTED_HEADLINES[world.id]!)) {
      const text = world.headline(id, figures);
      if (hasWrongPlural(text)) found.push(`headline ${id}: “${text}”`);
      const [displayed, wanted] = [extractNumbers(text), expected(truth, periods)];
      const isTrue = wanted.every(
        (one, k) => one === undefined || (displayed[k] !== undefined && matchesRounded(displayed[k], one)),
      );
      if (!isTrue) found.push(`${truth.nowMs} ms, headline ${id}: “${text}”, and right is ${wanted.join(', ')}`);
    }
    for (const check of [findFalseSideLabels, findFalseNodeLabels, findMisplacedJobs, findFalseBands])
      found.push(...check(world, simulation, truth).map((one) => `${truth.nowMs} ms, ${one}`));
  }
  return found;
}

describe.each(worlds.map(({ id }) => id))('statements about the current state in %s', (id) => {
  test('every headline in the library has expected numbers', () => {
    const used = catalogue.presets.filter(({ world }) => world === id).map(({ headline }) => headline);
    const known = Object.keys(EXPECTED_HEADLINES[id]!);
    expect(used.filter((one) => one !== undefined && !known.includes(one))).toEqual([]);
  });

  test('are true after each event, under random user actions', () => {
    fc.assert(
      fc.property(arbitraryUserRun(getWorld(id)!), (scenario) => {
        expect(findFalseStatements(scenario)).toEqual([]);
      }),
      lawOptions(10, 1),
    );
  });
});
