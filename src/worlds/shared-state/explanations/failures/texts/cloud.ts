import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import { PRODUCT_SOURCES } from '#engine/failures/productSources.ts';
import { POD_LIFECYCLE, SPANNER_LOCK_STATS } from '#engine/failures/serviceSources.ts';
import type { SharedState } from '../../../model/types.ts';

export const cloud = {
  'replica-lag': {
    name: 'Replica lag (read-your-writes)',
    symptoms: [
      'Users don’t see their own update until they refresh',
      'A record that was just saved returns 404 on the next request',
      'We get stale data since reads go to a read replica',
      'DynamoDB’s GetItem finds no item right after PutItem',
      'Cosmos DB returns NotFound for an item that another client has just created',
      'A read right after an insert returns null or an empty result, and finds the row a moment later',
      'The page shows the old value after saving, since we use Aurora’s reader endpoint or streaming replication',
    ],
    errorTexts: [
      {
        text: 'The read session is not available for the input session token',
        product: 'Cosmos DB',
        source: 'https://github.com/Azure/azure-cosmos-dotnet-v2/issues/141',
      },
    ],
    page: {
      group: 'wrong',
      names: [
        'read replica',
        'replication lag',
        'read your own writes',
        'read after write',
        'ConsistentRead',
        'session consistency',
      ],
      cause:
        'A replica applies the primary’s changes a little later, so a read that goes to the replica right after a write doesn’t see that write. The delay grows during bulk writes and long queries.',
      confirm: [
        'The same query returns the new value on the primary and the old one on the replica.',
        'In PostgreSQL, `SELECT pg_is_in_recovery()` is true on a connection to a replica. The replica may lack your write as long as its `pg_last_wal_replay_lsn()` is behind the value that the primary’s `pg_current_wal_lsn()` had after your commit.',
        'In DynamoDB, the read lacks `ConsistentRead: true`, or uses a global secondary index. In Cosmos DB, the read comes from a different client than the write, without that write’s `SessionToken`, and gets an old value or an ordinary 404. A 404 with substatus 1002 is the opposite: the read had a token that no replica could satisfy.',
      ],
      confusedWith: ['shared-state/enqueue-before-commit', 'replicated-queue/stale-read'],
      fixes: ['read-from-primary', 'wait-for-replica', 'session-token'],
      productNotes: [
        {
          product: 'Cosmos DB',
          check:
            'With substatus 1002, the region is behind, or the token is from another container or partition, or from a container that was recreated. The client may retry for many seconds first.',
          fix: 'Passing a wrong token causes that error. Send only the token of a write to the same partition. After you recreate a container, drop the stored tokens and restart the clients.',
          sources: [PRODUCT_SOURCES.cosmosSessions],
        },
      ],
    },
    example: 'dynamodb-read',
  },
  'failover-loses-commits': {
    name: 'Failover loses confirmed commits',
    symptoms: [
      'The last orders before a database failover are missing, although the app confirmed them',
      'Since we promoted the replica, other systems refer to rows that don’t exist',
      'Azure SQL lost a few seconds of data in a forced geo-failover',
    ],
    errorTexts: [
      {
        text: 'forked off current database system timeline',
        product: 'PostgreSQL',
        source: 'PostgreSQL’s log, on a server that was ahead of the promoted one',
      },
    ],
    page: {
      group: 'lost',
      names: ['asynchronous replication', 'geo-replication', 'RPO', 'sp_wait_for_database_copy_sync'],
      cause:
        'With asynchronous replication, the primary confirms a commit before the replica has it. A forced failover promotes the replica as it is, without the commits that hadn’t reached it. The old primary may hold their only copy, so don’t let it rejoin yet.',
      confirm: [
        'All missing writes were confirmed just before a failover, and the new primary doesn’t have them.',
        'The missing writes span about as much time as the replication lag that you recorded before the failover, or more if replication had stalled. In Azure SQL Database, that lag is `replication_lag_sec` in `sys.dm_geo_replication_link_status`, on the primary.',
      ],
      confirmSources: [
        'https://learn.microsoft.com/sql/relational-databases/system-dynamic-management-views/sys-dm-geo-replication-link-status-azure-sql-database',
      ],
      confusedWith: [
        'shared-state/replica-lag',
        'shared-state/lost-update',
        'shared-state/unknown-commit',
        'shared-state/demoted-writer',
      ],
      fixes: ['save-old-primary', 'planned-failover', 'confirm-after-replica'],
      productNotes: [
        {
          product: 'PostgreSQL',
          check:
            'The newest `.history` file in the new primary’s `pg_wal` has the position of the fork. The old server’s log line ends with its own position. The new primary lacks the WAL between the two.',
          fix: 'To wait for a replica, set `synchronous_standby_names`, or Patroni’s `synchronous_mode`. Commits then hang while no standby answers. Patroni goes on without one, unless you set `synchronous_mode_strict`.',
          sources: [PRODUCT_SOURCES.patroniReplication],
        },
      ],
    },
    example: 'geo-failover',
  },
  'unknown-commit': {
    name: 'Retry after an unknown commit',
    symptoms: [
      'A row was inserted twice during a database failover',
      'COMMIT failed with a connection error, but the data was saved anyway',
      'A counter or a balance is too high after an RDS Multi-AZ failover',
    ],
    errorTexts: [
      { text: 'Communications link failure during commit()', product: 'MySQL', source: 'MySQL Connector/J' },
      { text: 'Transaction resolution unknown', product: 'MySQL', source: 'MySQL Connector/J, with SQLSTATE 08007' },
    ],
    page: {
      group: 'twice',
      names: ['ambiguous commit', 'EnableRetryOnFailure'],
      cause:
        'The connection breaks after the database has committed, but before its reply arrives. The app mistakes the error for a rollback and repeats the transaction. A synchronous standby doesn’t prevent that.',
      confirm: [
        'The app logged a connection error during `COMMIT`, and the database has the changes of both that attempt and its retry.',
        'If you don’t see a retry in your code, look for one hidden in a library, such as EF Core with `EnableRetryOnFailure`.',
      ],
      confusedWith: [
        'shared-state/transaction-runs-again',
        'replicated-queue/retry-duplicates',
        'shared-state/failover-loses-commits',
      ],
      fixes: ['request-key'],
    },
    example: 'rds-failover',
  },
  'transaction-runs-again': {
    name: 'Retried transaction repeats a side effect',
    symptoms: [
      'An email or an API call inside a transaction happens twice, but the data is right',
      'A Firestore or Spanner transaction’s callback runs several times for one request',
      'A log line inside the transaction repeats when two users change the same document',
    ],
    errorTexts: [
      {
        text: 'Too much contention on these documents',
        product: 'Firestore',
        source: 'https://github.com/googleapis/nodejs-firestore/issues/827',
        isGeneric: true,
      },
    ],
    page: {
      group: 'twice',
      names: ['runTransaction', 'runTransactionAsync', 'RunWithRetriableTransactionAsync'],
      cause:
        'When two transactions conflict, the database aborts one, and the client library calls its whole function again. The abort undoes the writes, but not what the function did outside the database.',
      confirm: [
        'For one request, the transaction’s function starts several times but commits only once.',
        'Log the request’s id in the function’s first line. You’ll see the same id more than once, although your code gets no error if a later attempt succeeds.',
        'In Spanner, `SPANNER_SYS.LOCK_STATS_TOP_MINUTE` shows the keys with the longest lock waits. Look for the keys that your function uses.',
      ],
      confirmSources: [SPANNER_LOCK_STATS],
      confusedWith: ['shared-state/unknown-commit', 'shared-state/write-conflicts', 'shared-state/dual-write'],
      fixes: ['effect-after-commit', 'outbox'],
    },
    example: 'transaction-retry',
  },
  'finished-job-restarts': {
    name: 'Finished job is restarted',
    symptoms: [
      'A container exits with code 0, and starts again',
      'A one-off script in Azure Container Instances runs over and over',
      'The container group never ends, and we keep paying for it',
      'A pod alternates between Completed and CrashLoopBackOff',
    ],
    errorTexts: [
      {
        text: 'Back-off restarting failed container',
        product: 'Kubernetes',
        source: 'kubelet 1.34.3',
        isGeneric: true,
      },
    ],
    page: {
      group: 'twice',
      names: ['restart policy', 'OnFailure'],
      cause:
        'The restart policy `Always` is meant for servers, so it restarts a container even after a successful exit. It is the default in Azure Container Instances and for a Kubernetes pod.',
      confirm: [
        'The restart count rises, although each run does all its work and exits with code 0.',
        '`kubectl describe pod` shows a last state of `Terminated` with exit code 0, and the pod’s `restartPolicy` is `Always`.',
      ],
      confirmSources: [POD_LIFECYCLE],
      confusedWith: ['shared-state/cron-on-every-replica', 'distribution/slow-start-killed', 'distribution/oom-killed'],
      fixes: ['restart-on-failure', 'idempotent'],
    },
    example: 'run-once-container',
  },
} as const satisfies FailureTexts<SharedState>['failures'];
