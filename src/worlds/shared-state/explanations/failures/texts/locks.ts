import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import { PRODUCT_SOURCES } from '#engine/failures/productSources.ts';
import { SPANNER_LOCK_STATS } from '#engine/failures/serviceSources.ts';
import type { SharedState } from '../../../model/types.ts';

export const locks = {
  'write-conflicts': {
    name: 'Optimistic concurrency under contention',
    symptoms: [
      'Saves keep failing with concurrency conflicts when many users update one record',
      'One request retries its update again and again, and never gets through',
      'We get serialization failures since we raised the isolation level',
      'Optimistic locking errors, ETag mismatches or 412 responses pile up under load',
      'Firestore, Spanner or DynamoDB transactions are aborted or cancelled when they run in parallel',
    ],
    errorTexts: [
      {
        text: 'DbUpdateConcurrencyException',
        product: 'EF Core',
        source: 'https://github.com/dotnet/efcore/issues/9166',
      },
      {
        text: 'The database operation was expected to affect 1 row(s), but actually affected 0 row(s)',
        product: 'EF Core',
        source: 'https://github.com/banco-alimentar/alimentestaideia.pt/issues/740',
      },
      {
        text: 'ObjectOptimisticLockingFailureException',
        product: 'Hibernate',
        source: 'https://github.com/zalando-stups/fullstop/issues/345',
      },
      {
        text: 'StaleObjectStateException',
        product: 'Hibernate',
        source:
          'https://github.com/hibernate/hibernate-orm/blob/097328b2fd8e45791c8e7eccbfc5e8a58e7b5007/hibernate-core/src/main/java/org/hibernate/StaleObjectStateException.java',
      },
      {
        text: 'Row was updated or deleted by another transaction',
        product: 'Hibernate',
        source:
          'https://github.com/hibernate/hibernate-orm/blob/097328b2fd8e45791c8e7eccbfc5e8a58e7b5007/hibernate-core/src/main/java/org/hibernate/StaleObjectStateException.java',
      },
      {
        text: 'OptimisticLockException',
        product: 'Hibernate',
        source: 'https://github.com/travel-cloud/Cheddar/pull/27',
      },
      {
        text: 'could not serialize access due to concurrent update',
        product: 'PostgreSQL',
        source: 'https://github.com/lukas-krecan/ShedLock/issues/364',
        certainBecause: 'The database has seen another transaction change the same row.',
      },
      {
        text: '40001: could not serialize access',
        product: 'PostgreSQL',
        source: 'https://github.com/hangfire-postgres/Hangfire.PostgreSql/issues/139',
      },
      {
        text: 'Snapshot isolation transaction aborted due to update conflict',
        product: 'SQL Server',
        source: 'https://github.com/dotnet/efcore/issues/24395',
      },
      {
        text: 'ConditionalCheckFailedException',
        product: 'DynamoDB',
        source: 'https://github.com/aws/aws-sdk-java-v2/issues/2332',
        isGeneric: true,
      },
      {
        text: 'The conditional request failed',
        product: 'DynamoDB',
        source: 'https://github.com/aws/aws-sdk-java-v2/issues/2332',
        isGeneric: true,
      },
      {
        text: 'Row was already updated or deleted by another transaction',
        product: 'Hibernate',
        source: 'Hibernate 7, `StaleObjectStateException.java`',
      },
      {
        text: 'Aborted due to cross-transaction contention',
        product: 'Firestore',
        source: 'https://github.com/golang/oscar/issues/49',
        isGeneric: true,
      },
      {
        text: 'Too much contention on these documents',
        product: 'Firestore',
        source: 'https://github.com/googleapis/nodejs-firestore/issues/827',
        isGeneric: true,
      },
      {
        text: 'It was wounded by a higher priority transaction',
        product: 'Spanner',
        source: 'https://github.com/cloudspannerecosystem/spanner-cli/pull/84',
      },
      { text: 'TransactionConflict', product: 'DynamoDB', source: 'https://github.com/pynamodb/PynamoDB/issues/1264' },
      {
        text: 'TransactionConflictException',
        product: 'DynamoDB',
        source: 'https://github.com/scalar-labs/scalardb/pull/407',
      },
      {
        text: 'Transaction is ongoing for the item',
        product: 'DynamoDB',
        source:
          'https://github.com/awslabs/aws-sdk-rust/blob/0656e34f77/sdk/dynamodb/src/types/error/_transaction_canceled_exception.rs',
      },
      {
        text: 'One of the specified pre-condition is not met',
        product: 'Cosmos DB',
        source: 'https://github.com/microsoft/vscode-cosmosdb/issues/144',
      },
      {
        text: 'one of the specified precondition is not met',
        product: 'Cosmos DB',
        source: 'https://github.com/microsoft/vscode-cosmosdb/issues/1473',
      },
      {
        text: 'Attempted to update a stale object',
        product: 'Rails',
        source: 'https://github.com/ekylibre/ekylibre/issues/1631',
      },
    ],
    page: {
      group: 'failing',
      cause:
        'Several writers read the same version of a row, and only the first may save. The others get a conflict, which protects the data but has to be handled.',
      confirm: [
        'The conflicts name the same few rows, and the write succeeds after a fresh read.',
        'Check that the row exists. EF Core and Hibernate report the same error for a deleted row, and for a new entity that is saved as an update because it already has an id. In those cases, a retry won’t help.',
        'In DynamoDB, the metric `TransactionConflict` rises when transactions conflict. Spanner lists the contended keys in `SPANNER_SYS.LOCK_STATS_TOP_MINUTE`. Cosmos DB answers an outdated ETag with status 412.',
      ],
      confirmSources: [SPANNER_LOCK_STATS, PRODUCT_SOURCES.dynamoDbApi],
      confusedWith: ['shared-state/lost-update', 'shared-state/deadlock', 'shared-state/hot-row'],
      fixes: ['reread-and-retry', 'atomic-update'],
      productNotes: [
        {
          product: 'Rails',
          check: 'The `lock_version` of the record you loaded is lower than the one in the database row.',
          fix: 'Rescue `ActiveRecord::StaleObjectError`, reload the record, and apply the change again.',
          sources: [PRODUCT_SOURCES.railsLocking],
        },
        {
          product: 'DynamoDB',
          check:
            'Set `ReturnValuesOnConditionCheckFailure` to `ALL_OLD` to see the item that failed the condition. If there was a conflict, it differs from the item that you read.',
          fix: 'For a counter, call `UpdateItem` with `SET likes = likes + :one`, outside a transaction.',
          sources: [PRODUCT_SOURCES.dynamoDbApi],
        },
        {
          product: 'Firestore',
          check:
            'Log the paths of the documents in each failed transaction. You’ll see the same few paths again and again.',
          fix: 'The client already retries. Spread a busy counter over several documents.',
          sources: [PRODUCT_SOURCES.firestoreCounters],
        },
      ],
    },
    example: { untilMs: 15_000, speed: 0.5, parameters: { task: 'count', isolation: 'repeatableRead', apps: 3 } },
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
        product: 'PostgreSQL',
        source: 'https://github.com/brettwooldridge/HikariCP/issues/1918',
      },
    ],
    page: {
      group: 'failing',
      cause:
        'The app keeps a transaction open while it does slow work elsewhere. The database ends the session as idle, and rolls the transaction back.',
      confirm: [
        'The failure comes exactly `idle_in_transaction_session_timeout` after the transaction’s last statement.',
      ],
      confusedWith: ['shared-state/idle-in-transaction', 'distribution/dead-idle-connection'],
      fixes: ['work-outside-transaction', 'conditional-claim', 'longer-idle-timeout', 'idempotent'],
    },
    example: { untilMs: 30_000, parameters: { claiming: 'skipLocked', processingMs: 6_000, itemCount: 2 } },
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
    page: {
      group: 'stuck',
      cause:
        'A worker marked a row as taken and then crashed. The claim has no expiry, or a very long one, so no other worker picks the row up.',
      confirm: [
        'The rows in progress belong to instances that no longer exist.',
        'Compare the owners in the table with `kubectl get pods`. The owners of the stuck rows are either missing or have restarted since the claim. Delayed Job, for example, keeps the owner in `locked_by`, and the claim’s time in `locked_at`.',
      ],
      confirmSources: ['https://github.com/collectiveidea/delayed_job/issues/1035'],
      confusedWith: ['work-queue/slow-redelivery', 'shared-state/idle-in-transaction'],
      fixes: ['release-rows', 'expiring-claim', 'skip-locked'],
    },
    example: 'orphaned-claim',
  },
  'claim-too-long': {
    name: 'Job waits for a claim to expire',
    symptoms: [
      'After a worker crashes, its job is picked up only hours later',
      'The lock of a crashed instance blocks the job until its TTL is over',
      'Stale rows are reset eventually, but far too late for our users',
    ],
    page: 'shared-state/orphaned-claim',
    example: {
      untilMs: 60_000,
      parameters: { claiming: 'conditional', claimTimeoutMs: 3_600_000 },
      script: [{ atMs: 7_000, do: 'crash', target: 'holder-of:1' }],
    },
  },
  'idle-in-transaction': {
    name: 'Silent client holds a lock',
    symptoms: [
      'Queries hang until we kill a database session by hand',
      'pg_stat_activity shows a session idle in transaction for hours, blocking the others',
      'A row stays locked after the pod or machine that locked it is gone',
      'One frozen worker blocks all updates, and the connection pool fills up',
      'A migration or an ALTER TABLE hangs, and every query on that table waits behind it',
    ],
    errorTexts: [
      {
        text: 'Lock wait timeout exceeded; try restarting transaction',
        product: 'MySQL',
        source: 'https://github.com/beego/beego/issues/4238',
        isGeneric: true,
      },
      {
        text: 'canceling statement due to lock timeout',
        product: 'PostgreSQL',
        source: 'https://github.com/kitokoh/leopardo-hr/pull/7684',
        isGeneric: true,
      },
      {
        text: 'still waiting for ShareLock on transaction',
        product: 'PostgreSQL',
        source: 'https://github.com/nextcloud/server/issues/35506',
        isGeneric: true,
      },
      {
        text: 'Lock request time out period exceeded',
        product: 'SQL Server',
        source: 'https://github.com/dotnet/efcore/issues/31724',
        isGeneric: true,
      },
    ],
    settings: ['idleTimeoutMs'],
    page: {
      group: 'stuck',
      title: 'Idle in transaction',
      cause:
        'A client took a lock, and then froze, vanished or forgot to commit. The database keeps the lock for as long as the session lasts, and other writers queue behind it.',
      confirm: [
        'In PostgreSQL, following `pg_blocking_pids(pid)` from a waiting session leads to a session that has been `idle in transaction` for a long time, according to `pg_stat_activity`. SQL Server shows the blocker as sleeping, with an open transaction.',
      ],
      confusedWith: ['shared-state/deadlock', 'shared-state/lock-convoy', 'shared-state/pool-exhausted'],
      fixes: ['end-blocking-session', 'idle-timeout'],
      productNotes: [
        {
          product: 'MySQL',
          check:
            'In `sys.innodb_lock_waits`, the blocker has an old `blocking_trx_started`, and no `blocking_query`. That view shows only InnoDB’s locks, not the metadata lock that a migration waits for.',
          fix: '`KILL` with the `blocking_pid` ends the session, and discards its uncommitted writes. We have no timeout for idle transactions to offer.',
          sources: [PRODUCT_SOURCES.mysqlLockWaits],
        },
        {
          product: 'SQL Server',
          check:
            'Follow `blocking_session_id` in `sys.dm_exec_requests`. In `sys.dm_exec_sessions`, the session at the end of that chain is `sleeping`, with an `open_transaction_count` above 0.',
          fix: '`KILL` with its id ends it, and discards its uncommitted writes. A query timeout leaves its transaction open, so roll back after every error, or use `SET XACT_ABORT ON`.',
          sources: [PRODUCT_SOURCES.sqlServerBlocking],
        },
      ],
    },
    example: {
      untilMs: 40_000,
      speed: 2,
      parameters: { claiming: 'skipLocked', idleTimeoutMs: 0 },
      script: [{ atMs: 7_000, do: 'crash', target: 'app-1' }],
    },
  },
  'waiting-for-rollback': {
    name: 'Locks wait for the idle timeout',
    symptoms: [
      'Updates stall for some seconds after an instance fails, then continue by themselves',
      'The database releases the locks of a lost client only after a while',
      'A short freeze of one app shows as lock waits in all the others',
    ],
    page: 'shared-state/idle-in-transaction',
    example: {
      untilMs: 12_000,
      parameters: { task: 'count', counting: 'atomic', itemCount: 2 },
      script: [{ atMs: 1_200, do: 'pause', target: 'app-1', forMs: 6_000 }],
    },
  },
  backlog: {
    name: 'Too few apps',
    symptoms: [
      'Pending rows pile up in the jobs table faster than we process them',
      'Our database queue falls further behind, although nothing fails or waits for a lock',
      'All pollers are busy, and the oldest new row keeps getting older',
    ],
    page: 'work-queue/backlog',
    example: {
      untilMs: 60_000,
      speed: 2,
      parameters: { claiming: 'skipLocked', apps: 1, arrivalRatePerSecond: 0.4 },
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
    errorTexts: [
      {
        text: 'still waiting for ShareLock on transaction',
        product: 'PostgreSQL',
        source: 'https://github.com/nextcloud/server/issues/35506',
        isGeneric: true,
      },
      {
        text: 'while locking tuple … in relation',
        product: 'PostgreSQL',
        source: 'https://github.com/collectiveidea/delayed_job/issues/1035',
        isGeneric: true,
      },
    ],
    page: {
      group: 'slow',
      cause:
        'Every worker selects the oldest row `FOR UPDATE`, so all of them wait for the same lock. They work one after another.',
      confirm: [
        'All but one of the pollers wait for the lock on the same row of the jobs table.',
        'With `log_lock_waits` on, PostgreSQL logs each statement that waits for longer than `deadlock_timeout`. If this is your problem, you’ll see the polling query there, with `FOR UPDATE` but without `SKIP LOCKED`. Waits under that timeout (1 s by default) aren’t logged.',
      ],
      confirmSources: ['https://www.postgresql.org/docs/current/runtime-config-locks.html'],
      confusedWith: ['shared-state/hot-row', 'shared-state/idle-in-transaction'],
      fixes: ['skip-locked'],
    },
    example: 'lock-convoy',
  },
  'hot-row': {
    name: 'Hot row',
    symptoms: [
      'Updates of one popular row get slow under load',
      'All requests wait for the lock on the same counter or balance',
      'Write throughput on a single record stays flat, however many instances we add',
      'DynamoDB or Cosmos DB throttles one key, although the table is far below its provisioned capacity',
    ],
    errorTexts: [
      {
        text: 'Aborted due to cross-transaction contention',
        product: 'Firestore',
        source: 'https://github.com/golang/oscar/issues/49',
        isGeneric: true,
      },
      {
        text: 'Too much contention on these documents',
        product: 'Firestore',
        source: 'https://github.com/googleapis/nodejs-firestore/issues/827',
        isGeneric: true,
      },
      {
        text: 'still waiting for ShareLock on transaction',
        product: 'PostgreSQL',
        source: 'https://github.com/nextcloud/server/issues/35506',
        isGeneric: true,
      },
      {
        text: 'Throughput exceeds the current capacity of your table or index',
        product: 'DynamoDB',
        source: 'https://github.com/praetorian-inc/chariot-ui/issues/684',
        isGeneric: true,
      },
      {
        text: 'The level of configured provisioned throughput for the table was exceeded',
        product: 'DynamoDB',
        source: 'https://github.com/aws-samples/sample-collaborative-ai-dlc/pull/443',
        isGeneric: true,
      },
      {
        text: 'Request rate is large',
        product: 'Cosmos DB',
        source: 'https://github.com/microsoft/planetary-computer-tasks/pull/119',
        isGeneric: true,
      },
    ],
    page: {
      group: 'slow',
      cause:
        'Writes to one row take turns, and each holds the lock until it commits. More instances only lengthen the queue.',
      confirm: [
        'The waiting statements all update the same row, and the lock’s holder keeps changing.',
        'In PostgreSQL, call `pg_blocking_pids(pid)` for the waiting sessions a few times, and you’ll see the blockers change. In Spanner, one `row_range_start_key` has most of the `lock_wait_seconds` in `SPANNER_SYS.LOCK_STATS_TOP_MINUTE`.',
        'DynamoDB and Cosmos DB throttle the busy key’s partition instead. In Cosmos DB, split Normalized RU Consumption by `PartitionKeyRangeID`, and look for one range far above the rest. If all ranges are at their limit, you need more throughput, and spreading the updates doesn’t help.',
      ],
      confirmSources: [SPANNER_LOCK_STATS],
      confusedWith: ['shared-state/lock-convoy', 'shared-state/write-conflicts'],
      fixes: ['atomic-update', 'spread-updates'],
      productNotes: [
        {
          product: 'DynamoDB',
          check:
            'Turn on Contributor Insights, which shows the most throttled keys. Look for one key far above the rest.',
          fix: 'Spread the updates over several partition keys. An atomic update still goes to one.',
          sources: [
            PRODUCT_SOURCES.dynamoDbApi,
            'https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/contributorinsights_tutorial.html',
          ],
        },
        {
          product: 'Cosmos DB',
          fix: 'Spread the updates over several partition keys, because items with one key share a partition.',
          sources: [PRODUCT_SOURCES.cosmosThroughput],
        },
        {
          product: 'Firestore',
          check: 'Log the paths of the documents in each failed write. You’ll see the same path again and again.',
          fix: 'Use a distributed counter: update a random document of a subcollection, and add them up to read.',
          sources: [PRODUCT_SOURCES.firestoreCounters],
        },
      ],
    },
    example: { untilMs: 40_000, parameters: { task: 'count', counting: 'version', apps: 3 } },
  },
} as const satisfies FailureTexts<SharedState>['failures'];
