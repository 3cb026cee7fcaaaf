import { describe, expect, it } from 'vitest';
import { type ChosenSettings, createGoalScenario } from '#engine/curriculum/challenge.ts';
import type { Parameters, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { runScenario } from '#runs/analysis/run.ts';
import type { MetricId } from '#worlds/registry/metricIds.ts';
import { getRunMetric } from '#worlds/registry/runMetric.ts';
import { challenge } from '#worlds/streams/teaching/challenge.ts';
import { getPreset, getPresetWorld } from '../../../engine/curriculum/support/library.ts';

/** Runs a preset with changes. Returns its final metrics, and the ids of the broken invariants. */
function run(id: string, changes: Parameters = {}, commands: readonly ScenarioEntry[] = []) {
  const preset = getPreset(id);
  const scenario = {
    ...preset,
    parameters: { ...preset.parameters, ...changes },
    script: [...preset.script, ...commands],
  };
  const result = runScenario(scenario, getPresetWorld(id));
  return {
    metric: (metricId: MetricId) => getRunMetric(result, metricId),
    broken: result.promises.filter(({ kept }) => kept === false).map((invariant) => invariant.id),
  };
}

describe('the variants of auto-commit that Workshop 5 mentions', () => {
  it('leaves duplicates in .NET if the crash comes before the timer', () => {
    expect(run('dotnet-auto-commit', { autoCommitMs: 6_000 }).broken).toEqual(['eachJobTakesEffectOnce']);
  });

  it('loses more than one record if the consumer collects batches', () => {
    expect(run('commit-after', { commit: 'background', autoCommitMs: 3_000 }).metric('lost')).toBe(3);
  });

  it('loses nothing if only processed records are committed', () => {
    expect(run('dotnet-auto-commit', { commit: 'auto' }).metric('lost')).toBe(0);
  });
});

describe('the fixes that Workshop 5 names', () => {
  it('don’t include more partitions for a hot key', () => {
    expect(run('hot-key', { partitions: 6, consumers: 6 }).metric('lag')).toBeGreaterThan(20);
  });

  it.each<{ changes: Record<string, number>; isFixed: boolean }>([
    { changes: { maxPollRecords: 2 }, isFixed: true },
    { changes: { maxPollIntervalMs: 10_000 }, isFixed: true },
    { changes: { sessionTimeoutMs: 30_000 }, isFixed: false },
  ])('end the rebalance loop with $changes: $isFixed', ({ changes, isFixed }) => {
    expect(run('rebalance-loop', changes).metric('lag') < 10).toBe(isFixed);
  });

  it.each([
    ['more consumers', { atMs: 20_000, do: 'set', parameter: 'consumers', value: 6 }],
    ['a restart', { atMs: 20_000, do: 'deploy' }],
  ])('don’t include %s for the rebalance loop', (_, command) => {
    expect(run('rebalance-loop', {}, [command]).metric('lag')).toBeGreaterThan(50);
  });

  it('lose only expired records with the offset reset “Earliest”', () => {
    const lost = run('overtaken', { offsetReset: 'earliest' }).metric('lost');
    expect(lost).toBeGreaterThan(0);
    expect(lost).toBeLessThan(run('overtaken').metric('lost') / 2);
  });
});

describe('the challenge of Workshop 5', () => {
  const good = { commit: 'withResult', onFailure: 'deadLetter', sessionTimeoutMs: 3_000, staticMembers: true };
  const getFailedGoals = (chosen: ChosenSettings) =>
    challenge.goals
      .filter((goal) => {
        const scenario = createGoalScenario(challenge, goal, getPreset(goal.preset), chosen);
        const result = runScenario(scenario, getPresetWorld(goal.preset));
        return !goal.checks.every((check) => check.met(result));
      })
      .map(({ preset }) => preset);

  it('is not met by the presets’ own settings', () => {
    expect(getFailedGoals({})).toHaveLength(challenge.goals.length);
  });

  it.each([{}, { onFailure: 'retryTopic' }, { sessionTimeoutMs: 4_000 }])(
    'is met by the settings in the notes, with %o',
    (changes) => expect(getFailedGoals({ ...good, ...changes })).toEqual([]),
  );

  it.each([
    ...['before', 'after', 'auto', 'background'].map((commit) => ['crash-before-commit', { commit }] as const),
    ['crash-before-commit', { sessionTimeoutMs: 5_000 }],
    ['poison-record', { onFailure: 'block' }],
    ['poison-record', { onFailure: 'skip' }],
    ['rolling-deploy', { sessionTimeoutMs: 2_000 }],
    ['rolling-deploy', { staticMembers: false }],
  ] as const)('fails in %s with %o', (preset, worse) => {
    expect(getFailedGoals({ ...good, ...worse })).toEqual([preset]);
  });
});
