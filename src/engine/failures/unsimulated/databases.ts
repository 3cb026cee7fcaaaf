import type { UnsimulatedFailures } from '../failureTexts.ts';
import { PRODUCT_SOURCES } from '../productSources.ts';

export const databases: UnsimulatedFailures = {
  'replicated-queue/space-quota': {
    name: 'etcd’s space quota is used up',
    symptoms: [
      'etcd answers reads, but refuses writes with a NOSPACE alarm',
      'etcd’s database has reached its size limit, and deleting keys doesn’t shrink it',
    ],
    errorTexts: [
      {
        text: 'mvcc: database space exceeded',
        product: 'etcd',
        source: PRODUCT_SOURCES.etcdMaintenance,
        certainBecause: 'etcd gives it when its database has reached the space quota.',
      },
    ],
    page: {
      group: 'errors',
      cause:
        'etcd keeps every old version of a key until you compact its history, and its file only shrinks when you defragment it. Once any member’s file exceeds the quota, the whole cluster accepts only reads and deletes. That lasts until you free space and clear the alarm.',
      confirm: [
        '`etcdctl alarm list` shows `NOSPACE`.',
        'Compare `etcd_mvcc_db_total_size_in_use_in_bytes` with `etcd_mvcc_db_total_size_in_bytes`. If much less is in use, defragmenting frees the difference. If both are near the quota, you have to compact or delete keys first.',
      ],
      confirmSources: [PRODUCT_SOURCES.etcdMaintenance],
      confusedWith: ['replicated-queue/no-quorum'],
      fixes: ['free-etcd-space', 'limit-etcd-growth'],
    },
    nearest: 'snapshot',
  },
  'shared-state/cron-lock-released-early': {
    name: 'Cron lock is released before the other servers fire',
    symptoms: [
      'A short scheduled task runs on two servers, one right after the other, although it takes a lock',
      'With ShedLock or a lock in Redis, the quick cron jobs are duplicated and the long ones are not',
      'The duplicate runs are milliseconds or seconds apart, and never overlap',
    ],
    page: {
      group: 'twice',
      names: ['lockAtLeastFor'],
      cause:
        'The servers’ timers fire at slightly different moments. The first server finishes the task and releases the lock before the second one asks for it. A lock prevents overlap, but it doesn’t record that this run has already happened.',
      confirm: [
        'The second run starts just after the first has ended, and both acquired the lock.',
        'Log the start, the end and the host of each run. With ShedLock’s debug log, both hosts write `Locked` for the same time slot.',
      ],
      confusedWith: ['leader-election/timers-out-of-order', 'shared-state/cron-on-every-replica'],
      fixes: ['unique-key', 'minimum-lock-time'],
    },
    nearest: 'cron-times-three',
  },
  'shared-state/get-or-create': {
    name: 'Get-or-create race',
    symptoms: [
      'There are duplicate rows although we check whether the record exists before we insert it',
      'Get-or-create makes two records when requests arrive simultaneously',
      'A double click or two parallel requests create the same user twice, or one of them fails with a unique violation',
    ],
    errorTexts: [
      {
        text: 'duplicate key value violates unique constraint',
        product: 'PostgreSQL',
        source: 'seen on PostgreSQL 18.6',
      },
      {
        text: 'SQLSTATE 23505',
        product: 'PostgreSQL',
        source: 'https://github.com/jackc/pgx/blob/0f7b95c3a4501e136cc1cccec0ba63de514e259e/pgconn/errors.go',
      },
      {
        text: 'PG::UniqueViolation',
        product: 'PostgreSQL',
        source: 'https://github.com/exercism/exercism/issues/2412',
      },
      {
        text: 'Cannot insert duplicate key row in object',
        product: 'SQL Server',
        source: 'SQL Server’s documentation of error 2601',
      },
      {
        text: 'Violation of UNIQUE KEY constraint',
        product: 'SQL Server',
        source: 'SQL Server’s documentation of error 2627',
      },
      {
        text: 'get() returned more than one',
        product: 'Django',
        source:
          'https://github.com/django/django/blob/002dbd16b4453fc9c89533002ab17189a8122e70/django/db/models/query.py',
      },
      { text: 'Duplicate entry … for key', product: 'MySQL', source: 'https://github.com/owncloud/core/pull/25512' },
      {
        text: 'Unique constraint failed on the fields',
        product: 'Prisma',
        source: 'https://github.com/prisma/orm/issues/3242',
      },
      {
        text: 'SequelizeUniqueConstraintError',
        product: 'Sequelize',
        source: 'https://github.com/sequelize/sequelize/issues/5134',
      },
      {
        text: 'E11000 duplicate key error',
        product: 'MongoDB',
        source: 'https://github.com/ReactiveMongo/ReactiveMongo/issues/447',
      },
    ],
    page: {
      group: 'twice',
      names: ['upsert', 'find or create', 'get_or_create', 'check-then-insert'],
      cause:
        'Two requests both look for a row, find none, and insert it. Without a unique constraint you get two rows. With one, the second insert fails, and the app has to handle that.',
      confirm: [
        'The duplicate rows, or the row and the failed insert, are only moments apart.',
        '`SELECT name, count(*) FROM tags GROUP BY name HAVING count(*) > 1` returns a row for each duplicated name. If the app’s insert fails with a unique violation instead, the constraint exists and works.',
      ],
      confusedWith: [
        'replicated-queue/retry-duplicates',
        'shared-state/cron-on-every-replica',
        'shared-state/write-skew',
      ],
      fixes: ['insert-first'],
      productNotes: [
        {
          product: 'MongoDB',
          check:
            'The error names the unique index and the key. If that document has a timestamp, you’ll see that it was created moments before the error.',
          fix: 'Keep the unique index, because even an upsert can insert twice without it. After error 11000, read the document that won.',
          sources: [PRODUCT_SOURCES.mongoUpserts],
        },
        {
          product: 'MySQL',
          fix: 'Use `INSERT … ON DUPLICATE KEY UPDATE`. Don’t guard the insert with `SELECT … FOR UPDATE`: for a missing row, both transactions get a gap lock, and their inserts deadlock.',
          sources: [PRODUCT_SOURCES.mysqlGapLocks, PRODUCT_SOURCES.mysqlLocksSet],
        },
      ],
    },
    nearest: 'cron-times-three',
  },
  'shared-state/write-skew': {
    name: 'Write skew',
    symptoms: [
      'A room or a seat is booked twice although we check for conflicts in a transaction',
      'A limit or a quota is exceeded when two requests arrive together',
      'Two withdrawals both pass the check of a ledger’s sum, and the account is overdrawn',
      'Reservations overlap, or an event is overbooked, although we count the free places first',
    ],
    errorTexts: [
      {
        text: 'could not serialize access due to read/write dependencies among transactions',
        product: 'PostgreSQL',
        source: 'seen on PostgreSQL 18.6, where serializable prevented it',
      },
    ],
    page: {
      group: 'wrong',
      names: ['serializable', 'phantom', 'double booking'],
      cause:
        'Two transactions check the same rule, and each then inserts or changes a different row. Neither sees the other’s write, so both commit and together break the rule. Repeatable read in PostgreSQL doesn’t prevent that.',
      confirm: [
        'The rule covers several rows, and the rows that break it were written at the same time.',
        'Open two sessions, run the check in both, and then write and commit in both. Both commits succeed, and the rows now break the rule.',
        'In PostgreSQL, `SHOW transaction_isolation` inside at least one of the transactions gives a level below `serializable`.',
      ],
      confusedWith: ['shared-state/lost-update', 'shared-state/get-or-create'],
      fixes: ['use-constraint', 'lock-parent-row', 'serializable'],
    },
    nearest: 'repeatable-read',
  },
  'shared-state/deadlock': {
    name: 'Deadlock',
    symptoms: [
      'Transactions fail at random under load, and work when they are retried',
      'Two batch updates or transfers block each other, and the database aborts one',
      'Two serializable transactions read the same single row, and deadlock when both update it',
      'A select and then an update of one record deadlocks inside a TransactionScope, with SQL Server’s error 1205',
      'Parallel bulk inserts or upserts deadlock in SQL Server, MySQL or Postgres',
      'InnoDB deadlocks on a gap lock when we select a missing row for update, and then insert it',
    ],
    errorTexts: [
      {
        text: 'deadlock detected',
        product: 'PostgreSQL',
        source: 'seen on PostgreSQL 18.6',
        certainBecause: 'The database has found transactions that wait for each other.',
      },
      {
        text: '40P01',
        product: 'PostgreSQL',
        source: 'seen on PostgreSQL 18.6',
        certainBecause: 'The database has found transactions that wait for each other.',
      },
      {
        text: 'has been chosen as the deadlock victim',
        product: 'SQL Server',
        source: 'SQL Server’s documentation of error 1205',
        certainBecause: 'The database has found transactions that wait for each other.',
      },
      {
        text: 'Deadlock found when trying to get lock',
        product: 'MySQL',
        source:
          'https://github.com/mysql/mysql-connector-j/blob/cf2917ea/src/main/core-api/java/com/mysql/cj/exceptions/MysqlErrorNumbers.java#L2035',
        certainBecause: 'The database has found transactions that wait for each other.',
      },
    ],
    page: {
      group: 'failing',
      names: ['deadlock', 'deadlocked', 'deadlock victim', 'conversion deadlock'],
      cause:
        'Two transactions each hold a lock that the other needs, usually because they change the same rows in a different order. One row is enough if both read it with a shared lock and then update it, because each waits for the other’s shared lock. The database notices the cycle, and rolls one of them back.',
      confirm: [
        'The database aborts one transaction with a deadlock error, and the other continues.',
        'PostgreSQL’s server log shows both statements, and `pg_stat_database.deadlocks` rises with each deadlock. MySQL shows the last one in `SHOW ENGINE INNODB STATUS`, and SQL Server in the `system_health` session.',
        'If both hold a shared (`S`) lock on the same row and wait for an exclusive (`X`) one, lock ordering can’t help. SQL Server keeps shared locks until the transaction ends at `REPEATABLE READ` and `SERIALIZABLE`, which is the default of .NET’s `TransactionScope`.',
      ],
      confirmSources: [
        'https://learn.microsoft.com/en-us/sql/relational-databases/sql-server-transaction-locking-and-row-versioning-guide',
        'https://learn.microsoft.com/en-us/dotnet/framework/data/transactions/implementing-an-implicit-transaction-using-transaction-scope',
      ],
      confusedWith: ['shared-state/idle-in-transaction', 'shared-state/write-conflicts'],
      fixes: ['retry-transaction', 'lock-in-order', 'update-lock', 'lower-isolation'],
      productNotes: [
        {
          product: 'MySQL',
          check:
            'See whether both transactions ran `SELECT … FOR UPDATE` on a row that didn’t exist, and then an `INSERT`. At repeatable read, InnoDB locks the gap where the row would be. Gap locks don’t exclude each other, so both get one, and each insert waits for the other’s.',
          fix: 'Leave out the `SELECT`, and use `INSERT … ON DUPLICATE KEY UPDATE` with a unique key. Keep the retry, because other deadlocks remain possible.',
          sources: [PRODUCT_SOURCES.mysqlGapLocks, PRODUCT_SOURCES.mysqlLocksSet],
        },
      ],
    },
    nearest: 'lock-convoy',
  },
  'shared-state/pool-exhausted': {
    name: 'Connection pool exhausted',
    symptoms: [
      'Requests wait and then time out while getting a database connection, although the database is idle',
      'The app stops answering after some hours, and a restart helps for a while',
      'The database refuses new connections since we added instances',
    ],
    errorTexts: [
      {
        text: 'The timeout period elapsed prior to obtaining a connection from the pool',
        product: 'SqlClient',
        source:
          'https://github.com/dotnet/SqlClient/blob/c16adb7a1/src/Microsoft.Data.SqlClient/src/Resources/Strings.resx#L205',
      },
      {
        text: 'The connection pool has been exhausted',
        product: 'Npgsql',
        source: 'https://github.com/npgsql/npgsql/blob/3cb5804b7/src/Npgsql/PoolingDataSource.cs#L177',
        certainBecause: 'The pool reports that it has reached its size limit.',
      },
      {
        text: 'Connection is not available, request timed out after',
        product: 'HikariCP',
        source:
          'https://github.com/brettwooldridge/HikariCP/blob/604d7d58/src/main/java/com/zaxxer/hikari/pool/HikariPool.java#L705',
        isGeneric: true,
      },
      {
        text: 'QueuePool limit of size … overflow … reached',
        product: 'SQLAlchemy',
        source: 'https://github.com/sqlalchemy/sqlalchemy/blob/f35da7e2b9/lib/sqlalchemy/pool/impl.py#L166',
        certainBecause: 'The pool reports that it has reached its size limit.',
      },
      {
        text: 'sorry, too many clients already',
        product: 'PostgreSQL',
        source: 'seen on PostgreSQL 18.6',
        certainBecause: 'The database reports that it has reached its connection limit.',
      },
      {
        text: 'remaining connection slots are reserved',
        product: 'PostgreSQL',
        source: 'PostgreSQL 18.6',
        certainBecause: 'The database reports that it has reached its connection limit.',
      },
      {
        text: 'Timed out fetching a new connection from the connection pool',
        product: 'Prisma',
        source: 'https://github.com/prisma/orm/issues/24891',
      },
      {
        text: 'could not obtain a connection from the pool within',
        product: 'Rails',
        source: 'https://github.com/postalserver/postal/issues/514',
      },
      {
        text: 'Timeout acquiring a connection. The pool is probably full',
        product: 'Knex',
        source: 'https://github.com/knex/knex/issues/2302',
      },
      {
        text: 'no more connections allowed (max_client_conn)',
        product: 'PgBouncer',
        source: 'https://github.com/pgbouncer/pgbouncer/issues/293',
      },
    ],
    page: {
      group: 'errors',
      names: [
        'connection pool',
        'pool exhaustion',
        'max pool size',
        'HikariCP',
        'PgBouncer',
        'too many connections',
        'connection leak',
      ],
      cause:
        'Every connection of the pool is in use, so the next request waits and then fails. Connections are leaked, or held during slow queries, lock waits or calls to other services. If the database itself refuses connections, the pools of all instances together exceed its limit.',
      confirm: [
        'The connections in use stay at the pool’s maximum, and requests wait for one.',
        'Watch `hikaricp.connections.active`, or the state `used` of Npgsql’s `db.client.connection.count` (`db.client.connections.usage` in Npgsql 8 and 9). The count stays at the pool’s maximum. If it doesn’t fall when the traffic does, suspect a leak.',
        'Run `SELECT state, count(*) FROM pg_stat_activity GROUP BY state`. Many `active` sessions mean slow queries or locks. If they are `idle` or `idle in transaction` while requests wait for the pool, the app is holding them without running queries.',
      ],
      confusedWith: ['shared-state/idle-in-transaction', 'work-queue/throttled'],
      fixes: ['hold-briefly', 'fit-pools', 'larger-pool'],
      productNotes: [
        {
          product: 'SqlClient',
          check:
            'The event counter `number-of-active-connections` stays at the limit. If `number-of-reclaimed-connections` rises, the app leaks connections.',
          fix: 'Dispose of each connection with `using`. The limit is `Max Pool Size`, 100 by default.',
          sources: [PRODUCT_SOURCES.sqlClientMetrics],
        },
        {
          product: 'SQLAlchemy',
          check:
            'In the affected process, `engine.pool.status()` shows that every connection is checked out, including the overflow.',
          fix: 'Close each session. The limit is `pool_size` plus `max_overflow`.',
          sources: [PRODUCT_SOURCES.sqlAlchemyPool],
        },
        {
          product: 'Rails',
          check:
            'In the affected process, `ActiveRecord::Base.connection_pool.stat` shows `busy` at the pool’s size, and `waiting` above 0 while requests wait. A new console has its own pool, so it won’t show this.',
          fix: 'Allow a connection for each thread, with `max_connections`, or `pool` in older versions.',
          sources: [PRODUCT_SOURCES.railsPool],
        },
        {
          product: 'Prisma',
          check:
            'The error states the `connection limit`. You’ll find at least that many queries or open transactions at the same time, because you start many together or because they’re slow.',
          fix: 'The limit is `connection_limit` in the URL. From version 7, it is a setting of the driver adapter.',
          sources: [PRODUCT_SOURCES.prismaPool],
        },
        {
          product: 'Knex',
          check:
            'Look inside your transactions for a query that lacks `.transacting(trx)`. That query waits for a second connection.',
          fix: 'Pass the transaction to every query in it. The limit is the pool’s `max`, 10 by default.',
          sources: [PRODUCT_SOURCES.knexClient],
        },
        {
          product: 'PgBouncer',
          check: 'In `SHOW POOLS`, `cl_active` and `cl_waiting` of all pools add up to about `max_client_conn`.',
          fix: 'Shrink the apps’ pools, or raise `max_client_conn` together with the limit on open files.',
          sources: [PRODUCT_SOURCES.pgBouncerUsage, PRODUCT_SOURCES.pgBouncerSettings],
        },
      ],
    },
    nearest: 'lock-convoy',
  },
  'shared-state/demoted-writer': {
    name: 'Pool stays on the demoted writer',
    symptoms: [
      'After a database failover, reads work but writes fail until we restart the app',
      'The database is suddenly read-only for some instances since the maintenance window',
      'The app still talks to the old primary after an Aurora, RDS or Patroni switchover',
    ],
    errorTexts: [
      {
        text: 'The MySQL server is running with the --read-only option so it cannot execute this statement',
        product: 'MySQL',
        source: 'https://github.com/sidorares/node-mysql2/issues/2050',
      },
      {
        text: 'cannot execute … in a read-only transaction',
        product: 'PostgreSQL',
        source: 'https://github.com/cloudnative-pg/cloudnative-pg/issues/1254',
      },
      {
        text: 'Failed to update database … because the database is read-only',
        product: 'SQL Server',
        source: 'https://github.com/tediousjs/node-mssql/issues/1392',
      },
      {
        text: "READONLY You can't write against a read only replica",
        product: 'Redis',
        source: 'https://github.com/betagouv/rdv-service-public/issues/3469',
      },
    ],
    page: {
      group: 'errors',
      names: ['rejectReadOnly', 'target_session_attrs'],
      cause:
        'A failover turns the old primary into a replica, and points the writer’s address to the new one. The pool keeps its connections to the old server, or reconnects to it through an outdated DNS answer. Those connections still pass the pool’s checks, because only writes fail.',
      confirm: [
        'Since a failover, writes on pooled connections fail as read-only, while a new connection to the writer’s address can write.',
        "Through the app’s pool, run `SELECT pg_is_in_recovery()` in PostgreSQL, or `SELECT @@read_only, @@innodb_read_only` in MySQL. On a replica, PostgreSQL answers true, and MySQL answers 1 for at least one of the two values. In SQL Server, `SELECT DATABASEPROPERTYEX(DB_NAME(), 'Updateability')` answers `READ_ONLY`.",
        'If new connections can’t write either, clearing the pool doesn’t help. Check that the app uses the writer’s endpoint, and that nothing sets `default_transaction_read_only`.',
      ],
      confirmSources: [
        'https://github.com/go-sql-driver/mysql/pull/1660',
        'https://www.postgresql.org/docs/current/functions-admin.html',
        'https://learn.microsoft.com/azure/azure-sql/database/read-scale-out',
      ],
      confusedWith: ['distribution/stale-dns', 'shared-state/replica-lag', 'shared-state/failover-loses-commits'],
      fixes: ['clear-pool', 'discard-read-only', 'limit-connection-lifetime'],
      productNotes: [
        {
          product: 'Redis',
          check: 'On the app’s connection, `INFO replication` shows `role:slave`.',
          fix: 'Reconnect after `READONLY`. With Sentinel, use a client that asks it for the master on each connect. Don’t make the replica writable, because its next full sync erases those writes.',
          sources: [PRODUCT_SOURCES.redisInfo, PRODUCT_SOURCES.redisSentinel],
        },
      ],
    },
    nearest: 'rds-failover',
  },
};
