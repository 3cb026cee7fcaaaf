import { describe, expect, test } from 'vitest';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import type { ScenarioEntry, SideName } from '#engine/simulation/scenarios/types.ts';
import { failoverRangesSeconds } from '#worlds/leader-election/library/defaults.ts';
import { library } from '#worlds/registry/library.ts';
import { CheckedRun } from '../support/checkedRun.ts';
import { DistributionRun, set } from '../support/distribution.ts';
import { WorkQueueRun } from '../support/workQueue.ts';

describe('outcomes quoted in questions and answers', () => {
  const runOf = (id: string) => {
    const scenario = library.find(({ preset }) => preset === id)!;
    return new WorkQueueRun(scenario.parameters, scenario.script, scenario.seed).runUntil(scenario.untilMs);
  };

  test('one job takes a worker about two seconds, from its start until the queue has deleted it', () => {
    const run = runOf('one-is-not-enough');
    const takenMs = run.times('itemDeleted')[0]! - run.times('workStarted')[0]!;
    expect(Math.round(takenMs / 1_000)).toBe(2);
  });

  test('the herd is done at about 20 seconds', () => {
    const doneMs = runOf('herd').times('effectApplied').at(-1)!;
    expect(Math.abs(doneMs - 20_000)).toBeLessThan(2_000);
  });
});

describe('leaderless time, over all crash times', () => {
  test.each(Object.entries(failoverRangesSeconds))('%s: %j seconds', (service, [least, most]) => {
    const scenario = library.find(({ preset }) => preset === `defaults-${service.toLowerCase()}`)!;
    const [crash] = scenario.script;
    // One standby gives the worst case: with several, the fastest wins.
    const parameters = { ...scenario.parameters, coordinators: 2 };
    // Spread the crashes over more than one renewal interval, with different random waits each time.
    const seconds = Array.from({ length: 24 }, (_, index) => {
      const script = [{ ...crash!, atMs: 5_000 + 870 * index }];
      return (
        new CheckedRun({ ...scenario, parameters, script }, index + 1).runUntil(95_000).metric('leaderlessLastMs')! /
        1_000
      );
    });
    const [shortest, longest] = [Math.min(...seconds), Math.max(...seconds)];
    expect(Math.round(shortest)).toBeGreaterThanOrEqual(least);
    expect(Math.round(longest)).toBeLessThanOrEqual(most);
    // The stated range is not much wider than the observed one. (The longest waits are rare.)
    expect(longest - shortest).toBeGreaterThan((most - least) / 3);
  });
});

describe('the lesson’s claims about retries and autoscaling', () => {
  const runOf = (id: string, side: SideName, userActions: readonly ScenarioEntry[] = []) => {
    const { parameters, script, seed } = getSideScenario(library.find(({ preset }) => preset === id)!, side);
    return new DistributionRun(parameters, [...script, ...userActions], seed);
  };

  /** Photos served in time during the last of three minutes. */
  const inTimeLater = (userActions: readonly ScenarioEntry[]) => {
    const run = runOf('slow-spell', 'second', userActions);
    const before = run.runUntil(120_000).metric('inTime')!;
    return run.runUntil(180_000).metric('inTime')! - before;
  };

  test('the questions on overload and on a slow worker match the counts after 20 seconds', () => {
    const figure = (preset: string, side: SideName, id: string, userActions: readonly ScenarioEntry[] = []) =>
      runOf(preset, side, userActions).runUntil(20_000).metric(id)!;
    const rush = 'more-than-they-can-do';
    expect([figure(rush, 'second', 'refused'), figure(rush, 'first', 'gaveUp')]).toEqual([16, 29]);
    const inTimeWith = (limit: number) => figure(rush, 'second', 'inTime', [set(0, 'openJobsLimit', limit)]);
    expect([inTimeWith(9), inTimeWith(12)]).toEqual([36, 16]);
    expect(figure('one-slow-worker', 'first', 'longestWaitMs')).toBeGreaterThan(8_000);
    expect(figure('one-slow-worker', 'second', 'longestWaitMs')).toBeLessThan(500);
  });

  test('a storm ends after six seconds without new jobs, not after five', () => {
    const pause = (ms: number) => [set(12_000, 'arrivalRatePerSecond', 0), set(12_000 + ms, 'arrivalRatePerSecond', 2)];
    expect(inTimeLater(pause(5_000))).toBe(0);
    expect(inTimeLater(pause(6_000))).toBe(120);
  });

  test.each([
    ['a retry budget', 'retryBudget', 0.1],
    ['a limit', 'openJobsLimit', 8],
  ])('%s ends it, too', (_, parameter, value) => {
    expect(inTimeLater([])).toBe(0);
    expect(inTimeLater([set(20_000, parameter, value)])).toBe(120);
  });

  test('with one rush an hour, the autoscaler pays for about half of the worker hours', () => {
    const [scaled, always] = (['first', 'second'] as const).map(
      (side) => runOf('short-rush', side).runUntil(3_600_000).metric('workerSeconds')!,
    );
    expect(scaled! / always!).toBeCloseTo(0.5, 1);
  });
});
