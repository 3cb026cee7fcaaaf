import { describe, expect, it } from 'vitest';
import { failureIndex } from '../../src/app/failureIndex.prepared.ts';
import { searchScenarios } from '../../src/app/search/search.ts';
import { readLink } from '../../src/simulation/scenarios/link.ts';
import { VENDOR_ROWS } from '../../src/vendors/table.ts';
import { catalogue } from '../../src/worlds/released.ts';

/* The expected failures are model-labelled. */

const searchFailures = (query: string) => searchScenarios(query).hits.map(({ failure }) => failure?.id);

describe('the search by symptom', () => {
  it.each([
    // From public bug reports.
    ['long task never finishes, rabbitmq delivery acknowledgement timed out', 'visibility-too-short'],
    ['messages end up in the DLQ but my lambda never ran', 'throttled'],
    ['slow API method gets called several times, Polly timeout after 10 seconds', 'client-timeout-too-short'],
    ['operator keeps restarting with leader election lost', 'renewal-too-slow'],
    ['etcd keeps changing leader', 'disk-stall-elections'],
    ['Maximum application poll interval exceeded', 'max-poll-exceeded'],
    ['celery task fails with DoesNotExist but the row is there', 'enqueue-before-commit'],
    ['emails are sent twice since we run two instances', 'double-claim', 'cron-on-every-replica'],
    // Our own.
    [
      'the same SQS message is picked up by another worker while the first is still processing it',
      'visibility-too-short',
    ],
    ['one bad message is retried forever and blocks everything', 'poison-message', 'poison-blocks-partition'],
    ['we see 502s for a few seconds every time we release', 'deregistration-race'],
    ['jobs get killed halfway when kubernetes rolls the pods', 'killed-mid-job'],
    ['my container takes exactly 30 seconds to stop', 'sigterm-ignored'],
    ['the service never recovered after a short traffic spike until we restarted it', 'retry-storm'],
    ['pods flap between ready and not ready under load', 'probe-cascade'],
    ['stock count is wrong when two people order at the same time', 'lost-update'],
    ['order saved in the database but the event was never published', 'dual-write'],
    ['nightly report runs three times since we scaled out', 'cron-on-every-replica'],
    ['kafka consumer group rebalances all the time and makes no progress', 'max-poll-exceeded'],
    ['lag only on one partition, the other consumers are idle', 'hot-partition'],
    ['added more kafka consumers but throughput did not go up', 'too-few-partitions'],
    ['after the weekend the consumer skipped a lot of records', 'offset-out-of-range'],
    ['two nodes both think they are the master', 'split-brain'],
    ['old primary overwrote data after a long garbage collection', 'zombie-leader'],
    ['I wrote a value and read the old one back', 'stale-read'],
    ['cluster is read only after two of three nodes went down', 'no-quorum'],
    ['when the database comes back all clients hit it at once and it falls over again', 'thundering-herd'],
    ['queue keeps growing and the workers are always busy', 'backlog'],
    ['rows stay in status processing forever after a crash', 'orphaned-claim'],
    ['p99 latency is bad because one instance is slower than the rest', 'slow-backend'],
    ['messages disappear when a worker crashes', 'ack-before-work'],
    ['events for the same customer are handled in the wrong order', 'key-breaks-order', 'retry-breaks-order'],
  ])('“%s” finds %s first or second', (query, ...ids) => {
    expect(searchFailures(query).slice(0, 2).join(' ')).toMatch(new RegExp(ids.join('|')));
  });

  it('says that a deadlock is not modelled', () => {
    expect(searchScenarios('postgres deadlock detected').missing).toMatch(/^Deadlocks are not modelled/);
  });

  it('keeps a product’s notice beside a symptom', () => {
    expect(searchScenarios('rabbitmq task never finishes').missing).toMatch(/^RabbitMQ has no scenario/);
  });

  it('doesn’t take Polly for poll, nor a project for a projection', () => {
    expect(searchScenarios('Polly').hits.map(({ world }) => world)).not.toContain('streams');
    expect(searchScenarios('poll').hits[0]!.world).not.toBe('distribution');
    expect(searchScenarios('jobs pile up in my project').missing).toBeUndefined();
  });

  it.each(['Polly', 'Kafka', 'nginx qqq'])(
    'calls the hits for “%s” nearest, because only a product matched',
    (query) => {
      expect(searchScenarios(query).nearestBy).toBe('product');
    },
  );

  it.each([
    ['idempo', 'idempotent'],
    ['thundring herd', 'herd'],
  ])('completes or corrects “%s”', (query, preset) => {
    expect(searchScenarios(query).hits[0]!.entry?.scenarios.map((scenario) => scenario.preset)).toContain(preset);
  });
});

describe('the search by error text or key', () => {
  it.each([
    [
      'Azure.Messaging.ServiceBus.ServiceBusException: The lock supplied is invalid. (MessageLockLost)',
      'visibility-too-short',
    ],
    ['The receipt handle has expired', 'visibility-too-short'],
    ['lock supplied is invalid', 'visibility-too-short'],
    ['DeadLetterReason: MaxDeliveryCountExceeded', 'poison-message', 'dead-lettered-poison'],
    ['Task timed out after 3.00 seconds', 'job-timeout-too-short'],
    ['Polly.Timeout.TimeoutRejectedException', 'client-timeout-too-short'],
    [
      'The request was canceled due to the configured HttpClient.Timeout of 100 seconds elapsing',
      'client-timeout-too-short',
    ],
    ['Readiness probe failed: context deadline exceeded', 'probe-cascade'],
    ['E0612 leaderelection.go:332] leaderelection lost', 'renewal-too-slow'],
    ['leaseDuration must be greater than renewDeadline', 'timers-out-of-order'],
    ['rpc error: etcdserver: no leader', 'no-quorum'],
    ['wal: slow fdatasync took 1.2s', 'disk-stall-elections'],
    ['Application maximum poll interval (300000ms) exceeded by 218ms', 'max-poll-exceeded'],
    ['org.apache.kafka.clients.consumer.CommitFailedException', 'max-poll-exceeded', 'zombie-consumer'],
    ['Broker: Offset out of range', 'offset-out-of-range'],
    [
      'FATAL: 25P03: terminating connection due to idle-in-transaction timeout',
      'idle-timeout-too-short',
      'idle-in-transaction',
    ],
    ['why does kafka ignore my MaxPollIntervalMs', 'max-poll-exceeded'],
    ['ackDeadlineSeconds', 'visibility-too-short'],
  ])('“%s” finds %s first', (query, ...ids) => {
    expect(ids).toContain(searchFailures(query)[0]);
    expect(searchScenarios(query).nearestBy).toBeUndefined();
  });

  it('ranks an error text above the symptoms and the product beside it', () => {
    expect(searchFailures('kafka consumer lag keeps growing, and then slow fdatasync')[0]).toBe('disk-stall-elections');
  });

  it('finds each failure by its name, and by each of its error texts', () => {
    const missed = failureIndex.flatMap((failure) =>
      [failure.name, ...failure.errorTexts].filter(
        (text) =>
          !searchScenarios(text.replaceAll('…', '5'))
            .hits.slice(0, 6)
            .some(
              (hit) => hit.failure === failure || hit.entry?.scenarios.some(({ preset }) => preset === failure.preset),
            ),
      ),
    );
    expect(missed).toEqual([]);
  });

  it('finds each vendor’s key', () => {
    const keys = VENDOR_ROWS.flatMap((row) => row.keys);
    const isFound = (key: string) =>
      searchScenarios(['Timeout', '--consistency'].includes(key) ? key : `qqq zzz xxx ${key}`).nearestBy === undefined;
    expect(keys.filter((key) => !isFound(key))).toEqual([]);
  });
});

it('each failure’s link opens a run of its world', () => {
  for (const { world, link } of failureIndex)
    expect(readLink(link, catalogue)).toMatchObject({ value: { scenario: { world } } });
});
