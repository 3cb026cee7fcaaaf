import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import { PRODUCT_SOURCES } from '#engine/failures/productSources.ts';
import type { ReplicatedQueue } from '../../../model/types.ts';
import { SERVER_1_LEADS, SLOW_MOTION } from './examples.ts';
import { ETCD_METRICS } from './sources.ts';

export const requests = {
  'visibility-too-short': {
    name: 'Visibility timeout too short for the job',
    symptoms: [
      'A replicated queue gives a slow job to a second worker while the first still runs',
      'The cluster is healthy, but rejects the results of long jobs',
      'Slow jobs in a replicated queue become dead letters without any error',
    ],
    page: 'work-queue/visibility-too-short',
    example: {
      untilMs: 3_000,
      speed: SLOW_MOTION,
      parameters: { workload: 'jobs', operationCount: 2, workers: 3, processingMs: 400, visibilityTimeoutMs: 200 },
      script: [SERVER_1_LEADS],
    },
  },
  redelivery: {
    name: 'At-least-once delivery',
    symptoms: [
      'A job ran twice although the queue is replicated with Raft',
      'Workers repeat their jobs after the cluster was unavailable',
      'The replicated queue gave a frozen worker’s job to another worker',
    ],
    page: 'work-queue/redelivery',
    example: {
      untilMs: 2_500,
      speed: SLOW_MOTION,
      parameters: {
        workload: 'jobs',
        operationCount: 4,
        workers: 2,
        processingMs: 300,
        visibilityTimeoutMs: 800,
        maxReceiveCount: 1,
      },
      script: [SERVER_1_LEADS, { atMs: 500, do: 'crash', target: 'worker-1' }],
    },
  },
  'retry-duplicates': {
    name: 'Duplicate from a retry',
    symptoms: [
      'The request timed out, we sent it again, and now the order exists twice',
      'A write was applied twice although the client saw only one success',
      'A counter is incremented twice when the response gets lost',
      'Duplicate entries appear after a leader failover',
      'We publish once, but the RabbitMQ queue or Kafka topic holds two copies',
      'The producer resends a message or task after a reconnect or a missing publisher confirm',
    ],
    page: {
      group: 'twice',
      title: 'Duplicate from a retried request',
      cause:
        'A request or a send succeeded, but its answer was lost or late. The caller retried, and the receiver treated the retry as a new request.',
      confirm: [
        'The copies have different message ids or rows, and the sender logged a timeout between them.',
        'In Kafka, the copies have different offsets. Check whether the producer’s `enable.idempotence` is off, as it is by default in librdkafka. If it’s on, look for retries in your code, because it covers only the Kafka client’s retries.',
      ],
      confirmSources: ['https://github.com/confluentinc/librdkafka/blob/4c3b017c3/CONFIGURATION.md'],
      confusedWith: ['work-queue/redelivery', 'replicated-queue/no-retry', 'distribution/client-timeout-too-short'],
      fixes: ['idempotency-key', 'deduplicate'],
    },
    example: 'lost-reply',
  },
  'stale-read': {
    name: 'Stale read',
    symptoms: [
      'I read an old value right after a successful write',
      'Different nodes return different values for the same key',
      'A value goes back in time after a failover or a restart',
      'etcd or Consul returns outdated data from a follower or a replica',
    ],
    settings: ['readMode'],
    page: {
      group: 'wrong',
      title: 'Stale read from a Raft member',
      cause:
        'A follower, or a leader that has been replaced without knowing it, answers from its own copy. That copy lacks the newest committed writes.',
      confirm: [
        'The client’s usual read returns the old value, but a linearizable read (`consistent` in Consul) returns the new one.',
      ],
      confusedWith: ['shared-state/replica-lag'],
      fixes: ['read-index', 'lease-read'],
    },
    example: 'stale-read',
  },
  'too-few-attempts': {
    name: 'Transient failures use up the attempts',
    symptoms: [
      'The replicated queue dead-letters jobs that work when we replay them',
      'The cluster is healthy, but a few jobs fail for good',
      'A flaky dependency fills the replicated queue’s dead letters',
    ],
    page: 'work-queue/too-few-attempts',
    example: {
      untilMs: 3_000,
      speed: SLOW_MOTION,
      parameters: { workload: 'jobs', operationCount: 10, workers: 3, failureProbability: 0.3, maxReceiveCount: 1 },
      script: [SERVER_1_LEADS],
    },
  },
  'no-workers': {
    name: 'Workers stopped',
    symptoms: [
      'The replicated queue accepts jobs, but nobody takes them',
      'The Raft cluster is healthy, and still no job gets done',
      'The replicated queue grows since its workers went down',
    ],
    page: 'work-queue/no-workers',
    example: {
      untilMs: 2_500,
      speed: SLOW_MOTION,
      parameters: { workload: 'jobs', operationIntervalMs: 200, workers: 1, processingMs: 50 },
      script: [SERVER_1_LEADS, { atMs: 700, do: 'crash', target: 'worker-1' }],
    },
  },
  backlog: {
    name: 'Too few workers',
    symptoms: [
      'The replicated queue grows, although the cluster and the workers are healthy',
      'The workers of the Raft cluster are always busy, and can’t keep up',
      'Each job pays for two commits, and the workers fall behind',
    ],
    page: 'work-queue/backlog',
    example: {
      untilMs: 3_000,
      speed: 0.15,
      parameters: { workload: 'jobs', workers: 1, processingMs: 200 },
      script: [SERVER_1_LEADS],
    },
  },
  'slow-polling': {
    name: 'Short polling',
    symptoms: [
      'Jobs wait in the replicated queue while its workers are idle',
      'The workers of the Raft cluster pick up jobs only in bursts',
      'A job is committed at once, but starts much later',
    ],
    page: 'work-queue/slow-polling',
    example: {
      untilMs: 10_000,
      speed: 0.5,
      parameters: { workload: 'jobs', operationIntervalMs: 500, workers: 2, pollIntervalMs: 30_000 },
      script: [SERVER_1_LEADS],
    },
  },
  'quorum-latency': {
    name: 'Quorum latency',
    symptoms: [
      'Every write takes hundreds of milliseconds since the cluster spans several regions',
      'Writes are slow for users who are far from the leader',
      'Our multi-region database is much slower than the one in a single data centre',
    ],
    page: {
      group: 'slow',
      cause:
        'Each write goes to the leader, and waits for a majority of the servers. Across regions, that costs at least one long round trip.',
      confirm: [
        'The write latency is close to the round trip to the nearest majority, and the disks are fast.',
        'On the etcd leader, `etcd_network_peer_round_trip_time_seconds` is much higher than `etcd_disk_wal_fsync_duration_seconds`. The first metric can include the time to connect, so confirm it with `ping`.',
      ],
      confirmSources: [ETCD_METRICS, 'https://github.com/etcd-io/etcd/issues/17837'],
      confusedWith: ['replicated-queue/disk-stall-elections'],
      fixes: ['keep-close', 'lease-read', 'read-any-member'],
    },
    example: {
      untilMs: 6_000,
      speed: 0.3,
      parameters: {
        geography: 'threeContinents',
        clients: 3,
        electionTimeoutMinMs: 3_000,
        electionTimeoutMaxMs: 6_000,
        heartbeatIntervalMs: 300,
        clientTimeoutMs: 2_000,
      },
      script: [SERVER_1_LEADS],
    },
  },
  'no-retry': {
    name: 'At-most-once requests',
    symptoms: [
      'A write timed out, and we don’t know whether it went through',
      'Some writes that returned an error were saved, and others were not',
      'Requests get lost during a failover, because the client never tries again',
    ],
    errorTexts: [
      {
        text: 'leadership lost while committing log',
        product: 'Consul, Vault or Nomad',
        source: 'https://github.com/hashicorp/consul/issues/993',
      },
    ],
    page: {
      group: 'errors',
      title: 'Timeout with an unknown outcome',
      cause:
        'A timeout says only that no answer came. The write may have been lost, may have been committed, or may still commit.',
      confirm: [
        'Some of the writes that returned an error are in the store.',
        'In etcd, `etcdctl get KEY --write-out=json` shows the value, in base64, and its `mod_revision`. If you see your new value, the write went through. A missing write proves nothing yet, because it can still commit.',
      ],
      confirmSources: [
        'https://github.com/etcd-io/website/blob/824597935d/content/en/docs/v3.5/tutorials/reading-from-etcd.md',
      ],
      confusedWith: ['replicated-queue/retry-duplicates', 'replicated-queue/election-gap'],
      fixes: ['idempotency-key', 'longer-client-timeout', 'retry-repeatable'],
      productNotes: [
        {
          product: 'Consul, Vault or Nomad',
          check:
            'The entry may survive the leader change. Once there is a new leader, read the key (in Consul, with `consistent`). If you see your new value, the write went through despite the error.',
          fix: 'A longer timeout doesn’t help with this error. Repeat the write only if that is harmless, or as a check-and-set.',
          sources: [PRODUCT_SOURCES.hashicorpRaft],
        },
      ],
    },
    example: 'at-most-once',
  },
  'client-timeout-too-short': {
    name: 'Client timeout shorter than a commit',
    symptoms: [
      'etcd writes time out in the client, but the keys are there afterwards',
      'The cluster has a stable leader, and still every put exceeds its deadline',
      'Clients keep resending writes that the cluster has already committed',
    ],
    page: 'replicated-queue/no-retry',
    example: {
      untilMs: 1_600,
      speed: SLOW_MOTION,
      parameters: { delivery: 'atMostOnce', clientTimeoutMs: 30 },
      script: [SERVER_1_LEADS],
    },
  },
  'snapshot-loop': {
    name: 'Snapshot loop',
    symptoms: [
      'A follower installs one snapshot after another, and stays behind the leader',
      'After a restart, a Consul server never catches up or becomes a voter again',
      'The leader keeps sending large snapshots while the write rate is high',
    ],
    page: {
      group: 'stuck',
      cause:
        'A follower that is too far behind gets a snapshot, and then needs the log entries that came after it. If the leader deletes those entries before the snapshot is downloaded and restored, the follower needs another snapshot. Clients may notice nothing, but the cluster can survive one failure fewer.',
      confirm: [
        'The same follower receives snapshots again and again, and each one is out of date by the time it’s installed.',
      ],
      confusedWith: ['replicated-queue/wiped-disk'],
      fixes: ['keep-more-entries'],
      productNotes: [
        {
          product: 'Consul',
          check:
            'Compare the lowest values of `consul.raft.leader.oldestLogAge` with `consul.raft.rpc.installSnapshot` and `consul.raft.fsm.lastRestoreDuration`. The log should reach back at least twice as long as a restore takes.',
          fix: 'Raise `raft_trailing_logs`, 10,240 by default, and apply it with `consul reload` (from 1.10). Don’t restart the leader for it, because that can cost the quorum while a follower is stuck. A very high value can slow down writes.',
          sources: [PRODUCT_SOURCES.consulTelemetry],
        },
      ],
    },
    example: {
      untilMs: 4_000,
      speed: SLOW_MOTION,
      parameters: { servers: 3, operationIntervalMs: 20, snapshotEveryEntries: 10, snapshotChunks: 8 },
      script: [
        SERVER_1_LEADS,
        { atMs: 300, do: 'crash', target: 'server-3' },
        { atMs: 500, do: 'slowLink', from: 'server-1', to: 'server-3', byMs: 40 },
        { atMs: 1_200, do: 'restart', target: 'server-3' },
      ],
    },
  },
} as const satisfies FailureTexts<ReplicatedQueue>['failures'];
