import { describe, expect, it } from 'vitest';
import { type ChosenSettings, createGoalScenario, createTestScenario } from '#engine/curriculum/challenge.ts';
import { challenge } from '#worlds/work-queue/teaching/challenge.ts';
import { getPreset } from '../../../engine/curriculum/support/library.ts';
import { run } from './run.ts';

describe('the challenge', () => {
  const { goals } = challenge;
  const SEEDS = Array.from({ length: 12 }, (_, index) => index + 1);
  const good: ChosenSettings = {
    retryStrategy: 'exponential',
    maxAttempts: 7,
    backoffBaseMs: 500,
    backoffFactor: 2,
    backoffCapMs: 8000,
    jitter: 'full',
    maxReceiveCount: 7,
  };

  /** For each goal, the number of test runs that pass each check. */
  const countPasses = (chosen: ChosenSettings) =>
    goals.map((goal) => {
      const results = SEEDS.map((seed) =>
        run(createTestScenario(challenge, goal, getPreset(goal.preset), chosen, seed)),
      );
      return goal.checks.map((check) => results.filter(check.met).length);
    });

  it('is not met by the presets’ own settings', () => {
    for (const goal of goals) {
      const result = run(createGoalScenario(challenge, goal, getPreset(goal.preset), {}));
      expect(
        goal.checks.every((check) => check.met(result)),
        goal.title,
      ).toBe(false);
    }
  });

  it('is met by the settings in the notes, in normal and rough conditions', () => {
    for (const goal of goals) {
      const result = run(createGoalScenario(challenge, goal, getPreset(goal.preset), good));
      expect(goal.checks.map((check) => check.met(result))).toEqual([true, true, true]);
    }
    for (const counts of countPasses(good)) expect(counts).toEqual([12, 12, 12]);
  });

  it('is met in only some runs with jitter but no extra attempts, as the text says', () => {
    const [outage] = countPasses({ ...good, maxAttempts: 5, maxReceiveCount: 5 });
    const [, , allDone] = outage as [number, number, number];
    expect(allDone).toBeGreaterThan(0);
    expect(allDone).toBeLessThan(12);
  });

  it('is not met by dead-lettering the failed jobs', () => {
    const [outage] = countPasses({ ...good, retryStrategy: 'immediate', maxAttempts: 5, maxReceiveCount: 5 });
    expect(outage).toEqual([12, 0, 0]);
  });

  it('is not met by unlimited retries', () => {
    const [, poison] = countPasses({ ...good, retryStrategy: 'requeue', maxAttempts: 0, maxReceiveCount: 0 });
    expect(poison?.slice(1)).toEqual([0, 0]);
  });
});
