import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { CheckedRun } from './checkedRun.ts';

const CRASH_COUNT = 100;

/**
 * Crashes the leader at 100 evenly spaced times from `fromMs` to the scenario's end, each in its own branch. Returns
 * how long each crash left the cluster leaderless, in milliseconds, or Infinity if there is no leader after `withinMs`.
 */
export function measureFailoverTimes(scenario: Scenario, fromMs: number, withinMs: number): readonly number[] {
  const stepMs = (scenario.untilMs - fromMs) / CRASH_COUNT;
  const run = new CheckedRun(scenario);
  return Array.from({ length: CRASH_COUNT }, (_, k) => {
    const atMs = fromMs + k * stepMs;
    return run.branch(atMs, { do: 'crash', target: 'leader' }, () => {
      run.runUntil(atMs + withinMs);
      return run.metric('leadersNow') === 1 ? run.metric('leaderlessLastMs')! : Number.POSITIVE_INFINITY;
    });
  });
}
