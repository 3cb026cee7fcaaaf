import { expect, test } from 'vitest';
import { failurePages, type Page } from '#page/app/failurePages.prepared.ts';
import { collectProse } from '../../support/prose.ts';

/* An error text brings a product's users to a page, so the page needs a check and a fix that they can use. */

type Part = 'check' | 'fix';

/** Besides its name, a product's own tools and settings show that a text is meant for its users. */
const OTHER_NAMES: Record<string, RegExp> = {
  'Consul, Vault or Nomad': /consul|Consul|Vault|hashicorp/,
  EC2: /Auto Scaling group/,
  Kafka:
    /--reset-offsets|group\.(id|instance|protocol)|session\.timeout\.ms|max\.poll|min\.insync|records-lead|PreparingRebalance/,
  Kinesis: /KCL/,
  Kubernetes: /kubectl|CronJob|failureThreshold/,
  'Node.js': /Node\b/,
  PostgreSQL: /pg_|idle_in_transaction_session_timeout/,
};

type Exemptions = Record<string, readonly [reason: string, ...products: string[]]>;

/** By page, the products whose users can follow the general advice as it is. An entry fails once it is obsolete. */
const GENERAL_ADVICE: Record<Part, Exemptions> = {
  check: {
    'distribution/dead-idle-connection': [
      'It is about the gateway',
      'HikariCP',
      'MySQL',
      'Npgsql',
      'TCP',
      'PostgreSQL',
    ],
    'distribution/keep-alive-race': ['It compares two timeouts', 'TCP'],
    'shared-state/get-or-create': [
      'It is standard SQL',
      'PostgreSQL',
      'SQL Server',
      'Django',
      'MySQL',
      'Prisma',
      'Sequelize',
    ],
    'shared-state/transaction-runs-again': ['It uses the app’s log', 'Firestore'],
    'shared-state/unknown-commit': ['It uses the app’s log and rows', 'MySQL'],
    'shared-state/write-conflicts': ['It uses the app’s log', 'PostgreSQL', 'SQL Server'],
    'work-queue/rate-limited': ['It compares a rate with a quota', 'HTTP'],
  },
  fix: {
    'distribution/autoscaling-lag': ['Every autoscaler has a minimum', 'Kubernetes'],
    'distribution/autoscaler-ceiling': ['Every autoscaler has a maximum and a target', 'Kubernetes'],
    'distribution/autoscaler-flapping': ['The check names the setting', 'Kubernetes'],
    'distribution/circuit-open': ['It repairs the dependency', 'Polly', 'Resilience4j'],
    'distribution/client-timeout-too-short': ['The check names the timeout', 'nginx', 'Envoy', 'Cloud Run'],
    'distribution/dead-idle-connection': ['It changes the pool', 'MySQL', 'PostgreSQL'],
    'distribution/deep-health-check': ['It changes the app’s endpoint', 'Kubernetes', 'ALB'],
    'distribution/deregistration-race': ['It changes the backend', 'nginx', 'Envoy'],
    'distribution/keep-alive-race': ['It changes the backend', 'TCP'],
    'distribution/no-workers': ['It repairs the backends', 'nginx', 'Envoy', 'HAProxy'],
    'distribution/oom-killed': ['It lowers the app’s use of memory', 'Linux'],
    'leader-election/clock-drift': ['It repairs the host’s clock', 'etcd'],
    'leader-election/failover-time': ['It names client-go’s three timers', 'Kubernetes'],
    'replicated-queue/disk-stall-elections': ['It moves the data directory', 'etcd'],
    'replicated-queue/gray-failure': ['It stops a process', 'Consul, Vault or Nomad'],
    'replicated-queue/pause-elections': ['It covers garbage collection', 'JVM'],
    'shared-state/deadlock': ['It changes the app’s code', 'PostgreSQL'],
    'shared-state/get-or-create': ['It catches the violation', 'SQL Server', 'Django', 'Prisma', 'Sequelize'],
    'shared-state/hot-row': ['It is standard SQL', 'PostgreSQL'],
    'shared-state/idle-timeout-too-short': ['The check names the setting', 'PostgreSQL'],
    'shared-state/lock-convoy': ['It is PostgreSQL’s SQL', 'PostgreSQL'],
    'shared-state/pool-exhausted': ['It changes how the app uses its pool', 'Npgsql', 'PostgreSQL'],
    'shared-state/transaction-runs-again': ['It changes the app’s code', 'Firestore'],
    'shared-state/unknown-commit': ['It needs only a unique key', 'MySQL'],
    'shared-state/write-conflicts': [
      'It changes the app’s code',
      'EF Core',
      'Hibernate',
      'PostgreSQL',
      'SQL Server',
      'Spanner',
      'Cosmos DB',
    ],
    'shared-state/write-skew': ['It is PostgreSQL’s SQL', 'PostgreSQL'],
    'streams/backlog-in-old-shards': ['It is written for shards', 'Kinesis'],
    'streams/broker-unreachable': ['It repairs the broker', 'Kafka'],
    'streams/failed-record-skipped': ['Its recipe is for Kafka', 'Kafka'],
    'streams/hot-partition': ['It changes the producer’s key', 'Kinesis'],
    'streams/lease-stolen': ['It changes the app’s writes', 'Kinesis', 'Event Hubs'],
    'work-queue/dead-lettered-poison': ['Its recipe is for Service Bus', 'Service Bus'],
    'work-queue/job-timeout-too-short': ['The check names the setting', 'Azure Functions'],
    'work-queue/no-workers': ['It restarts the workers', 'Celery'],
    'work-queue/overlapping-runs': ['It changes the job’s code', 'Hangfire'],
    'work-queue/rate-limited': ['It slows the callers down', 'HTTP', 'DynamoDB'],
  },
};

function hasAdvice({ confirm, fixes, productNotes }: Page, part: Part, product: string): boolean {
  if (productNotes.some((note) => note.product === product && note[part] !== undefined)) return true;
  const texts = part === 'check' ? confirm : fixes.map(({ name, steps = '' }) => `${name} ${steps}`);
  return texts.some((text) => text.toLowerCase().includes(product.toLowerCase()) || OTHER_NAMES[product]?.test(text));
}

test.each<Part>(['check', 'fix'])('a page has a %s for the product of each error text', (part) => {
  const lacking = failurePages.flatMap((page) =>
    page.errorTexts
      .filter(({ product }) => !hasAdvice(page, part, product))
      .map(({ product }) => `${page.id}: ${product}`),
  );
  const exempt = Object.entries(GENERAL_ADVICE[part]).flatMap(([id, [, ...products]]) =>
    products.map((product) => `${id}: ${product}`),
  );
  expect([...new Set(lacking)].toSorted()).toEqual(exempt.toSorted());
});

test('a page has one note for a product, with a check or a fix', () => {
  for (const { id, productNotes } of failurePages) {
    expect(new Set(productNotes.map(({ product }) => product)).size, id).toBe(productNotes.length);
    expect(
      productNotes.filter(({ check, fix }) => !check && !fix),
      id,
    ).toEqual([]);
  }
});

test('every Kafka command has the flags without which it only prints its usage', () => {
  const verdicts = collectProse('src/worlds/streams/teaching').map(({ text }) => text);
  const commands = JSON.stringify([failurePages, verdicts]).match(/kafka-[a-z-]+\.sh -[^`]*/g)!;
  expect(commands.filter((command) => !command.includes('--bootstrap-server '))).toEqual([]);
  expect(commands.filter((command) => command.includes('consumer-groups') && !command.includes('--group '))).toEqual(
    [],
  );
});

test.each([
  ['shared-state/failover-loses-commits', 'copy its data directory'],
  ['work-queue/queue-full', 'alarm'],
  ['distribution/stale-dns', '`resolve`'],
])('%s begins with the fix that the others can’t replace', (id, step) => {
  expect(failurePages.find((page) => page.id === id)!.fixes[0]!.steps).toContain(step);
});
