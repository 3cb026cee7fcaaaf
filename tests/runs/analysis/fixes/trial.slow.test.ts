import { expect, test } from 'vitest';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { withChanges } from '#runs/analysis/fixes/changes.ts';
import { findWorstHarm, getHarms } from '#runs/analysis/fixes/summary.ts';
import { runTrial } from '#runs/analysis/fixes/trial.ts';
import { getFixes, loadCase, summarize } from '../../../support/fixes.ts';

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

const LONG_JOB = 'Not checked: the run ends before its longest job can finish.';
const LONG_TIMEOUT = 'Not checked: the run ends before its longest job can finish, or the new timeout can expire.';
const TIMER = 'Not checked: the run ends too soon after the fault for the new timers to show.';

test.each([
  [
    's=hot-key&set=hotKey:false&do=set:processingMs=2h@5000,set:processingMs=900@6000',
    'longer-poll-interval',
    LONG_JOB,
  ],
  ['s=hot-key&set=hotKey:false&do=set:processingMs=30s@18000', 'longer-poll-interval', LONG_JOB],
  ['s=one-queue-or-four&do=set:processingMs=1h@5000', 'more-workers', LONG_JOB],
  ['s=delete-after&do=set:processingMs=2h@5000', 'job-timeout', LONG_JOB],
  ['s=kill-the-coordinator&do=set:processingMs=1h@5000', 'more-workers', LONG_JOB],
  // No client times out only because the run is shorter than the new timeout.
  ['s=client-timeout&do=set:processingMs=10m@5000', 'longer-client-timeout', LONG_TIMEOUT],
  ['s=kill-the-coordinator&set=leaseDurationMs:1h,renewDeadlineMs:30m&do=crash:leader@30000', 'shorter-timers', TIMER],
  [
    's=hot-key&set=hotKey:false,sessionTimeoutMs:10m,maxPollIntervalMs:10m&do=crash:consumer-1@5000',
    'shorter-session',
    TIMER,
  ],
])('a wait that outlasts the run leaves the fix unchecked: %s', (link, id, effect) => {
  expect(getFixes(loadCase(link))[0]).toMatchObject({ id, outcome: 'notChecked', effect });
});

test('a shorter timer is checked if the run has room for it', () => {
  const link = 's=kill-the-coordinator&set=leaseDurationMs:1h,renewDeadlineMs:30m&do=crash:leader@5000&until=120000';
  expect(getFixes(loadCase(link))[0]).toMatchObject({
    id: 'shorter-timers',
    outcome: expect.stringMatching(/ends|helps/),
  });
});

test.each([
  ['s=delete-after&set=processingMs:2h', 'heartbeat'],
  ['s=one-queue-or-four&set=processingMs:2h', 'more-workers'],
  ['s=kill-the-coordinator&set=processingMs:1h', 'more-workers'],
])('jobs that outlast the run and pile up are not taken for work in progress: %s', (link, id) => {
  expect(getFixes(loadCase(link))[0]).toMatchObject({ id, outcome: 'notChecked' });
});
