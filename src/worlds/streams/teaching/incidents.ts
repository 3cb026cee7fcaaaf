import { BE_IDEMPOTENT, type Deck } from '#engine/curriculum/incident.ts';
import type { Streams } from '../model/types.ts';

const remedies = {
  aside: {
    fixId: 'dead-letter-topic',
    phrase: 'Set a record aside if it can’t be processed',
    set: { onFailure: 'deadLetter' },
  },
  spread: {
    fixId: 'finer-key',
    phrase: 'Partition new records by photo instead of by customer',
    set: { key: 'photo' },
  },
  consumers: { fixId: 'more-consumers', set: { consumers: 4 } },
  fewer: { fixId: 'smaller-batch', set: { maxPollRecords: 2 } },
  session: {
    fixId: 'longer-session',
    phrase: 'Wait longer for a consumer’s heartbeat',
    set: { sessionTimeoutMs: 6_000 },
  },
  heartbeat: {
    fixId: 'shorter-heartbeat',
    phrase: 'Let consumers send heartbeats more often',
    set: { heartbeatMs: 200 },
  },
} satisfies Deck<Streams>['remedies'];

const lag = {
  setup: 'sandbox-stream',
  briefing: 'Consumers process a stream of photos, which is partitioned by customer. The photos’ order doesn’t matter.',
  start: { commit: 'after', processingMs: 200, consumers: 3, arrivalRatePerSecond: 4 },
  alert: { text: 'Consumer lag is high', outcomeId: 'lag', threshold: 15 },
  trySeconds: 60,
  seeds: [1, 2, 3],
} as const;

const duplicates = {
  setup: 'sandbox-stream',
  briefing: 'A consumer polls for up to 14 records. It’s removed after 2 s without a heartbeat, or 7 s without a poll.',
  start: { commit: 'after', consumers: 3, maxPollRecords: 14, maxPollIntervalMs: 7_000 },
  alert: { text: 'Records are being processed twice', outcomeId: 'duplicates', threshold: 1 },
  afterword: BE_IDEMPOTENT,
  trySeconds: 60,
  seeds: [1, 2, 3],
} as const;

export const deck: Deck<Streams, keyof typeof remedies> = {
  remedies,
  incidents: [
    {
      ...lag,
      id: 'stream-1',
      title: 'One poison message blocked its partition',
      canBeHard: true,
      fault: [{ at: 0, press: 'poison-next' }],
      options: {
        aside: [
          'fixes',
          'The record that always failed became a dead letter, so its consumer could work off the records behind it.',
        ],
        spread: [
          'fails',
          'That evens out a busy customer’s records. The blocked partition still got its share, and none got past the failing record.',
        ],
        consumers: ['fails', 'The extra consumer got no partition, and the blocked one kept retrying the same record.'],
        fewer: [
          'fails',
          'That shortens the time between fetches. The failing record was still first in line, so nothing behind it moved.',
        ],
      },
    },
    {
      ...lag,
      id: 'stream-2',
      title: 'One customer overloaded one partition',
      canBeHard: true,
      fault: [{ at: 0, command: { do: 'set', parameter: 'hotKey', value: true } }],
      options: {
        aside: [
          'fails',
          'That gets a consumer past a failing record. None failed here: Ada’s records just came faster than one consumer could work.',
        ],
        spread: [
          'fixes',
          'Ada’s new records went to all three partitions, so all three consumers shared them, and the backlog drained.',
        ],
        consumers: [
          'fails',
          'A partition has only one reader. The extra consumer got none, and Ada’s records still went to a single consumer.',
        ],
        fewer: [
          'fails',
          'That shortens the time between fetches. The busy consumer spent more time fetching and committing, and fell further behind.',
        ],
      },
    },
    {
      ...lag,
      id: 'stream-3',
      title: 'Traffic outgrew two consumers',
      canBeHard: true,
      start: { ...lag.start, consumers: 2, arrivalRatePerSecond: 2 },
      fault: [{ at: 0, slide: 'load', to: 4.5 }],
      options: {
        aside: ['fails', 'That gets a consumer past a failing record. None failed here: there were just too many.'],
        spread: [
          'fails',
          'That evens out the partitions, but they were even already. Consumer 1 still had two of them, and couldn’t keep up.',
        ],
        consumers: [
          'fixes',
          'Consumer 1 had been reading two partitions. Now each had its own consumer, which was enough. A fourth has no partition, and sits idle.',
        ],
        fewer: [
          'fails',
          'That shortens the time between fetches. The consumers spent more time fetching and committing, so the lag grew faster.',
        ],
      },
    },
    {
      ...duplicates,
      id: 'stream-4',
      title: 'A timeout tuned for a fast failover removed a frozen consumer',
      fault: [{ at: 0, command: { do: 'pause', target: 'consumer-1', forMs: 3_000 } }],
      repeatAfter: 7,
      // It pauses during the second freeze.
      alert: { ...duplicates.alert, delay: 6 },
      options: {
        session: [
          'fixes',
          'Each freeze now ended before the timeout, so consumer 1 kept its partition, and nobody repeated its records.',
        ],
        fewer: [
          'helps',
          'Smaller batches left fewer records to repeat each time. But every freeze still got consumer 1 removed.',
        ],
        heartbeat: [
          'fails',
          'That makes up for a lost heartbeat. But a frozen consumer sends none at all, so consumer 1 was still removed.',
        ],
        nothing: [
          'fails',
          'Consumer 1 kept freezing and being removed. When it woke up, it finished records that another consumer had taken over.',
        ],
      },
    },
    {
      ...duplicates,
      id: 'stream-5',
      title: 'Batches tuned for throughput took too long after a traffic spike',
      fault: [
        { at: 0, slide: 'load', to: 60 },
        { at: 1, slide: 'load', to: 2 },
      ],
      options: {
        session: [
          'fails',
          'That rides out a freeze. These consumers never missed a heartbeat: they were removed for taking too long between fetches.',
        ],
        fewer: [
          'fixes',
          'Small batches finished in time, so their commits counted. The duplicates stopped once the last big batches had been redone.',
        ],
        heartbeat: [
          'fails',
          'A heartbeat shows that a consumer is alive, and these arrived on time. A full batch still took longer than 7 s.',
        ],
        nothing: [
          'fails',
          'A full batch took longer than 7 s, so its consumer was removed before it could commit. The same records came back again and again.',
        ],
      },
    },
  ],
};
