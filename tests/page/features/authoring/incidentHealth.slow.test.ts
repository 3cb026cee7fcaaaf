import { expect, test } from 'vitest';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { checkHealth } from '#page/features/authoring/incident/health.ts';
import { complete } from '#runs/forks/task.ts';
import { INVOICES, SETUPS, startIncident } from './incidentSupport.ts';

const check = (setup: string, numbers?: Parameters) => complete(checkHealth(startIncident(setup, numbers)));

test.each(SETUPS)('%s starts with a healthy day', (setup) => {
  expect(check(setup).kind).toBe('healthy');
});

test.each<[string, string, Parameters]>([
  ['the invoices', 'sandbox-slow-store', INVOICES.parameters],
  ['a large queue', 'sandbox-slow-store', { arrivalRatePerSecond: 30, workers: 50, processingMs: 100 }],
  [
    'slow jobs',
    'sandbox-retries',
    { arrivalRatePerSecond: 0.1, workers: 20, processingMs: 120_000, visibilityTimeoutMs: 300_000 },
  ],
  ['a large stream', 'sandbox-stream', { arrivalRatePerSecond: 20, partitions: 12, consumers: 12, processingMs: 100 }],
  ['a large web app', 'sandbox-web-app', { arrivalRatePerSecond: 60, servers: 4, threads: 20, queryMs: 30 }],
  ['a slow first election', 'sandbox-raft', { electionTimeoutMinMs: 1_000, electionTimeoutMaxMs: 2_000 }],
])('a day with %s is healthy', (_, setup, numbers) => {
  expect(check(setup, numbers)).toMatchObject({ kind: 'healthy' });
});

test.each<[string, Parameters, string]>([
  ['sandbox-slow-store', { ...INVOICES.parameters, workers: 2 }, 'open'],
  ['sandbox-slow-store', { processingMs: 5_000, workers: 50 }, 'duplicates'],
  ['sandbox-stream', { arrivalRatePerSecond: 10 }, 'lag'],
  ['sandbox-web-app', { arrivalRatePerSecond: 100 }, 'failedViews'],
])('%s with %j is unhealthy, because of %s', (setup, numbers, id) => {
  expect(check(setup, numbers)).toMatchObject({ kind: 'unhealthy', outcome: { id } });
});

test('a day without load is idle', () => {
  expect(check('sandbox-retries', { arrivalRatePerSecond: 0 }).kind).toBe('idle');
});

test('a day’s health doesn’t depend on the incident', () => {
  const run = startIncident('sandbox-slow-store', INVOICES.parameters);
  expect(complete(checkHealth({ ...run, scenario: { ...run.scenario, script: INVOICES.script } })).kind).toBe(
    'healthy',
  );
});
