import type { FixTexts } from '#engine/failures/failureTexts.ts';

/** The fixes that no detector replays, mostly because the simulation has no setting for them. */
export const procedures = {
  'send-before-commit': {
    name: 'Send the job before the commit, only if its worker checks for the row',
    phrase: 'Send the job before saving its data',
    soThat: 'no saved data is left without its job',
    steps:
      'It prevents a row without its job, but not a job without its row. Let the worker retry for longer than a transaction can last, and then dead-letter the job.',
    price:
      'A job can arrive before its data, or without it. A rollback doesn’t take the job back. An outbox has neither problem.',
  },
  'resend-missing': {
    name: 'Find the rows that have no message, and send those again',
    price: 'A job that was only late runs twice, so make it idempotent first.',
  },
  'rerun-by-hand': {
    name: 'Check how far the run got, and start it again by hand',
    price: 'What it had already done is repeated, unless the job skips that.',
  },
  'take-over-runs': {
    name: 'Record when a run ends, and take over those that don’t',
    steps:
      'You need this only if every run matters. You can instead insert the job into an outbox, in the same transaction as the time slot.',
    price: 'A slow run can be taken over too, so make it idempotent.',
  },
  'minimum-lock-time': {
    name: 'Hold the lock for a minimum time',
    steps:
      'Keep it for longer than the servers’ timers can differ, and for less than the interval. ShedLock calls this `lockAtLeastFor`.',
    price: 'A server that is later than that still runs the task again.',
  },
  'insert-first': {
    name: 'Add a unique constraint, insert first, and then read',
    steps:
      'Merge the existing duplicates before you add the constraint. Adding it blocks the table while its index is built, so in PostgreSQL use `CREATE UNIQUE INDEX CONCURRENTLY` on a busy table. In other databases, catch the unique violation and read the row.',
    price:
      'In PostgreSQL, a violation that you only catch still aborts the transaction. Above read committed, retry the transaction.',
    recipe: 'get-or-create',
    shows: ['ON CONFLICT (name)'],
  },
  'lock-on-read': {
    name: 'Lock the row when you read it',
    phrase: 'Lock a job as soon as an app reads it',
    term: 'FOR UPDATE',
    soThat: 'no other app can take it too',
    steps:
      'Read it with `SELECT … FOR UPDATE`, or `WITH (UPDLOCK)` in SQL Server, in the transaction that writes it. `FOR UPDATE` makes other transactions wait only if the row already exists, so use an upsert for a row that may not.',
    price: 'The other apps have to wait for the lock. Locks on several rows can also deadlock.',
  },
  'read-from-primary': {
    name: 'Read from the primary after a write',
    steps:
      'Do so for that user or job, for longer than the usual lag, and always for a read that decides a write. In DynamoDB, set `ConsistentRead: true`.',
    price: 'The primary gets more load, and an unusual lag still shows.',
  },
  'wait-for-replica': {
    name: 'Wait until the replica has the write',
    steps: 'Pass the primary’s log position along with the session, and compare it before you read.',
    price: 'Reads can wait, so they need a timeout and a fallback to the primary.',
  },
  'planned-failover': {
    name: 'While the primary is reachable, use a planned failover',
    steps: 'It lets the replica catch up before the two change roles.',
    price: 'It takes longer, and is impossible during an outage of the primary.',
  },
  'use-constraint': {
    name: 'Express the rule as a constraint',
    steps: 'Use a unique or an exclusion constraint.',
    price:
      'Not every rule fits one. Adding it can block the table while its index is built, and fails if rows already break the rule.',
  },
  'lock-parent-row': {
    name: 'Lock a parent row before the check',
    steps:
      'Use `SELECT … FOR UPDATE` on the room or the account, at read committed. At repeatable read, the check still sees the old snapshot.',
    price: 'Writers of one parent take turns.',
  },
  serializable: {
    name: 'Use serializable isolation, and retry',
    steps: 'Repeat the whole transaction after error 40001.',
    price: 'Every transaction that touches those rows must use it.',
  },
  'reread-and-retry': {
    name: 'Read again, and retry the whole change',
    steps:
      'Compute the change again from the fresh row, and keep emails and payments out of the loop. If a person made the edit, show the conflict instead, because a retry overwrites the other edit.',
    price: 'On a busy row, one writer can lose every time.',
    recipe: 'version-check',
    shows: ['DbUpdateConcurrencyException', 'version = @version'],
  },
  'work-outside-transaction': {
    name: 'Do slow work outside the transaction',
    steps: 'Keep the idle timeout well above what remains.',
    price: 'The job then needs a claim that expires.',
  },
  'retry-transaction': {
    name: 'Retry the whole transaction',
    steps: 'Wait a short random time first.',
    price: 'Effects outside the database are repeated, and frequent deadlocks stay slow.',
  },
  'lock-in-order': {
    name: 'Take locks in the same order everywhere',
    steps: 'Sort the ids, and keep the transaction short.',
    price: 'Every code path must follow the order.',
    recipe: 'lock-order',
    shows: ['ORDER BY id FOR UPDATE'],
  },
  'update-lock': {
    name: 'For a deadlock on one row, read it with an update lock',
    steps:
      'Read it `WITH (UPDLOCK)` in SQL Server, or with `SELECT … FOR UPDATE` in MySQL. Only one transaction can hold that lock, so the second waits before it reads. In MySQL, this works only if the row already exists.',
    price: 'The row’s writers take turns, and every code path that reads and then updates it must take the lock.',
  },
  'lower-isolation': {
    name: 'For a deadlock on one row, use read committed with a version check',
    steps:
      'Update the row only if its version is still the one that you read. Otherwise, read it again and retry. For a `TransactionScope`, pass `TransactionOptions` with `IsolationLevel.ReadCommitted`.',
    price:
      'Without the version check, the lower level turns the deadlock into a lost update. The check doesn’t protect other rows that you only read.',
    recipe: 'version-check',
    shows: ['DbUpdateConcurrencyException', 'version = @version'],
  },
  'release-rows': {
    name: 'Release the rows of instances that are certainly gone',
    price:
      'Those jobs may be partly or fully done, and run again. Releasing the row of a live worker runs its job twice.',
  },
  'end-blocking-session': {
    name: 'End the blocking session',
    steps:
      'Find out whose session it is, and end only the one at the head of the chain. In PostgreSQL, call `pg_terminate_backend`, because `pg_cancel_backend` does nothing to an idle session.',
    price: 'Its uncommitted writes are lost, but what its client did elsewhere is not undone.',
    canLoseData: true,
  },
  'spread-updates': {
    name: 'Batch the updates, or spread them over several rows',
    steps: 'In either case, commit right after the update.',
    price: 'Reads must add the rows up.',
  },
  'hold-briefly': {
    name: 'Hold each connection briefly',
    steps:
      'Release it on every path, also after an exception, and call no other service while you hold it. HikariCP’s `leakDetectionThreshold` logs where a connection was taken.',
    price: 'Long transactions have to be split.',
  },
  'fit-pools': {
    name: 'Fit the pools to the database',
    steps:
      'Keep instances × pool size below its limit, also during a deploy, or put a pooler such as PgBouncer between them.',
    price: 'Requests queue in the app, and transaction pooling doesn’t keep session state.',
  },
  'larger-pool': {
    name: 'Raise the pool size',
    steps: 'Do it only if connections are held briefly and the database has room.',
    price: 'It only delays a leak, and makes a slow database slower.',
  },
  'clear-pool': {
    name: 'Clear the pool, or restart the app',
    steps:
      'First check that the writer’s name resolves to the new primary on the app’s host. Call `SqlConnection.ClearAllPools()` for SQL Server, `NpgsqlDataSource.Clear()` for PostgreSQL, or MySqlConnector’s `ClearPoolAsync`. Otherwise restart the instances one by one.',
    price: 'The failed writes are not repeated, and the next failover has the same effect.',
  },
  'discard-read-only': {
    name: 'Discard a connection that turns out to be read-only',
    steps:
      'Close it after MySQL’s error 1290 or 1836, PostgreSQL’s 25006 or SQL Server’s 3906, and retry the transaction on a new one. In .NET, closing only returns it to the pool, so clear the pool. Go’s MySQL driver has `rejectReadOnly`. PostgreSQL’s `target_session_attrs=read-write` checks only new connections.',
    price: 'A database that is read-only on purpose causes a reconnect for every write, so limit the retries.',
  },
  'limit-connection-lifetime': {
    name: 'Limit how long connections and DNS answers are kept',
    steps:
      'Lower HikariCP’s `maxLifetime`, SqlClient’s `Connection Lifetime` or Go’s `SetConnMaxLifetime`, and the JVM’s `networkaddress.cache.ttl`.',
    price: 'Writes can still fail for both times together, and the app reconnects more often.',
  },
  'save-old-primary': {
    name: 'First save the old primary’s data',
    steps: [
      'Keep that server away from clients, and don’t let it rejoin. It may hold the only copy of the missing commits, and rewinding or rebuilding it erases them.',
      'Keep Patroni stopped on that host, also after a reboot. With `use_pg_rewind` or `remove_data_directory_on_diverged_timelines`, it erases them by itself.',
      'Stop PostgreSQL there, and copy its data directory, with the WAL and any tablespaces.',
      'Start a second copy on an isolated host, without `standby.signal` and with `archive_mode=off`. Export the rows that the new primary lacks, and only then let the old server rejoin.',
    ].join('\n'),
    price:
      'You have one replica fewer meanwhile. The rows must be merged by hand, because the new primary may have reused their ids. We have no such steps for a managed service like Azure SQL Database, so ask its support immediately.',
  },
} as const satisfies FixTexts;
