import type { MetricValue } from '#engine/simulation/metrics/metric.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getMetricValues } from '#runs/analysis/run.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { DURATION_PATTERN, isRoundingOf } from '../../support/durations.ts';
import { findFalseBands, findFalseNodeLabels, findFalseSideLabels, findMisplacedJobs } from './currentState.ts';
import { GroundTruthRun } from './groundTruthRun.ts';
import { EXPECTED_HEADLINES, hasOnlyStaleLeaders, RunPeriods, updatePeriods } from './headlines.ts';
import { hasWrongPlural } from './plurals.ts';

/** After each user action, this many events are all checked. Otherwise only every tenth is. */
const EVENTS_CHECKED_AFTER_ACTION = 60;

const QUANTITY = new RegExp(String.raw`${DURATION_PATTERN}|\d+(?:\.\d+)?`, 'g');

/** The numbers in a text. A duration is one quantity, with its units. */
const extractQuantities = (text: string): string[] => text.replace(/(?<=\d),(?=\d{3})/g, '').match(QUANTITY) ?? [];

/** Compares at the displayed precision: integers, or one decimal. Durations are expected in milliseconds. */
function matchesRounded(quantity: string | undefined, expected: number): boolean {
  if (quantity === undefined) return false;
  const displayed = Number(quantity);
  if (Number.isNaN(displayed)) return isRoundingOf(quantity, expected);
  return Math.abs(displayed - expected) <= (Number.isInteger(displayed) ? 0.5001 : 0.0501);
}

/** Steps through a run and returns the first false statements about its current state. */
export function findFalseStatements(scenario: Scenario): string[] {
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
      if (world.id === 'leader-election' && id === 'leaderless') {
        const isStale = hasOnlyStaleLeaders(truth);
        if (text.includes('thinks it leads') !== isStale)
          found.push(`${truth.nowMs} ms, headline ${id}: “${text}”, and the leader is ${isStale ? '' : 'not '}stale`);
      }
      const [displayed, wanted] = [extractQuantities(text), expected(truth, periods)];
      const isTrue = wanted.every(
        (allowed, k) => allowed === undefined || [allowed].flat().some((value) => matchesRounded(displayed[k], value)),
      );
      if (!isTrue) found.push(`${truth.nowMs} ms, headline ${id}: “${text}”, and right is ${wanted.join(', ')}`);
    }
    for (const check of [findFalseSideLabels, findFalseNodeLabels, findMisplacedJobs, findFalseBands])
      found.push(...check(world, simulation, truth).map((one) => `${truth.nowMs} ms, ${one}`));
  }
  return found;
}
