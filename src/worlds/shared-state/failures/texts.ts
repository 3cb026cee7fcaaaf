import type { FailureTexts } from '../../../failures/failureTexts.ts';
import type { SharedState } from '../types.ts';

const CELERY_REPORT = 'https://medium.com/hypertrack/dealing-with-database-transactions-in-django-celery-eac351d52f5f';
const HIBERNATE_REPORT = 'https://github.com/zalando-stups/fullstop/issues/345';
const DYNAMO_DB_REPORT = 'https://github.com/aws/aws-sdk-java-v2/issues/2332';

export const failureTexts = {
  failures: {
    'lost-update': {
      name: 'Lost update',
      symptoms: [
        'The counter is lower than it should be, and increments go missing under load',
        'Stock, inventory or an account balance is wrong after two requests at the same time',
        'Two users edit the same record, and one save silently overwrites the other',
        'Totals drift although every update runs in a transaction and none fails',
        'Concurrent writes through EF Core, Hibernate or another ORM vanish, and the last write wins',
        'We oversell items when orders come in simultaneously: a read-modify-write race condition',
      ],
      settings: ['isolation'],
      fixes: ['atomic-update', 'version-check', 'repeatable-read'],
      example: 'lose-a-like-scripted',
    },
    'double-claim': {
      name: 'Check-then-act race',
      symptoms: [
        'Two workers pick up the same row from the jobs table',
        'Customers get each email or notification twice after we scaled to a second instance',
        'Pending orders are processed in duplicate with several replicas, but never with one pod',
        'Both pollers select the same pending record before its status is updated',
        'Our Postgres or MySQL table queue runs a task on two servers at once, without any crash',
      ],
      errorTexts: [
        {
          text: 'You can only specify the READPAST lock in the READ COMMITTED or REPEATABLE READ isolation levels',
          source: 'https://github.com/dotnetcore/CAP/issues/1543',
        },
      ],
      fixes: ['skip-locked', 'conditional-claim'],
      example: 'two-claim-one',
    },
    'cron-on-every-replica': {
      name: 'Check-then-insert race',
      symptoms: [
        'The cron job runs once on every pod, instead of once in all',
        'The nightly report, invoice or reminder email goes out two or three times, once for each instance',
        'A scheduled task in Spring, Quartz or node-cron fires on all servers since we added replicas',
        'There are duplicate rows although we check whether the record exists before we insert it',
        'Get-or-create makes two records when requests arrive simultaneously',
      ],
      errorTexts: [
        {
          text: 'duplicate key value violates unique constraint',
          source: 'https://github.com/owncloud/core/issues/22563',
        },
        { text: 'SQLSTATE 23505', source: 'https://github.com/kalbasit/ncps/issues/623' },
        { text: 'PG::UniqueViolation', source: 'https://github.com/exercism/exercism/issues/2412' },
        {
          text: 'Cannot insert duplicate key row in object',
          source: 'https://github.com/trimble-oss/dba-dash/pull/1993',
        },
        {
          text: 'Violation of UNIQUE KEY constraint',
          source: 'https://github.com/yiisoft/yii2-app-advanced/issues/88',
        },
      ],
      fixes: ['unique-key'],
      example: 'cron-times-three',
    },
    'enqueue-before-commit': {
      name: 'Enqueue before commit',
      symptoms: [
        'The background job can’t find a record that was just created, yet it exists when I look',
        'A Celery or Sidekiq task fails now and then with not found, and works on retry',
        'The consumer gets the event before the data is visible in the database',
        'The worker sees a missing row unless we wait a second or delay the task',
        'A job queued from a Django signal or a Rails after_create callback starts too early',
      ],
      errorTexts: [
        { text: 'DoesNotExist', source: CELERY_REPORT },
        { text: 'matching query does not exist', source: CELERY_REPORT },
        { text: 'ActiveRecord::RecordNotFound', source: 'https://github.com/sidekiq/sidekiq/issues/322' },
        { text: 'ActiveJob::DeserializationError', source: 'https://github.com/sidekiq/sidekiq/issues/3681' },
      ],
      fixes: ['send-after-commit', 'outbox'],
      example: 'job-before-commit',
    },
    'send-not-rolled-back': {
      name: 'Side effect inside a transaction',
      symptoms: [
        'The message was published although the transaction rolled back',
        'An event goes out a second time whenever the database transaction is retried',
        'There is one row in the database, but two jobs for it in the queue',
      ],
      fixes: ['outbox', 'send-after-commit'],
      example: {
        untilMs: 25_000,
        parameters: { task: 'upload', publishing: 'beforeCommit', itemCount: 1 },
        script: [
          { atMs: 4_000, do: 'pause', target: 'worker', forMs: 9_000 },
          { atMs: 6_700, do: 'crash', target: 'web-app' },
          { atMs: 9_700, do: 'restart', target: 'web-app' },
        ],
      },
    },
    'dual-write': {
      name: 'Dual write',
      symptoms: [
        'The order is saved in the database, but its event was never published',
        'After a crash or restart, some records never get their background job or confirmation email',
        'The database and Kafka, RabbitMQ or SQS are out of sync, and no error was logged',
        'Downstream services occasionally miss a change that we committed',
        'An upload stays pending forever, and the queue has no message for it',
      ],
      fixes: ['outbox'],
      example: 'dual-write',
    },
    'orphaned-claim': {
      name: 'Orphaned claim',
      symptoms: [
        'Jobs are stuck in status processing or running forever after a worker crashed',
        'Rows stay marked as in progress after a deploy, and nobody picks them up again',
        'We have to reset the status column by hand whenever a pod is killed',
        'A task in the jobs table is still assigned to a worker that no longer exists',
      ],
      settings: ['claimTimeoutMs'],
      fixes: ['expiring-claim', 'skip-locked'],
      example: 'orphaned-claim',
    },
    'claim-too-short': {
      name: 'Claim expires during the work',
      symptoms: [
        'A Redis lock expires while its holder is still working, and a second instance takes it',
        'Long jobs run twice since a cleanup job resets stale rows',
        'Our distributed lock has a TTL and no renewal, and two workers were in the critical section',
      ],
      fixes: ['longer-claim', 'idempotent'],
      example: 'claim-too-short',
    },
    'claim-too-long': {
      name: 'Job waits for a claim to expire',
      symptoms: [
        'After a worker crashes, its job is picked up only hours later',
        'The lock of a crashed instance blocks the job until its TTL is over',
        'Stale rows are reset eventually, but far too late for our users',
      ],
      fixes: ['expiring-claim'],
      example: {
        untilMs: 60_000,
        parameters: { claiming: 'conditional', claimTimeoutMs: 3_600_000 },
        script: [{ atMs: 7_000, do: 'crash', target: 'holder-of:1' }],
      },
    },
    'idle-timeout-too-short': {
      name: 'Idle timeout shorter than the transaction',
      symptoms: [
        'Postgres closes the connection in the middle of a long job',
        'The commit fails after a slow API call inside the transaction',
        'A slow job finishes its work, is rolled back, and starts over again and again',
        'Nothing commits since we set idle_in_transaction_session_timeout',
      ],
      errorTexts: [
        {
          text: 'terminating connection due to idle-in-transaction timeout',
          source: 'https://github.com/brettwooldridge/HikariCP/issues/1918',
        },
      ],
      fixes: ['longer-idle-timeout', 'conditional-claim', 'idempotent'],
      example: { untilMs: 30_000, parameters: { claiming: 'skipLocked', processingMs: 6_000, itemCount: 2 } },
    },
    'idle-in-transaction': {
      name: 'Silent client holds a lock',
      symptoms: [
        'Queries hang until we kill a database session by hand',
        'pg_stat_activity shows a session idle in transaction for hours, blocking the others',
        'A row stays locked after the pod or machine that locked it is gone',
        'One frozen worker blocks all updates, and the connection pool fills up',
      ],
      errorTexts: [
        {
          text: 'Lock wait timeout exceeded; try restarting transaction',
          source: 'https://github.com/beego/beego/issues/4238',
        },
        {
          text: 'canceling statement due to lock timeout',
          source: 'https://github.com/kitokoh/leopardo-hr/pull/7684',
        },
      ],
      settings: ['idleTimeoutMs'],
      fixes: ['idle-timeout'],
      example: {
        untilMs: 40_000,
        speed: 2,
        parameters: { claiming: 'skipLocked', idleTimeoutMs: 0 },
        script: [{ atMs: 7_000, do: 'crash', target: 'app-1' }],
      },
    },
    'lock-convoy': {
      name: 'Lock convoy',
      symptoms: [
        'Adding workers doesn’t make our table queue any faster',
        'Only one worker processes jobs at a time, while the others are blocked in the database',
        'SELECT FOR UPDATE is slow, and all pollers wait for the same row',
        'Postgres shows heavy lock contention on the jobs table, but little CPU',
      ],
      fixes: ['skip-locked'],
      example: 'lock-convoy',
    },
    'write-conflicts': {
      name: 'Optimistic concurrency under contention',
      symptoms: [
        'Saves keep failing with concurrency conflicts when many users update one record',
        'One request retries its update again and again, and never gets through',
        'We get serialization failures since we raised the isolation level',
        'Optimistic locking errors, ETag mismatches or 412 responses pile up under load',
      ],
      errorTexts: [
        { text: 'DbUpdateConcurrencyException', source: 'https://github.com/dotnet/efcore/issues/9166' },
        {
          text: 'The database operation was expected to affect 1 row(s), but actually affected 0 row(s)',
          source: 'https://github.com/banco-alimentar/alimentestaideia.pt/issues/740',
        },
        { text: 'ObjectOptimisticLockingFailureException', source: HIBERNATE_REPORT },
        { text: 'StaleObjectStateException', source: HIBERNATE_REPORT },
        { text: 'Row was updated or deleted by another transaction', source: HIBERNATE_REPORT },
        { text: 'OptimisticLockException', source: 'https://github.com/travel-cloud/Cheddar/pull/27' },
        {
          text: 'could not serialize access due to concurrent update',
          source: 'https://github.com/lukas-krecan/ShedLock/issues/364',
        },
        {
          text: '40001: could not serialize access',
          source: 'https://github.com/hangfire-postgres/Hangfire.PostgreSql/issues/139',
        },
        {
          text: 'Snapshot isolation transaction aborted due to update conflict',
          source: 'https://github.com/dotnet/efcore/issues/24395',
        },
        { text: 'ConditionalCheckFailedException', source: DYNAMO_DB_REPORT },
        { text: 'The conditional request failed', source: DYNAMO_DB_REPORT },
      ],
      fixes: ['atomic-update'],
      example: { untilMs: 15_000, speed: 0.5, parameters: { task: 'count', isolation: 'repeatableRead', apps: 3 } },
    },
    'wiped-disk': {
      name: 'Data on a single disk',
      symptoms: [
        'The database is empty after its container was recreated',
        'Committed rows are gone since the volume was replaced',
        'The disk failed, and we have no backup or replica',
      ],
      example: {
        untilMs: 12_000,
        parameters: { task: 'count', counting: 'atomic' },
        script: [
          { atMs: 5_000, do: 'crash', target: 'database' },
          { atMs: 6_000, do: 'wipeDisk', target: 'database' },
          { atMs: 7_000, do: 'restart', target: 'database' },
        ],
      },
    },
    redelivery: {
      name: 'At-least-once delivery',
      symptoms: [
        'The outbox publishes the same event twice after a restart',
        'Consumers get duplicate messages although we use a transactional outbox',
        'A job from the table runs again after a crash, although its email was already sent',
        'The transaction rolled back, but the payment or API call had happened, and was repeated',
      ],
      fixes: ['idempotent', 'inbox'],
      example: 'relay-crashes',
    },
    'missed-slot': {
      name: 'The winner of a time slot crashed',
      symptoms: [
        'The nightly job is recorded as started, but never finished, and no instance repeated it',
        'A scheduled run was skipped because its pod restarted halfway',
        'One day’s report is missing since we made the cron job run only once',
      ],
      example: {
        untilMs: 25_000,
        parameters: { task: 'schedule', scheduling: 'uniqueKey', apps: 3 },
        script: [{ atMs: 11_500, do: 'crash', target: 'app-1' }],
      },
    },
    'waiting-for-rollback': {
      name: 'Locks wait for the idle timeout',
      symptoms: [
        'Updates stall for some seconds after an instance fails, then continue by themselves',
        'The database releases the locks of a lost client only after a while',
        'A short freeze of one app shows as lock waits in all the others',
      ],
      example: {
        untilMs: 12_000,
        parameters: { task: 'count', counting: 'atomic', itemCount: 2 },
        script: [{ atMs: 1_200, do: 'pause', target: 'app-1', forMs: 6_000 }],
      },
    },
    'hot-row': {
      name: 'Hot row',
      symptoms: [
        'Updates of one popular row get slow under load',
        'All requests wait for the lock on the same counter or balance',
        'Write throughput on a single record stays flat, however many instances we add',
      ],
      fixes: ['atomic-update'],
      example: { untilMs: 40_000, parameters: { task: 'count', counting: 'version', apps: 3 } },
    },
    'interrupted-request': {
      name: 'Crash before the commit',
      symptoms: [
        'A write that was under way during a crash never reached the database',
        'The user’s click got no answer, and the change wasn’t saved',
        'The cron job didn’t run, because the server went down just as it was due',
      ],
      example: {
        untilMs: 15_000,
        parameters: { task: 'count', counting: 'atomic' },
        script: [{ atMs: 2_000, do: 'crash', target: 'app-1' }],
      },
    },
    outage: {
      name: 'Work waits for an outage to end',
      symptoms: [
        'All instances hang while the database is down or unreachable',
        'The outbox table keeps growing, and no events are sent',
        'The jobs table is still behind after the database came back',
      ],
      fixes: ['more-apps'],
      example: {
        untilMs: 40_000,
        speed: 2,
        parameters: { claiming: 'skipLocked' },
        script: [{ atMs: 9_500, do: 'crash', target: 'database' }],
      },
    },
    backlog: {
      name: 'Too few apps',
      symptoms: [
        'Pending rows pile up in the jobs table faster than we process them',
        'Our database queue falls further behind, although nothing fails or waits for a lock',
        'All pollers are busy, and the oldest new row keeps getting older',
      ],
      fixes: ['more-apps'],
      example: {
        untilMs: 60_000,
        speed: 2,
        parameters: { claiming: 'skipLocked', apps: 1, arrivalRatePerSecond: 0.4 },
      },
    },
    'long-job': {
      name: 'Long-running job',
      symptoms: [
        'A row in the jobs table looks stuck, but its worker is still busy with it',
        'Our alert for old unfinished rows fires for every big job',
        'One job takes minutes, however many instances we run',
      ],
      example: {
        untilMs: 30_000,
        speed: 2,
        parameters: { claiming: 'conditional', processingMs: 60_000, itemCount: 1 },
      },
    },
  },
  fixes: {
    'atomic-update': {
      name: 'Let the database compute the new value',
      price:
        'It works only if one SQL statement can express the change. Writers still take turns on the row, and a retry after a lost reply counts twice.',
      recipe: 'atomic-update',
    },
    'version-check': {
      name: 'Write only if the version is unchanged',
      price:
        'A conflict is no error, so the app must check the row count, read again and retry. On a busy row, one writer can lose every time.',
      recipe: 'version-check',
    },
    'repeatable-read': {
      name: 'Use repeatable read, and retry',
      price:
        'The loser gets error 40001, and must repeat its whole transaction. That is PostgreSQL’s behaviour: other databases mean something else by this level.',
      recipe: 'snapshot',
    },
    'expiring-claim': {
      name: 'Let each claim expire after twice the job',
      price:
        'A job that outlasts its claim is taken again, so it must be idempotent. After a crash, it waits for the expiry.',
      recipe: 'claim/expiring',
    },
    'longer-claim': {
      name: 'Let a claim outlast the job',
      price:
        'The job of a crashed app waits longer. A pause can outlast any timeout, so renew the claim, or make the job idempotent too.',
      recipe: 'claim/expiring',
    },
    'skip-locked': {
      name: 'Lock each job with SKIP LOCKED',
      price:
        'The transaction spans the job: it occupies a connection, and a long one holds back vacuum. For long jobs, commit a claim that expires instead. A crash repeats the job, so it must be idempotent.',
      recipe: 'claim/expiring',
    },
    'conditional-claim': {
      name: 'Claim each job with a conditional write',
      price:
        'If the app crashes, its job stays taken forever. Give each claim a timeout after which another app may take over, and make the job idempotent.',
      recipe: 'claim',
    },
    'unique-key': {
      name: 'Make the time slot a unique key',
      price:
        'If the winner crashes, no app runs that slot. The key must be the scheduled time, and not each app’s own clock.',
      recipe: 'schedule-slot',
    },
    'send-after-commit': {
      name: 'Send the job after the commit',
      price: 'A crash between the commit and the send loses the job. Only an outbox closes that gap.',
      recipe: 'outbox',
    },
    outbox: {
      name: 'Commit the job in an outbox',
      price: 'You have to run and monitor a relay. It can send a job twice, so the job must be idempotent.',
      recipe: 'outbox',
    },
    inbox: {
      name: 'Record each job’s id in an inbox',
      price:
        'It protects only writes in the same transaction: a crash can still repeat an email or a payment. Keep each id for as long as its job can come again.',
      recipe: 'inbox',
    },
    idempotent: {
      name: 'Make the job idempotent',
      price:
        'The key and the effect must be committed together, or a crash between them still repeats or loses the effect. The work itself is still done twice.',
      recipe: 'inbox',
    },
    'longer-idle-timeout': {
      name: 'Raise the idle transaction timeout',
      price:
        'A failed app keeps its locks for that long, and long transactions hold back vacuum. Raise it only for this role or session, or move the slow work out of the transaction.',
    },
    'idle-timeout': {
      name: 'End idle transactions sooner',
      price:
        'A healthy transaction that is silent for longer is rolled back too, and its work is repeated. Set it for the app’s role, so that it spares migrations and batch jobs.',
    },
    'more-apps': {
      name: 'Run more apps',
      price: 'Each app needs a connection and polls the table, and they must claim their jobs without a race.',
    },
  },
} as const satisfies FailureTexts<SharedState>;
