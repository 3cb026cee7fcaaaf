import { describe, expect, it } from 'vitest';
import { type ChosenSettings, createGoalScenario, createTestScenario } from '#engine/curriculum/challenge.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { challenge } from '#worlds/raft/teaching/challenge.ts';
import { getPreset, getPresetWorld } from '../../../engine/curriculum/support/library.ts';

const run = (scenario: Scenario) => runScenario(scenario, getPresetWorld(scenario.preset!));

describe('the solution to the challenge', () => {
  const SEEDS = Array.from({ length: 12 }, (_, index) => index + 1);
  const good: ChosenSettings = {
    electionTimeoutMinMs: 150,
    electionTimeoutMaxMs: 300,
    heartbeatIntervalMs: 50,
    preVote: true,
    delivery: 'exactlyOnce',
    readMode: 'readIndex',
  };
  const isMet = (preset: string, chosen: ChosenSettings) => {
    const goal = challenge.goals.find((candidate) => candidate.preset === preset)!;
    const result = run(createGoalScenario(challenge, goal, getPreset(preset), chosen));
    return goal.checks.every((check) => check.met(result));
  };

  it('passes with the settings in the notes, in normal and rough conditions', () => {
    for (const goal of challenge.goals) {
      expect(isMet(goal.preset, good), goal.title).toBe(true);
      for (const seed of SEEDS) {
        const result = run(createTestScenario(challenge, goal, getPreset(goal.preset), good, seed));
        for (const check of goal.checks)
          expect(check.met(result), `${goal.title}, seed ${seed}: ${check.sentence}`).toBe(true);
      }
    }
  });

  it.each([
    ['too-tight', { electionTimeoutMinMs: 25, electionTimeoutMaxMs: 50 }],
    ['kill-the-leader-scripted', { electionTimeoutMinMs: 2000, electionTimeoutMaxMs: 4000 }],
    ['disruptive', { preVote: false }],
    ['at-least-once', { delivery: 'atMostOnce' }],
    ['at-least-once', { delivery: 'atLeastOnce' }],
    ['stale-read', { readMode: 'leaderLocal' }],
    ['stale-read', { readMode: 'stale' }],
  ] satisfies [string, ChosenSettings][])('fails in %s with %o', (preset, worse) => {
    expect(isMet(preset, { ...good, ...worse })).toBe(false);
  });
});
