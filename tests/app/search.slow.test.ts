import { describe, expect, it } from 'vitest';
import { allScenarios } from '../../src/app/allScenarios.prepared.ts';
import { MISSING_TOPICS } from '../../src/app/search/notModelled.ts';
import { PRODUCTS } from '../../src/app/search/products.ts';
import { findResults } from '../../src/app/search/results.ts';
import { searchScenarios } from '../../src/app/search/search.ts';
import { TOPICS } from '../../src/app/search/topics.ts';

const searchPresets = (query: string) =>
  searchScenarios(query).hits.flatMap(({ entry }) => entry?.scenarios.map(({ preset }) => preset) ?? []);

describe('the scenario search', () => {
  it.each([
    ['Sharing the work', 'one-slow-worker'],
    ['dispatcher', 'one-slow-worker'],
    ['least busy first', 'one-slow-worker'],
    ['promises', 'at-least-once'],
    ['done twice', 'visibility-too-short'],
    ['Each job takes effect once', 'idempotent'],
    ['broken file', 'poison'],
    ['failed by chance', 'naive'],
    ['poll interval limit', 'rebalance-loop'],
    ['pre-stop wait', 'errors-at-deploy'],
    ['to redo', 'crash-before-commit'],
    ['can’t decide', 'partition-3-2'],
    ['An import and a quota', 'cloud-tasks-rate'],
    ['One large pod', 'pending-pod'],
    ['An Event Hubs processor crashes', 'defaults-event-hubs'],
    ['Add one server, remove another', 'membership'],
    ['Heartbeats, and a network partition', 'naive-heartbeat'],
    ['Cut off, with a lease', 'cut-off-with-lease'],
  ])('the former term “%s” still finds %s', (query, preset) => {
    expect(searchScenarios(query).nearestBy).toBeUndefined();
    expect(searchPresets(query).slice(0, 8)).toContain(preset);
  });

  it.each([
    // Topics that are modelled, under this name or a synonym.
    ['sqs', 'defaults-sqs'],
    ['visibility timeout', 'visibility-too-short'],
    ['dead letter queue', 'dead-letters'],
    ['dlq', 'dead-letters'],
    ['celery', 'worker-dies'],
    ['kubernetes', 'defaults-kubernetes'],
    ['k8s', 'defaults-kubernetes'],
    ['zookeeper', 'defaults-zookeeper'],
    ['etcd', 'defaults-etcd'],
    ['raft', 'kill-the-leader'],
    ['circuit breaker', 'breaker'],
    ['circuit-breaker', 'breaker'],
    ['idempotency', 'idempotent'],
    ['idempotent consumers', 'idempotent'],
    ['exactly once', 'exactly-once'],
    ['load balancer', 'one-slow-worker'],
    ['loadbalancer', 'one-slow-worker'],
    ['autoscaling', 'short-rush'],
    ['hpa', 'short-rush'],
    ['distributed lock', 'paused-zombie'],
    ['failover', 'kill-the-coordinator'],
    ['split-brain', 'two-leaders'],
    ['network partition', 'partition-3-2'],
    ['cap theorem', 'cap-consistent'],
    ['thundering herd', 'herd'],
    ['retry storm', 'storm-cures'],
    ['backpressure', 'full-house'],
    ['health checks', 'dead-worker'],
    ['clock skew', 'drift'],
    ['gc pause', 'paused-zombie'],
    ['graceful shutdown', 'hand-over'],
    ['Retries', 'exponential'],
    ['stale reads', 'stale-read'],
    ['outage', 'github-2018'],
    ['postmortem', 'cloudflare-2020'],
    ['github', 'github-2018-webhooks'],
  ])('“%s” finds %s among the top results', (query, preset) => {
    expect(searchScenarios(query).missing).toBeUndefined();
    expect(searchPresets(query).slice(0, 8)).toContain(preset);
  });

  it.each([
    ['KIP-848', 'one-more-joins'],
    ['kafka kip-848', 'one-more-joins'],
    ['kafka transactions', 'crash-before-commit'],
    ['kafka log compaction', 'overtaken'],
    ['min.insync.replicas', 'kill-the-leader'],
    ['kafka replication', 'kill-the-leader'],
    ['pulsar', 'crash-before-commit'],
    ['rabbitmq', 'worker-dies'],
    ['rabbit', 'requeue'],
    ['redis', 'paused-zombie'],
    ['debezium', 'outbox'],
    ['postgres deadlock', 'lock-convoy'],
    ['write skew', 'repeatable-read'],
    ['distributed transaction', 'dual-write'],
    ['kafka read_committed', 'crash-before-commit'],
    ['saga', 'lost-reply'],
    ['two-phase commit', 'lost-reply'],
    ['2pc', 'lost-reply'],
    ['paxos', 'elect'],
    ['byzantine', 'chaos-raft'],
    ['dead idle connection', 'sticky-connections'],
    ['connection pool exhausted', 'lock-convoy'],
    ['sharding', 'one-queue-or-four'],
    ['temporal', 'worker-dies'],
    ['postgres replication', 'stale-read'],
    ['read replica', 'github-2018'],
    ['cosmos db', 'version-check'],
    ['canary deployment', 'errors-at-deploy'],
    ['maxSurge', 'errors-at-deploy'],
  ])('“%s” is not modelled, and the closest scenario is among the top results: %s', (query, preset) => {
    expect(searchScenarios(query).missing).toBeDefined();
    expect(searchPresets(query).slice(0, 6)).toContain(preset);
  });

  it.each(
    Object.entries({
      'deploy-mid-job': [
        'SIGTERM',
        'SIGKILL',
        'graceful shutdown',
        'grace period',
        'terminationGracePeriodSeconds',
        'ECS stopTimeout',
        'HostOptions.ShutdownTimeout',
        'deploy',
        'sidekiq sigterm',
        'kubernetes graceful shutdown',
        'exit code 137',
      ],
      'signal-ignored': ['PID 1', 'docker entrypoint', 'SIGTERM ignored', 'sigterm not received', 'tini'],
      'errors-at-deploy': [
        '502',
        'ALB 502',
        'HTTP 502',
        'nginx bad gateway',
        '502 during deployment',
        'errors during deploy',
        'preStop',
        'pre-stop hook',
        'rolling update',
        'drain',
        'connection draining',
        'deregistration delay',
        'zero downtime deployment',
      ],
      'scale-in': ['scale-in', 'scale down', 'KEDA scale in'],
      'whole-batch': [
        'partial batch',
        'partial batch response',
        'batch',
        'batches',
        'batchItemFailures',
        'ReportBatchItemFailures',
        'sqs batch',
        'lambda sqs batch',
      ],
      'crash-before-commit': [
        ...['Kafka', 'Redpanda', 'streams', 'offset', 'checkpoint', 'commit'],
        ...['enable.auto.commit', 'auto commit', 'kafka duplicates', 'kafka exactly once', 'kinesis checkpoint'],
      ],
      'lease-stolen': ['Kinesis', 'lease stealing'],
      'defaults-event-hubs': ['Event Hubs', 'eventhubs'],
      'cloud-tasks-rate': ['rate limiting', 'Cloud Tasks', '429 Too Many Requests'],
      'noisy-tenant': ['noisy neighbor', 'fair queue'],
      'pending-pod': ['Insufficient cpu', 'bin packing'],
      'liveness-kills-busy': ['Liveness probe failed'],
      'service-fabric-failover': ['Service Fabric'],
      'sticky-connections': ['gRPC load balancing'],
      'claim-too-short': ['Redis lock'],
      replay: ['replay', 'reset offsets', 'kafka rewind'],
      'dotnet-auto-commit': ['EnableAutoOffsetStore', 'kafka dotnet'],
      'six-consumers': ['consumer group', 'shard', 'kinesis shards', 'partition', 'idle consumers'],
      'hot-key': ['lag', 'kafka consumer lag', 'hot partition', 'hot shard', 'partition key', 'kinesis iterator age'],
      'one-more-joins': ['rebalance', 'kafka rebalancing', 'CooperativeStickyAssignor'],
      'rebalance-loop': ['max.poll.interval.ms', 'max.poll.records', 'CommitFailedException', 'rebalance storm'],
      zombie: ['generation', 'session.timeout.ms', 'zombie consumer', 'ILLEGAL_GENERATION', 'kafka heartbeat'],
      'rolling-deploy': ['static membership', 'group.instance.id', 'kafka rolling deploy'],
      'poison-record': ['poison pill', 'kafka dlq', 'dead letter topic'],
      'retry-topic': ['retry topic', 'kafka retries', 'kafka ordering'],
      overtaken: ['auto.offset.reset', 'kafka retention', 'offset out of range'],
      'commit-first': ['kafka lost messages'],
      'lose-a-like': ['lost update', 'race condition', 'transactions', 'postgres', 'database', 'SQL'],
      'version-check': [
        'ETag',
        'rowversion',
        'EF Core',
        'DbUpdateConcurrencyException',
        'optimistic locking',
        'cosmos etag',
      ],
      'atomic-update': ['atomic counter', 'increment'],
      'repeatable-read': ['isolation level', 'read committed', '40001', 'default_transaction_isolation'],
      'conditional-claim': ['conditional write', 'dynamodb ConditionExpression'],
      'lock-convoy': ['select for update', 'row lock', 'idle in transaction'],
      'skip-locked': ['SKIP LOCKED', 'select for update skip locked', 'READPAST'],
      'cron-times-three': ['cron', 'cron job runs twice', 'kubernetes cronjob'],
      'unique-key': ['on conflict do nothing', 'unique constraint'],
      'job-before-commit': ['after_commit', 'RecordNotFound'],
      'dual-write': ['dual write'],
      outbox: [
        'outbox',
        'transactional outbox',
        'outbox pattern',
        'masstransit outbox',
        'kafka outbox',
        'EF Core outbox',
      ],
      inbox: ['inbox', 'inbox pattern'],
      // Words that are also part of the names above.
      'visibility-too-short': ['timeout', 'twice', 'duplicate'],
      'dead-letters': ['dead letter'],
      'paused-zombie': ['zombie'],
      'partition-3-2': ['network partition'],
      'heartbeat-extends': ['heartbeat'],
      'defaults-sqs': ['sqs'],
      'short-rush': ['lambda', 'scale out'],
    }).flatMap(([preset, queries]) => queries.map((query) => [query, preset])),
  )('“%s” finds %s first', (query, preset) => {
    expect(searchScenarios(query).missing).toBeUndefined();
    expect(searchPresets(query)[0]).toBe(preset);
  });

  it('ranks the best match first, and entries that only mention the word last', () => {
    expect(searchPresets('dlq')[0]).toBe('dead-letters');
    expect(searchScenarios('raft').hits[0]?.entry?.scenarios.map(({ preset }) => preset)).toContain('elect');
  });

  it('ranks a name that matches more of the words above one that matches fewer', () => {
    const found = searchPresets('sqs dead letter queue');
    expect(found).toContain('defaults-sqs');
    expect(found[0]).toBe('dead-letters');
  });

  it('lists every scenario about streams first for “Kafka”', () => {
    const { entries } = allScenarios.find(({ world }) => world === 'streams')!;
    expect(
      new Set(
        searchScenarios('Kafka')
          .hits.slice(0, entries.length)
          .map(({ entry }) => entry),
      ),
    ).toEqual(new Set(entries));
  });

  it('lists every scenario whose question has the word', () => {
    const entries = allScenarios
      .flatMap((world) => world.entries)
      .filter(({ question }) => /\bleader\b/.test(question));
    expect(searchScenarios('leader').hits.map(({ entry }) => entry)).toEqual(expect.arrayContaining(entries));
  });

  it('falls back to partial matches if nothing matches all words', () => {
    const { hits, nearestBy } = searchScenarios('photo qqq');
    expect([nearestBy, hits.length > 0]).toEqual(['someWords', true]);
    expect(searchScenarios('qqq').hits).toEqual([]);
  });

  it('topics and products point only to listed scenarios', () => {
    const listed = new Set(
      allScenarios.flatMap(({ entries }) => entries.flatMap(({ scenarios }) => scenarios.map(({ preset }) => preset))),
    );
    expect(
      [...TOPICS, ...MISSING_TOPICS, ...PRODUCTS]
        .flatMap(({ nearest }) => nearest)
        .filter((preset) => !listed.has(preset)),
    ).toEqual([]);
  });
});

describe('the results', () => {
  const findFirst = (query: string) => findResults(query).lists[0]?.results[0];

  it.each([
    ['import log', '#/import'],
    ['Import a log', '#/import'],
    ['configuration', '#/check'],
    ['check my config', '#/check'],
    ['application.yml', '#/check'],
    ['sandbox', '#/play?s=sandbox-queue'],
    ['Raft playground', '#/play?s=sandbox-raft'],
    ['xstate', '#/play?s=sandbox-raft&view=states'],
    ['run sheets', '#/workshops?section=trainers'],
    ['workshop 4', '#/learn/04-consensus'],
    ['glossary', '#/concepts'],
    ['C#', '#/csharp'],
  ])('“%s” names the page %s, which comes first', (query, href) => {
    expect(findFirst(query)?.href).toBe(href);
  });

  it.each(['health check', 'bulk import', 'max.poll.interval.ms', 'Invalid configuration: session timeout too short'])(
    '“%s” names no page',
    (query) => {
      expect(findResults(query).lists.map(({ title }) => title)).not.toContain('Pages');
    },
  );

  it('put a failure’s page before the scenarios, with the error text that matched', () => {
    const query = 'AmazonSQSException: The receipt handle has expired.';
    expect(findResults(query).lists.map(({ title }) => title)).toEqual(['Failures', 'Scenarios']);
    expect(findFirst(query)).toMatchObject({
      href: '#/failures/work-queue/visibility-too-short',
      errorText: 'The receipt handle has expired',
    });
  });

  it('show a scenario by its title, also if its headline matched', () => {
    const { results } = findResults('Why was this job done twice?').lists.at(-1)!;
    expect(results.map(({ title }) => title)).toContain('A short visibility timeout');
  });
});
