import { describe, expect, it } from 'vitest';
import { searchFailures } from '#page/app/search/failures.ts';
import { replaceFormerTerms } from '#page/app/search/formerTerms.ts';
import { MISSING_TOPICS } from '#page/app/search/notModelled.ts';
import { Phrases } from '#page/app/search/phrases.ts';
import { PRODUCTS } from '#page/app/search/products.ts';
import { findResults } from '#page/app/search/results.ts';
import { searchScenarios } from '#page/app/search/scenarios.ts';
import { TOPICS } from '#page/app/search/topics.ts';
import { allScenarios } from '#worlds/registry/scenarios/allScenarios.prepared.ts';

const toQuery = (text: string) => new Phrases(replaceFormerTerms(text));
const search = (text: string) => searchScenarios(toQuery(text));
const searchPresets = (text: string) =>
  search(text).hits.flatMap(({ entry }) => entry.scenarios.map(({ preset }) => preset));
/** The scenarios that the listed failures' pages open. */
const searchExamples = (text: string) =>
  searchFailures(toQuery(text)).hits.map(({ page }) => page.run.scenario?.preset);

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
    expect(search(query).missing).toBeUndefined();
    expect(searchPresets(query).slice(0, 8)).toContain(preset);
  });

  it.each([
    ['share group', 'six-consumers'],
    ['kafka share groups', 'six-consumers'],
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
    ['distributed transaction', 'dual-write'],
    ['kafka read_committed', 'crash-before-commit'],
    ['saga', 'lost-reply'],
    ['two-phase commit', 'lost-reply'],
    ['2pc', 'lost-reply'],
    ['paxos', 'elect'],
    ['byzantine', 'chaos-raft'],
    ['sharding', 'one-queue-or-four'],
    ['temporal', 'worker-dies'],
    ['mongodb', 'version-check'],
    ['canary deployment', 'errors-at-deploy'],
    ['maxSurge', 'errors-at-deploy'],
  ])('“%s” is not modelled, and the closest scenario is among the top results: %s', (query, preset) => {
    expect(search(query).missing).toBeDefined();
    expect(searchPresets(query).slice(0, 6)).toContain(preset);
  });

  it.each(
    Object.entries({
      'deploy-mid-job': [
        'SIGTERM',
        'SIGKILL',
        'graceful shutdown',
        'grace period',
        'ECS stopTimeout',
        'HostOptions.ShutdownTimeout',
        'deploy',
        'sidekiq sigterm',
        'kubernetes graceful shutdown',
        'exit code 137',
      ],
      'signal-ignored': ['PID 1', 'docker entrypoint', 'SIGTERM ignored', 'tini'],
      'errors-at-deploy': [
        '502',
        'ALB 502',
        'HTTP 502',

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
      'pending-pod': ['bin packing'],
      'liveness-kills-busy': ['Liveness probe failed'],
      'service-fabric-failover': ['Service Fabric'],
      'sticky-connections': ['gRPC load balancing'],
      'claim-too-short': ['Redis lock'],
      replay: ['replay', 'reset offsets', 'kafka rewind'],
      'dotnet-auto-commit': ['EnableAutoOffsetStore', 'kafka dotnet'],
      'six-consumers': ['consumer group', 'shard', 'kinesis shards', 'partition', 'idle consumers'],
      'hot-key': ['lag', 'kafka consumer lag', 'hot partition', 'hot shard', 'partition key', 'kinesis iterator age'],
      'one-more-joins': ['rebalance', 'kafka rebalancing', 'CooperativeStickyAssignor'],
      zombie: ['generation', 'session.timeout.ms', 'zombie consumer', 'kafka heartbeat'],
      'rolling-deploy': ['static membership', 'kafka rolling deploy'],
      'poison-record': ['poison pill', 'kafka dlq', 'dead letter topic'],
      'retry-topic': ['retry topic', 'kafka retries', 'kafka ordering'],
      overtaken: ['kafka retention'],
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
      'cron-times-three': ['cron', 'kubernetes cronjob'],
      'unique-key': ['on conflict do nothing', 'unique constraint'],
      'job-before-commit': ['after_commit'],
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
    expect(search(query).missing).toBeUndefined();
    expect(searchPresets(query)[0]).toBe(preset);
  });

  it.each([
    ['terminationGracePeriodSeconds', 'deploy-mid-job'],
    ['sigterm not received', 'signal-ignored'],
    ['nginx bad gateway', 'errors-at-deploy'],
    ['502 during deployment', 'errors-at-deploy'],
    ['errors during deploy', 'errors-at-deploy'],
    ['Insufficient cpu', 'pending-pod'],
    ['max.poll.interval.ms', 'rebalance-loop'],
    ['max.poll.records', 'rebalance-loop'],
    ['CommitFailedException', 'rebalance-loop'],
    ['rebalance storm', 'rebalance-loop'],
    ['ILLEGAL_GENERATION', 'zombie'],
    ['group.instance.id', 'rolling-deploy'],
    ['auto.offset.reset', 'overtaken'],
    ['offset out of range', 'overtaken'],
    ['kafka lost messages', 'commit-first'],
    ['cron job runs twice', 'cron-times-three'],
    ['RecordNotFound', 'job-before-commit'],
  ])('“%s” finds a failure’s page that opens %s', (query, preset) => {
    expect(searchExamples(query)).toContain(preset);
  });

  it('ranks the best match first, and entries that only mention the word last', () => {
    expect(searchPresets('dlq')[0]).toBe('dead-letters');
    expect(search('raft').hits[0]?.entry.scenarios.map(({ preset }) => preset)).toContain('elect');
  });

  it('ranks a topic first, and adds no scenario for the product beside it', () => {
    const found = searchPresets('sqs dead letter queue');
    expect(found[0]).toBe('dead-letters');
    expect(found).not.toContain('defaults-pub-sub');
  });

  it('lists every scenario about streams first for “Kafka”', () => {
    const { entries } = allScenarios.find(({ world }) => world === 'streams')!;
    expect(
      new Set(
        search('Kafka')
          .hits.slice(0, entries.length)
          .map(({ entry }) => entry),
      ),
    ).toEqual(new Set(entries));
  });

  it('lists every scenario whose question has the word', () => {
    const entries = allScenarios
      .flatMap((world) => world.entries)
      .filter(({ question }) => /\bleader\b/.test(question));
    expect(search('leader').hits.map(({ entry }) => entry)).toEqual(expect.arrayContaining(entries));
  });

  it.each(['photo qqq', 'nginx qqq', 'qqq'])(
    'finds nothing for “%s”, because no scenario has all its words',
    (query) => {
      expect(search(query).hits).toEqual([]);
    },
  );

  it('doesn’t take Polly for poll, nor a project for a projection', () => {
    expect(search('Polly').hits.map(({ world }) => world)).not.toContain('streams');
    expect(search('poll').hits[0]!.world).not.toBe('distribution');
    expect(search('jobs pile up in my project').missing).toBeUndefined();
  });

  it('completes a word', () => {
    expect(searchPresets('idempo').slice(0, 8)).toContain('idempotent');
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
    ['sandbox', '#/play?s=sandbox-retries'],
    ['Raft playground', '#/play?s=sandbox-raft'],
    ['xstate', '#/play?s=sandbox-raft&view=states'],
    ['run sheets', '#/trainers'],
    ['workshop 4', '#/learn/04-consensus'],
    ['glossary', '#/concepts'],
    ['C#', '#/csharp'],
    ['build', '#/build'],
    ['build it yourself', '#/build'],
    ['write raft', '#/build/raft'],
    ['implement raft', '#/build/raft'],
    ['write your own raft from scratch', '#/build/raft'],
    ['write a raft client', '#/build/client'],
    ['write a worker', '#/build/worker'],
    ['implement leader election', '#/build/coordinator'],
  ])('“%s” names the page %s, which comes first', (query, href) => {
    expect(findFirst(query)?.href).toBe(href);
  });

  it.each([
    'client write timeout',
    'slow load balancer',
    'health check',
    'bulk import',
    'max.poll.interval.ms',
    'Invalid configuration: session timeout too short',
  ])('“%s” names no page', (query) => {
    expect(findResults(query).lists.map(({ title }) => title)).not.toContain('Pages');
  });

  it.each([
    ['how does Raft work', 'raft'],
    ['How does Kafka work?', 'streams'],
    ['how do load balancers work', 'load-balancing'],
    ['what is a term', 'raft'],
    ['raft tour', 'raft'],
    ['leader election explained', 'leader-election'],
    ['what is a lease', 'leader-election'],
    ['what is a dead-letter queue', 'queues'],
    ['what is a lost update', 'shared-state'],
  ])('“%s” finds the tour %s among the first two', (query, name) => {
    const [topics] = findResults(query).lists;
    expect(topics!.results.slice(0, 2).map(({ href }) => href)).toContain(`#/tour/${name}`);
  });

  it.each(['timeout', 'what is jitter', 'lease lost while the leader is running', 'how do I stop duplicate jobs'])(
    '“%s” finds no tour',
    (query) => {
      const results = findResults(query).lists.flatMap((list) => list.results);
      expect(results.filter(({ href }) => href.startsWith('#/tour/'))).toEqual([]);
    },
  );

  it('are topics or pages, then failures, workshops and scenarios', () => {
    expect(findResults('import log').lists[0]!.title).toBe('Pages');
    expect(findResults('split brain').lists.map(({ title }) => title)).toEqual([
      'Topics',
      'Failures',
      'Related workshops',
      'Scenarios',
    ]);
  });

  it('show a failure with its group, its cause, its sign and the error text that matched', () => {
    expect(findFirst('AmazonSQSException: The receipt handle has expired.')).toMatchObject({
      href: '#/failures/work-queue/visibility-too-short',
      kind: 'Work is done twice',
      quote: { text: 'The receipt handle has expired', isAmbiguous: true },
    });
    expect(findFirst('noisy tenant')).toMatchObject({
      about:
        'One tenant fills a shared queue, which delivers in order of arrival. Every other tenant’s jobs wait behind that backlog.',
      sign: 'Most of the waiting jobs belong to one tenant.',
    });
    expect(findFirst('deadlock detected')?.quote).toEqual({ text: 'deadlock detected', isAmbiguous: false });
    expect(findFirst('read ECONNRESET')?.quote).toEqual({ text: 'ECONNRESET', isAmbiguous: true });
  });

  it.each([
    ['deadlock detected', 'This error text or name belongs to the first page.'],
    ['duplicates', 'These may fit. Each page says how to confirm it.'],
    ['Kafka', 'These may fit. Each page says how to confirm it.'],
    ['qqq', 'No page fits. Try the exact error text, or describe what you see.'],
    ['???', 'No page fits. Try the exact error text, or describe what you see.'],
  ])('for “%s” have the status “%s”', (query, status) => {
    expect(findResults(query).status).toBe(status);
  });

  it('say what was left out of a very long text', () => {
    const text = 'deadlock detected'.padStart(100_000);
    expect(findResults(text).status).toBe('This error text or name belongs to the first page.');
    expect(findResults(`qqq ${text}`).status).toMatch(/ Only the first 100,000 characters were searched\.$/);
  });

  it('have a notice only above scenarios', () => {
    const getNotices = (query: string) =>
      findResults(query).lists.flatMap(({ title, notice }) => (notice ? title : []));
    expect(getNotices('rabbitmq crash')).toEqual(['Scenarios']);
    expect(getNotices('rabbitmq delivery acknowledgement timed out')).toEqual([]);
  });

  it('show a scenario by its title, also if its headline matched', () => {
    const { results } = findResults('Why was this job done twice?').lists.at(-1)!;
    expect(results.map(({ title }) => title)).toContain('A short visibility timeout');
  });
});
