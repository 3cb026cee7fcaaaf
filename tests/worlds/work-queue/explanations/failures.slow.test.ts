import { describe, expect, test } from 'vitest';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { diagnose, getFixes, loadCase, summarize } from '../../../support/fixes.ts';
import { testFailures } from '../../../support/testFailures.ts';

const BEYOND_SQS = 'Twice the job is then more than the 12 hours that SQS allows, so only the heartbeat is left.';
const BEYOND_GRACE = 'The job then needs a grace period of more than an hour, which is not offered.';

testFailures('work-queue', {
  extremes: {
    maxAttempts: ['too-few-attempts', 'poison-message'],
    maxReceiveCount: ['too-few-deliveries', 'poison-message'],
    backoffBaseMs: ['backoff-too-short', 'backoff-too-long'],
    backoffFactor: ['backoff-too-short', 'backoff-too-long'],
    backoffCapMs: ['backoff-too-short', 'backoff-too-long'],
    backoffMaxDoublings: ['backoff-too-short', 'The cap limits the waits anyway.'],
    jobTimeoutMs: ['job-timeout-too-short', 'hung-job'],
    submitTimeoutMs: [
      'submit-timeout-too-short',
      'A lost submission is sent again later, before any harm is measured.',
    ],
    submitAttempts: ['queue-unreachable', 'duplicate-submission'],
    workers: ['backlog', 'throttled'],
    fetchCount: ['backlog', 'prefetch-expiry'],
    heartbeatMs: ['Heartbeats cost the queue nothing in this model.', 'visibility-too-short'],
    longPollMs: ['slow-polling', 'The queue answers as soon as it has a job.'],
    pollIntervalMs: ['Empty polls cost the queue nothing in this model.', 'slow-polling'],
    visibilityTimeoutMs: ['visibility-too-short', 'slow-redelivery'],
    dispatchRatePerSecond: ['dispatch-rate-too-low', 'rate-limited'],
    dispatchBurst: ['A burst of one only spaces the deliveries evenly.', 'rate-limited'],
    deduplicationMs: ['duplicate-submission', 'No two jobs share an id in this model.'],
    queueCapacity: ['queue-full', 'backlog'],
    retentionMs: ['retention-expiry', 'Stored jobs cost nothing in this model.'],
    deadLetterRetentionMs: ['dead-letter-expiry', 'Stored jobs cost nothing in this model.'],
    gracePeriodMs: ['killed-mid-job', 'A worker that handles SIGTERM exits as soon as it is done.'],
  },
  stretchExceptions: {
    'defaults-pub-sub': 'The timeout is then at Pub/Sub’s limit of 10 minutes, so the heartbeat comes first.',
    'reports/q1-long-job-servicex-893': BEYOND_SQS,
    'reports/q1-long-job-slowed-servicex-893': BEYOND_SQS,
    'reports/q1-refused-75-minutes-servicex-893': BEYOND_SQS,
    'deploy-mid-job': BEYOND_GRACE,
    'reports/keda-scale-in-2901': BEYOND_GRACE,
    'reports/q2-sidekiq-killed-3519': BEYOND_GRACE,
    'your-queue': 'The times of a log’s jobs are not stretched, so they are done before the outage.',
  },
  movedFaultExceptions: {
    'delete-after': 'The overload lasts for only 20 jobs. In a long run, the slowest jobs are those with many retries.',
  },
});

/** The changes of every fix that works, shown or folded. */
const getAllChanges = (id: string): readonly Parameters[] =>
  diagnose(loadCase(id)).flatMap(({ fixes, foldedFixes }) => [...fixes, ...foldedFixes].map(({ changes }) => changes));

describe('a public report', () => {
  test.each(['q1-long-job', 'q1-long-job-slowed', 'q1-refused-75-minutes'])(
    '%s gets a longer timeout, and never fewer workers',
    (name) => {
      const id = `reports/${name}-servicex-893`;
      const changes = getAllChanges(id);
      expect(changes[0]!.visibilityTimeoutMs).toBeGreaterThan(Number(loadCase(id).parameters.visibilityTimeoutMs));
      expect(changes.filter((change) => 'workers' in change)).toEqual([]);
    },
  );

  test('of a killed Sidekiq gets a longer grace period, and never a heartbeat', () => {
    const changes = getAllChanges('reports/q2-sidekiq-killed-3519');
    expect(changes[0]!.gracePeriodMs).toBeGreaterThan(30_000);
    expect(changes.filter((change) => 'heartbeatMs' in change)).toEqual([]);
  });

  test('of a throttled Lambda gets fewer workers, and only fixes that finish every job without retries', () => {
    const id = 'reports/q3-lambda-throttled-2876';
    expect(getAllChanges(id)).toEqual([{ workers: 10 }, { dependencyConcurrency: 31 }]);
    for (const { scenario } of getFixes(loadCase(id)))
      expect(['completions', 'retries'].map(summarize(scenario).readMetric)).toEqual([31, 0]);
  });
});

describe('the values of a fix', () => {
  test('an outage of an hour gets more attempts, and a backoff that still starts with seconds', () => {
    const scenario = loadCase('s=exponential&set=arrivalRatePerSecond:0.01&until=6000000');
    const script = [
      { atMs: 60_000, do: 'outage' },
      { atMs: 3_660_000, do: 'recover' },
    ];
    const [fix] = getFixes({ ...scenario, script });
    expect(fix).toMatchObject({ id: 'backoff', outcome: 'ends' });
    expect(fix!.changes.backoffBaseMs).toBeLessThan(10_000);
    expect(fix!.changes.maxAttempts).toBeGreaterThan(10);
  });

  test.each([
    ['stays within the 5 minutes of Service Bus if the job fits', 180_000, { visibilityTimeoutMs: 300_000 }],
    ['gives way to a heartbeat if the job doesn’t fit into them', 420_000, { heartbeatMs: 20_000 }],
  ])('a longer visibility timeout %s', (_, jobMs, changes) => {
    const set = `processingMs:${jobMs},visibilityTimeoutMs:60000,itemCount:1`;
    expect(getFixes(loadCase(`s=visibility-too-short&set=${set}&until=1200000`))[0]!.changes).toEqual(changes);
  });

  test('a dead-letter queue keeps its jobs for longer than the queue does', () => {
    const [fix] = getFixes(
      loadCase('s=naive&set=retryStrategy:requeue,failureProbability:0,poisonItems:3,retentionMs:15000'),
    );
    expect(fix).toMatchObject({ id: 'dead-letter-queue', outcome: 'ends' });
  });
});

test('a cause gives a setting exactly', () => {
  const [failure] = diagnose(loadCase('s=visibility-too-short&set=visibilityTimeoutMs:1234'));
  expect(failure!.cause).toContain('the visibility timeout is 1.234 s');
});
