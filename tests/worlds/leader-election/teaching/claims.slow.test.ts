import { describe, expect, it } from 'vitest';
import { type ChosenSettings, createGoalScenario, createTestScenario } from '#engine/curriculum/challenge.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { challenge } from '#worlds/leader-election/teaching/challenge.ts';
import { getPreset, getPresetWorld } from '../../../engine/curriculum/support/library.ts';
import { CheckedRun } from '../../../support/checkedRun.ts';

const run = (scenario: Scenario) => runScenario(scenario, getPresetWorld(scenario.preset!));

describe('the challenge', () => {
  const SEEDS = Array.from({ length: 12 }, (_, index) => index + 1);
  const good: ChosenSettings = {
    leaseDurationMs: 5000,
    renewDeadlineMs: 2500,
    retryPeriodMs: 800,
    releasesOnStop: true,
    storageChecksTokens: true,
  };
  const isMet = (title: string, chosen: ChosenSettings) => {
    const goal = challenge.goals.find((candidate) => candidate.title === title)!;
    const result = run(createGoalScenario(challenge, goal, getPreset(goal.preset), chosen));
    return goal.checks.every((check) => check.met(result));
  };

  it('passes with the settings in the notes, in normal and rough conditions', () => {
    for (const goal of challenge.goals) {
      expect(isMet(goal.title, good), goal.title).toBe(true);
      for (const seed of SEEDS) {
        const result = run(createTestScenario(challenge, goal, getPreset(goal.preset), good, seed));
        for (const check of goal.checks)
          expect(check.met(result), `${goal.title}, seed ${seed}: ${check.sentence}`).toBe(true);
      }
    }
  });

  it.each([
    ['The crash', { leaseDurationMs: 10_000 }],
    ['The deployment', { releasesOnStop: false }],
    ['The slow clock', { renewDeadlineMs: 4500 }],
    ['The freeze', { storageChecksTokens: false }],
    ['The unreliable network', { leaseDurationMs: 2000, renewDeadlineMs: 1000 }],
  ] satisfies [string, ChosenSettings][])('fails in “%s” with %o', (title, worse) => {
    expect(isMet(title, { ...good, ...worse })).toBe(false);
  });
});

describe('the claims of the steps and verdicts', () => {
  it('the long timeout sits out the late heartbeats that defeat the short one', () => {
    const short = getPreset('timeout-too-short');
    const failureTimeoutMs = getPreset('timeout-too-long').parameters.failureTimeoutMs!;
    const patient = new CheckedRun({ ...short, parameters: { ...short.parameters, failureTimeoutMs } });
    expect(patient.runUntil(short.untilMs).metric('failovers')).toBe(0);
  });

  it('without fencing, most bad days let no stale write in', () => {
    const chaos = getPreset('fencing-off-chaos');
    const seeds = Array.from({ length: 20 }, (_, index) => index + 1);
    const bad = seeds.filter((seed) =>
      new CheckedRun(chaos, seed).runUntil(chaos.untilMs).metric('staleWritesAccepted'),
    );
    expect(bad.length).toBeLessThan(seeds.length / 2);
  });
});
