import { expectBySide } from '#engine/simulation/scenarios/preset.ts';
import { type SharedStatePreset, sharedStateScenario, violatesUntilFixed } from './define.ts';

const READ_AFTER_WRITE = {
  task: 'upload',
  autoCommit: true,
  replicaLagMs: 3_000,
  itemCount: 3,
  arrivalRatePerSecond: 0.25,
  processingMs: 1_000,
} as const;

const replicaRead = {
  opensAtMs: 3_000,
  untilMs: 18_000,
  speed: 1,
  headline: 'forgotten',
  actions: ['upload'],
  // The third job shows that the second was an exception.
  shownWhen: { figure: 'jobsDone', min: 2 },
} satisfies Partial<SharedStatePreset>;

const dynamodbRead = sharedStateScenario('dynamodb-read', {
  ...replicaRead,
  title: 'Two apps share DynamoDB',
  watch: 'Watch which copy answers the worker.',
  parameters: { ...READ_AFTER_WRITE, service: 'dynamodb' },
  compare: {
    first: { label: 'Default read', parameters: { readFrom: 'anyReplica' } },
    second: { label: 'ConsistentRead', parameters: { readFrom: 'primary' } },
  },
  question: 'DynamoDB confirms a PutItem. Then a worker calls GetItem. Does it find the item?',
  answers: [
    { text: 'Always: the write was confirmed.' },
    {
      text: 'Usually, but not always.',
      right: true,
      because:
        'A write is confirmed when two of three copies have it, and a default read can reach the third. ConsistentRead asks the leader.',
    },
    { text: 'Only after a fixed delay.' },
  ],
  expects: [
    ...expectBySide(18_000, { staleReads: [1, 0], forgotten: [1, 0], jobsDone: [2, 3] }),
    ...violatesUntilFixed('noJobLost', 'jobFindsRow'),
  ],
});

const cosmosSession = sharedStateScenario('cosmos-session', {
  ...replicaRead,
  title: 'Two Cosmos DB clients',
  watch: 'Watch which copy answers the worker.',
  parameters: { ...READ_AFTER_WRITE, service: 'cosmosDb' },
  compare: {
    first: { label: 'Separate sessions', parameters: { readFrom: 'anyReplica' } },
    second: { label: 'Token in the job', parameters: { readFrom: 'session' } },
  },
  question:
    'A web app saves an item in Cosmos DB, at the “session” consistency level. Is a separate worker sure to find the item?',
  answers: [
    { text: 'Yes: both use one account and one region.' },
    { text: 'Yes: a read waits for all replicas.' },
    {
      text: 'Only with the web app’s session token.',
      right: true,
      because: 'A session belongs to one client object. Without its token, a replica can’t know that it is behind.',
    },
  ],
  expects: [
    ...expectBySide(18_000, { staleReads: [1, 0], forgotten: [1, 0], jobsDone: [2, 3], readsRetried: [0, 1] }),
    ...violatesUntilFixed('noJobLost', 'jobFindsRow'),
  ],
});

/** Its verdict comes at its end, because the side that waits finishes long after the other. */
const geoFailover = sharedStateScenario('geo-failover', {
  title: 'Azure SQL loses a region',
  watch: 'Watch the geo-secondary’s count.',
  untilMs: 22_000,
  speed: 1,
  headline: 'likes',
  parameters: {
    service: 'sqlDatabase',
    task: 'count',
    counting: 'atomic',
    apps: 2,
    itemCount: 4,
    likeKeys: true,
    replicaLagMs: 2_000,
  },
  script: [{ atMs: 5_500, do: 'failover' }],
  compare: {
    first: { label: 'Commit only', parameters: { waitForReplica: false } },
    second: { label: 'Wait for the copy', parameters: { waitForReplica: true } },
  },
  question:
    'Your database’s region fails, so you force its copy in another region to take over. Are all confirmed likes still there?',
  answers: [
    {
      text: 'No: the latest ones are gone.',
      right: true,
      because: 'Geo-replication is asynchronous. The geo-secondary takes over with the commits that have reached it.',
    },
    { text: 'Yes: a commit is durable in both regions.' },
    { text: 'Yes, once the old region returns.' },
  ],
  expects: [
    ...expectBySide(22_000, { lostUpdates: [2, 0], likesCounted: [2, 4] }),
    ...violatesUntilFixed('noLikeLost'),
  ],
});

const rdsFailover = sharedStateScenario('rds-failover', {
  title: 'An RDS Multi-AZ failover',
  watch: 'Watch the reply to COMMIT.',
  untilMs: 13_000,
  speed: 1,
  headline: 'duplicate-likes',
  shownWhen: { figure: 'duplicateLikes', min: 1 },
  parameters: {
    service: 'rds',
    task: 'count',
    counting: 'atomic',
    apps: 1,
    itemCount: 1,
    replicaLagMs: 1_000,
    waitForReplica: true,
  },
  script: [{ atMs: 3_300, do: 'failover' }],
  compare: {
    first: { label: 'Plain retry', parameters: { likeKeys: false } },
    second: { label: 'With a key', parameters: { likeKeys: true } },
  },
  question:
    'While an app commits a like, RDS switches to its standby database. The app gets an error and retries. What can happen?',
  answers: [
    { text: 'Nothing: an error means a rollback.' },
    {
      text: 'The like counts twice.',
      right: true,
      because:
        'The standby already had the commit, and only the reply was lost. Saving an idempotency key in the same transaction makes the retry safe.',
    },
    { text: 'The standby loses older likes.' },
  ],
  expects: [
    ...expectBySide(13_000, { duplicateLikes: [1, 0], likesCounted: [2, 1] }),
    ...violatesUntilFixed('eachJobTakesEffectOnce'),
  ],
});

const transactionRetry = sharedStateScenario('transaction-retry', {
  title: 'Two transactions, one photo',
  watch: 'Watch app 2 after its write.',
  untilMs: 10_000,
  speed: 1,
  headline: 'emails',
  actions: ['like'],
  shownWhen: { figure: 'likesCounted', min: 2 },
  parameters: {
    service: 'firestore',
    task: 'count',
    counting: 'version',
    autoCommit: true,
    apps: 2,
    itemCount: 2,
    processingMs: 1_000,
  },
  compare: {
    first: { label: 'Email inside', parameters: { notifying: 'inTransaction' } },
    second: { label: 'Email afterwards', parameters: { notifying: 'afterCommit' } },
  },
  question:
    'Two transactions add a like to one photo at the same time, and each sends an email. How many emails go out?',
  answers: [
    { text: 'One: the other transaction fails.' },
    { text: 'Two: a transaction is all or nothing.' },
    {
      text: 'Three: one transaction runs again.',
      right: true,
      because:
        'When a transaction aborts, the client library runs its whole function again, but the first email has already been sent.',
    },
  ],
  expects: [
    ...expectBySide(10_000, { duplicates: [1, 0], conflicts: [1, 1], likesCounted: [2, 2] }),
    ...violatesUntilFixed('eachJobTakesEffectOnce'),
  ],
});

const runOnceContainer = sharedStateScenario('run-once-container', {
  title: 'A job in Container Instances',
  watch: 'Watch the container after it exits.',
  untilMs: 17_000,
  speed: 1,
  headline: 'collages',
  opensAtMs: 1_000,
  shownWhen: { figure: 'exits', min: 3 },
  parameters: { service: 'containerInstances', restartPolicy: 'always', task: 'schedule', apps: 1 },
  compare: {
    first: { label: 'Default policy', parameters: { restartPolicy: 'always' } },
    second: { label: 'OnFailure', parameters: { restartPolicy: 'onFailure' } },
  },
  question:
    'In Azure Container Instances, a container with default settings does its job and exits with code 0. What happens?',
  answers: [
    {
      text: 'It does the job again.',
      right: true,
      because: 'The default restart policy is Always, whatever the exit code. OnFailure lets a finished job end.',
    },
    { text: 'It stops, and so does the bill.' },
    { text: 'It waits for the next job.' },
  ],
  expects: [
    ...expectBySide(17_000, { exits: [3, 1], duplicates: [2, 0] }),
    ...violatesUntilFixed('eachJobTakesEffectOnce'),
  ],
});

export const cloudScenarios = [
  dynamodbRead,
  cosmosSession,
  geoFailover,
  rdsFailover,
  transactionRetry,
  runOnceContainer,
];
