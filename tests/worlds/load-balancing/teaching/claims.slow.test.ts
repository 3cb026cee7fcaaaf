import { beforeAll, describe, expect, it } from 'vitest';
import { createGoalScenario } from '#engine/curriculum/challenge.ts';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getOptionRuns } from '#page/features/lessons/choiceRuns.ts';
import { playToVerdict } from '#page/features/session/playToVerdict.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { challenge } from '#worlds/load-balancing/teaching/challenge.ts';
import { avoidABrokenWorker, endARetryStorm } from '#worlds/load-balancing/teaching/choices.ts';
import { verdicts } from '#worlds/load-balancing/teaching/verdicts.ts';
import { getPreset, getPresetWorld } from '../../../engine/curriculum/support/library.ts';

type Changes = Partial<Pick<Scenario, 'parameters' | 'script'>>;

/** Runs one side of a preset with changes, and returns its metrics. */
function measure(preset: string, side: 'first' | 'second', untilMs: number, { parameters, script = [] }: Changes = {}) {
  const base = getSideScenario(getPreset(preset), side);
  const changed = { parameters: { ...base.parameters, ...parameters }, script: [...base.script, ...script] };
  return runScenario({ ...base, ...changed, untilMs }, getPresetWorld(preset)).measures;
}

describe('what Workshop 2 says about variants of its runs', () => {
  it('makes a job wait more than 8 s with round robin, which has the better fairness index', () => {
    const roundRobin = measure('one-slow-worker', 'first', 20_000);
    expect(roundRobin.longestWaitMs).toBeGreaterThan(8_000);
    expect(roundRobin.fairness).toBeGreaterThan(Number(measure('one-slow-worker', 'second', 20_000).fairness));
  });

  it('passes the health checks of a worker that fails every job', () => {
    const { takenOut, failures } = measure('broken-worker', 'second', 20_000, { parameters: { healthCheckMs: 2_000 } });
    expect(takenOut).toBe(0);
    expect(failures).toBeGreaterThan(10);
  });

  it('pays for a circuit breaker with longer waits', () => {
    const getWait = (side: 'first' | 'second') => Number(measure('breaker', side, 20_000).longestWaitMs);
    expect(getWait('second')).toBeGreaterThan(getWait('first'));
  });

  it.for([
    { openJobsLimit: 0, expected: { gaveUp: 29 } },
    { openJobsLimit: 8, expected: { refused: 16, gaveUp: 0 } },
    { openJobsLimit: 9, expected: { inTime: 36 } },
    { openJobsLimit: 12, expected: { inTime: 16 } },
  ])('has the quoted numbers in an overload with a limit of $openJobsLimit', ({ openJobsLimit, expected }) => {
    expect(measure('more-than-they-can-do', 'first', 20_000, { parameters: { openJobsLimit } })).toMatchObject(
      expected,
    );
  });

  const set = (atMs: number, parameter: string, value: number) => ({ atMs, do: 'set', parameter, value });
  const blockJobs = (atMs: number, forMs: number) => [
    set(atMs, 'arrivalRatePerSecond', 0),
    set(atMs + forMs, 'arrivalRatePerSecond', 2),
  ];

  it.for([
    { action: 'ten seconds without jobs', script: blockJobs(18_000, 10_000), ends: true },
    { action: 'ten seconds without jobs, later', script: blockJobs(30_000, 10_000), ends: false },
    { action: 'a limit', script: [set(18_000, 'openJobsLimit', 8)], ends: true },
    { action: 'a retry budget', script: [set(18_000, 'retryBudget', 0.1)], ends: true },
    { action: 'one more worker', script: [set(18_000, 'workers', 5)], ends: false },
  ])('answers a retry storm with $action: it ends is $ends', ({ script, ends }) => {
    const countInTime = (untilMs: number) => Number(measure('slow-spell', 'second', untilMs, { script }).inTime);
    expect(countInTime(60_000) - countInTime(50_000)).toBe(ends ? 20 : 0);
  });

  it.for([
    { side: 'first', words: /delay|backoff|wait/i, recovers: false },
    { side: 'second', words: /retries with a budget/i, recovers: true },
  ] as const)('advises $words against a retry storm only if the service recovers: $recovers', (remedy) => {
    const { preset, say } = verdicts['slow-spell']!.fix!;
    const countInTime = (untilMs: number) => Number(measure(preset, remedy.side, untilMs).inTime);
    expect(countInTime(60_000) > countInTime(50_000)).toBe(remedy.recovers);
    expect(remedy.words.test(say)).toBe(remedy.recovers);
  });

  it.for<Scenario['parameters']>([{ routingDelayMs: 5_000 }, { gracePeriodMs: 2_000 }])(
    'fails jobs despite the preStop hook with %o',
    (parameters) => {
      expect(measure('errors-at-deploy', 'second', 30_000, { parameters }).failures).toBeGreaterThan(0);
    },
  );

  it.for([
    { dispatchPolicy: 'leastBusy', limits: [5, 6, 7, 8, 9] },
    { dispatchPolicy: 'sharedQueue', limits: [5, 6, 7, 8] },
    { dispatchPolicy: 'workStealing', limits: [7, 8, 9] },
    { dispatchPolicy: 'roundRobin', limits: [] },
    { dispatchPolicy: 'random', limits: [] },
  ])('meets the sliders’ goals with $dispatchPolicy and the limits in the notes', ({ dispatchPolicy, limits }) => {
    const passing = [4, 5, 6, 7, 8, 9, 10].filter((openJobsLimit) =>
      challenge.goals.every((goal) => {
        const scenario = createGoalScenario(challenge, goal, getPreset(goal.preset), { dispatchPolicy, openJobsLimit });
        const result = runScenario(scenario, getPresetWorld(goal.preset));
        return goal.checks.every((check) => check.met(result));
      }),
    );
    expect(passing).toEqual(limits);
  });
});

describe('a baseline has the same number on consecutive screens', () => {
  const world = getPresetWorld('breaker');
  beforeAll(() => loadCatalogue(world.id));

  it.for([
    { choice: avoidABrokenWorker, preset: 'breaker', metricId: 'failures', baseline: 13 },
    { choice: endARetryStorm, preset: 'storm-cures', metricId: 'inTime', baseline: 7 },
  ])('in the problem of $preset, and beside each option', ({ choice, preset, metricId, baseline }) => {
    const problem = playToVerdict(world, getPreset(choice.problem)).secondMetrics;
    const options = getOptionRuns(choice, getPreset(preset)).map(
      ({ scenario, rule }) => playToVerdict(world, scenario, rule).metrics,
    );
    const shown = [problem, ...options].map((metrics) => metrics?.get(metricId)?.value);
    expect(shown).toEqual([baseline, baseline, baseline, baseline]);
  });

  it('in the goal with the videos, and beside work stealing', () => {
    const getWaitMs = (preset: string) => playToVerdict(world, getPreset(preset)).metrics?.get('longestWaitMs')?.value;
    expect(['video-rhythm', 'every-fourth-a-video'].map(getWaitMs)).toEqual([14_000, 14_000]);
  });
});

describe('a verdict waits for the end of what it measures', () => {
  it.for([
    { preset: 'full-house', metricId: 'refused' },
    { preset: 'errors-at-deploy', metricId: 'failures' },
    { preset: 'short-rush', metricId: 'longestWaitMs' },
    { preset: 'breaker', metricId: 'failures' },
  ] as const)('$preset has its final $metricId', ({ preset, metricId }) => {
    const scenario = getPreset(preset);
    const { metrics, isRevealed } = playToVerdict(getPresetWorld(preset), scenario);
    expect(isRevealed).toBe(true);
    expect(metrics?.get(metricId)?.value).toBe(measure(preset, 'first', scenario.untilMs)[metricId]);
  });

  it('work stealing keeps every wait at a few seconds', () => {
    const { longestWaitMs } = measure('every-fourth-a-video', 'second', 60_000);
    expect(longestWaitMs).toBeGreaterThan(2_000);
    expect(longestWaitMs).toBeLessThan(5_000);
  });
});
