import { expect, test } from 'vitest';
import { withChanges } from '../../../src/analysis/fixes/changes.ts';
import { findWorstHarm, getHarms } from '../../../src/analysis/fixes/summary.ts';
import { runTrial } from '../../../src/analysis/fixes/trial.ts';
import type { Parameters } from '../../../src/simulation/kernel/types.ts';
import { getFixes, loadCase, summarize } from '../../support/fixes.ts';

type Options = { readonly harmId?: string; readonly trades?: readonly string[] };

function getOutcome(id: string, changes: Parameters, { harmId, trades }: Options = {}) {
  const run = summarize(loadCase(id));
  const harm = getHarms(run.world, run.scenario).find((one) => one.id === harmId) ?? findWorstHarm(run)!;
  return runTrial({ run, harm }, withChanges(run.scenario, changes), { trades }).outcome;
}

/** Only job 3 fails, on every attempt. */
const POISON = 's=naive&set=failureProbability:0,poisonItems:3,retryStrategy:immediate';

test('a change ends the harm, helps, or has no effect', () => {
  const tryChanges = (changes: Parameters) => getOutcome('naive', changes);
  expect(tryChanges({ failureProbability: 0 })).toBe('ends');
  expect(tryChanges({ failureProbability: 0.15 })).toBe('helps');
  expect(tryChanges({ visibilityTimeoutMs: 60_000 })).toBe('noEffect');
});

test('a change that ends the waste by losing the job backfires', () => {
  expect(getOutcome(POISON, { maxAttempts: 2 }, { harmId: 'wastedWorkMs' })).toBe('backfires');
});

test('a harm that a fix declares is its price, and one that it doesn’t declare makes it backfire', () => {
  const [id, changes] = ['reports/kafka-poison-220', { maxReceiveCount: 2 }];
  const options = { harmId: 'retries' };
  expect(getOutcome(id, changes, options)).toBe('backfires');
  expect(getOutcome(id, changes, { ...options, trades: ['deadLettered'] })).toBe('helps');
});

test('a change that ends lost updates because nothing commits backfires', () => {
  expect(getOutcome('reports/d3-lost-stock-medusa-16576', { idleTimeoutMs: 400 })).toBe('backfires');
});

test('a change that finishes a quarter less work backfires', () => {
  expect(getOutcome('reports/q3-lambda-throttled-2876', { workers: 0 })).toBe('backfires');
});

test('a fix is not checked if it shows no effect in a run that is shorter than one job', () => {
  const [fix] = getFixes(loadCase('s=hot-key&set=consumers:1,processingMs:7200000'));
  expect(fix).toMatchObject({
    id: 'longer-poll-interval',
    outcome: 'notChecked',
    effect: 'Not checked: the run ends before any job can finish.',
  });
});
