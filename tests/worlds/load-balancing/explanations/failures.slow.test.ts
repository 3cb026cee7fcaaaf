import { describe, expect, test } from 'vitest';
import { diagnose, loadCase } from '../../../support/fixes.ts';
import { testFailures } from '../../../support/testFailures.ts';

const MINUTE_MS = 60_000;
const FIXED_IDLE_LIMIT =
  'A worker may idle beside a queue for 3 s whatever the jobs take, so waiting becomes the worst harm.';
const PROBE_CEILING = 'No probe timeout of at most 10 s outlasts the jobs.';

testFailures('distribution', {
  extremes: {
    workers: ['overload', 'Idle workers only cost money.'],
    connections: [
      'sticky-connections',
      'Many connections are spread like single jobs, but still stay with their workers.',
    ],
    connectionMaxAgeMs: ['A new connection costs nothing here.', 'sticky-connections'],
    openJobsLimit: ['limit-too-low', 'overload'],
    maxAttempts: ['dead-backend', 'retry-storm'],
    backoffBaseMs: ['retry-storm', 'The client waits longer, but no harm measures the time between its attempts.'],
    backoffFactor: ['retry-storm', 'A delay is capped at one minute.'],
    retryBudget: ['dead-backend', 'retry-storm'],
    breakerFailures: ['no-ready-worker', 'failing-backend'],
    breakerTimeoutMs: ['hasty-breaker', 'dead-backend'],
    breakerOpenMs: ['failing-backend', 'slow-readmission'],
    healthCheckMs: ['probe-cascade', 'dead-backend'],
    healthTimeoutMs: ['probe-cascade', 'dead-backend'],
    unhealthyAfter: ['probe-cascade', 'dead-backend'],
    healthGraceMs: ['slow-start-killed', 'It ends as soon as the worker is ready.'],
    healthyAfter: ['A worker that passes one check can work again.', 'slow-readmission'],
    scaleEveryMs: ['autoscaler-flapping', 'autoscaling-lag'],
    jobsPerWorker: ['Idle workers only cost money.', 'autoscaler-target-too-high'],
    minWorkers: ['autoscaling-lag', 'Idle workers only cost money.'],
    maxWorkers: ['autoscaler-ceiling', 'Idle workers only cost money.'],
    scaleDownAfterMs: ['autoscaler-flapping', 'Idle workers only cost money.'],
    gracePeriodMs: ['killed-mid-request', 'A worker leaves as soon as it has finished its jobs.'],
    preStopMs: ['deregistration-race', 'killed-mid-request'],
  },
  stretchExceptions: {
    'broken-worker@second': FIXED_IDLE_LIMIT,
    breaker: FIXED_IDLE_LIMIT,
    'breaker@second': FIXED_IDLE_LIMIT,
    'dead-worker': PROBE_CEILING,
    's=sandbox-uneven&until=20000&do=crash:worker-2;processOnly=true@2000': PROBE_CEILING,
    's=sandbox-uneven&until=20000&set=breakerFailures:2&do=crash:worker-2@2000': PROBE_CEILING,
    'busy-or-dead': PROBE_CEILING,
    'gmail-2009': PROBE_CEILING,
    'reports/h2-liveness-one-replica': 'No probe timeout of at most 2 min outlasts the jobs.',
    'reports/readiness-flaps-6624': PROBE_CEILING,
    's=dead-worker&set=healthCheckMs:5m': PROBE_CEILING,
    's=dead-worker&set=healthCheckMs:2s,healthTimeoutMs:2m': PROBE_CEILING,
    's=broken-worker&set=breakerFailures:3,breakerOpenMs:100':
      'A break of 30 s is shorter than the time between two jobs.',
  },
  knownMisses: {
    'reports/h3-probe-only-replica-5449':
      'The failure is named, but no replay confirms its fix: without a worker in rotation, jobs wait instead of failing.',
  },
});

const getFailure = (id: string) => diagnose(loadCase(id))[0]!;

/** The changes of the shown and the folded fixes. */
function getAllChanges(id: string) {
  return diagnose(loadCase(id)).flatMap(({ fixes, foldedFixes }) =>
    [...fixes, ...foldedFixes].map(({ changes }) => changes),
  );
}

describe('public reports', () => {
  test.each(['reports/h1-polly-timeout-293', 'reports/h1-polly-timeout-ten-calls-293'])(
    '%s gets a timeout of twice the request, and no backoff that moves its timeouts past the end',
    (id) => {
      const { changes } = getFailure(id).fixes[0]!;
      expect(Object.keys(changes)).toEqual(['clientTimeoutMs']);
      expect(changes.clientTimeoutMs).toBeGreaterThanOrEqual(30_000);
      expect(getAllChanges(id).flatMap(Object.keys).join()).not.toMatch(/backoff|jitter/);
    },
  );

  test('a preStop hook of 5 s is raised above the routing delay of 20 s, with a grace period beyond it', () => {
    const { preStopMs, gracePeriodMs } = getFailure('reports/h2-prestop-terrapod-222').fixes[0]!.scenario.parameters;
    expect(preStopMs).toBeGreaterThan(20_000);
    expect(gracePeriodMs).toBeGreaterThan(Number(preStopMs));
  });

  test('a probe that ejects the only replica is named, and the advice is to make it tolerant', () => {
    const { failure, isOnlyPresent, advice } = getFailure('reports/h3-probe-only-replica-5449');
    expect([failure?.id, isOnlyPresent]).toEqual(['probe-cascade', false]);
    expect(advice).toContain('raise the check’s timeout and threshold');
  });
});

describe('values have ceilings', () => {
  const LONG_JOBS = 'processingMs:5m,arrivalRatePerSecond:0.005';

  test('5-minute jobs get no probe timeout, but the advice to answer probes outside the work queue', () => {
    const { failure, fixes, advice } = getFailure(`s=one-die-or-two&set=${LONG_JOBS},healthCheckMs:30s&until=1800000`);
    expect([failure?.id, fixes]).toEqual(['probe-cascade', []]);
    expect(advice).toContain('outside the work queue');
  });

  test('a crash among 5-minute jobs gets no health checks that would eject busy workers', () => {
    const changes = getAllChanges(`s=dead-worker&set=${LONG_JOBS}&until=7200000`);
    expect(changes).not.toEqual([]);
    expect(changes.flatMap(Object.keys).join()).not.toMatch(/health/);
  });

  test('jobs of up to 7 s get a probe timeout of 10 s', () => {
    expect(getFailure('reports/readiness-flaps-6624').fixes[0]!.changes.healthTimeoutMs).toBe(10_000);
  });

  test('a queue of ten 5-minute jobs gets a grace period for one job', () => {
    const settings = `${LONG_JOBS},arrivals:bursts,burstSize:30,routingDelayMs:0`;
    const changes = getAllChanges(`s=errors-at-deploy&set=${settings}&do=deploy@6010000&until=9000000`);
    expect(changes).toEqual([{ dispatchPolicy: 'sharedQueue', gracePeriodMs: 15 * MINUTE_MS }]);
  });

  test.each([
    ['killed-mid-request', 's=errors-at-deploy&do=deploy@6010000&set=routingDelayMs:0,'],
    ['client-timeout-too-short', 's=one-die-or-two&set=clientTimeoutMs:1m,'],
  ])('%s gets no timer for a 2-hour job, but the advice to use a queue', (id, link) => {
    const { failure, fixes, advice } = getFailure(`${link}processingMs:2h,arrivalRatePerSecond:0.0003&until=9000000`);
    expect([failure?.id, fixes]).toEqual([id, []]);
    expect(advice).toContain('queue');
  });
});

test.each(['more-than-they-can-do', 'slow-spell@second'])('%s admits work for at most half the timeout', (id) => {
  const { openJobsLimit, workers, processingMs, clientTimeoutMs } = getFailure(id).fixes.find(
    (fix) => fix.id === 'shed-load',
  )!.scenario.parameters;
  expect((Number(openJobsLimit) / Number(workers)) * Number(processingMs)).toBeLessThanOrEqual(
    Number(clientTimeoutMs) / 2,
  );
});

test('warm capacity is planned for 70% utilisation', () => {
  // The rush keeps 4 workers busy.
  expect(getFailure('short-rush').fixes[0]!.changes.minWorkers).toBe(6);
});

test('the price of a circuit breaker names the shared fault', () => {
  expect(getFailure('broken-worker').fixes[0]!.price).toContain('ejects all of them');
});
