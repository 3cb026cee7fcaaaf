import type { Scenario } from '../../src/simulation/scenarios/types.ts';
import { WatchedRun } from './watchedRun.ts';

const KILLS = 100;

/**
 * How long nobody leads after the leader crashes, in milliseconds, for a hundred moments from `fromMs` on to the end of the
 * scenario. Infinite where nobody leads `withinMs` after the crash.
 */
export function killedAtAnyMoment(scenario: Scenario, fromMs: number, withinMs: number): readonly number[] {
  const stepMs = (scenario.untilMs - fromMs) / KILLS;
  const run = new WatchedRun(scenario);
  return Array.from({ length: KILLS }, (_, k) => {
    const atMs = fromMs + k * stepMs;
    return run.branch(atMs, { do: 'crash', target: 'leader' }, () => {
      run.runUntil(atMs + withinMs);
      return run.figure('leadersNow') === 1 ? run.figure('leaderlessLastMs')! : Number.POSITIVE_INFINITY;
    });
  });
}
