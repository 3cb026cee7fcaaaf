import type { Limitation } from '#engine/simulation/scenarios/types.ts';

/** What the shared-state world leaves out, and what real databases do instead. */
export const notModelled: readonly Limitation[] = [
  {
    what: 'The database has at most one replica, with a fixed lag. A failover needs no election, and the old primary never returns.',
    real: 'DynamoDB keeps three copies and Cosmos DB four, and their lag varies. An old primary that is only cut off can go on answering.',
    seeAlso: [
      { preset: 'stale-read', label: 'A stale read' },
      { preset: 'github-2018', label: 'GitHub’s failover of 2018' },
    ],
  },
  {
    what: 'Spanner’s TrueTime is left out. Our Spanner and Firestore notice a conflict only at the write.',
    // Sources: docs.cloud.google.com/spanner/docs/true-time-external-consistency and …/concurrency-control.
    real: 'Spanner orders commits across servers with TrueTime, a clock that knows its own uncertainty. By default, it locks what a read-write transaction reads, as Firestore’s Standard edition does.',
    seeAlso: [{ preset: 'transaction-retry', label: 'Two transactions, one photo' }],
  },
  {
    what: 'There are no deadlocks, because no transaction locks two contested rows.',
    real: 'Transactions that lock rows in different orders can wait for each other. PostgreSQL detects that, and aborts one of them.',
  },
  {
    what: 'A statement touches one row. Serializable isolation, range locks and write skew are left out.',
    real: 'Two transactions can check a rule that spans several rows, then each change another row, and together violate the rule. Repeatable read allows this write skew. Serializable isolation aborts one of them.',
  },
  {
    what: 'The isolation levels are PostgreSQL’s: a plain read never waits.',
    real: 'In SQL Server, repeatable read locks the rows that it reads. Its read committed also waits for writers, unless READ_COMMITTED_SNAPSHOT is on, as it is by default in Azure SQL Database.',
  },
  {
    what: 'Every insert behaves as if it had ON CONFLICT DO NOTHING.',
    real: 'A plain insert of an existing key fails with error 23505, which aborts its transaction.',
  },
  {
    what: 'An error ends the transaction immediately, and the app starts its program again.',
    real: 'PostgreSQL refuses further statements with error 25P02 until the app rolls back. Your code has to do that, and to retry.',
  },
  {
    what: 'Statements that wait for a lock continue in the order of their arrival, and run again from the start.',
    real: 'PostgreSQL checks the changed row again, then continues its original scan. So it doesn’t see rows that were inserted during the wait.',
  },
  {
    what: 'If a row no longer matches after the wait, the statement doesn’t lock it.',
    real: 'PostgreSQL locks the row before it checks again, and keeps that lock until the transaction ends.',
  },
  {
    what: 'Kill is a power cut: the machine goes silent. The app’s locks last until the idle transaction timeout, or until it connects again.',
    real: 'If only the process crashes, its socket closes, and PostgreSQL rolls back immediately. A lost machine is silent, as here. But a new connection doesn’t end the old one, and the timeout is off by default.',
  },
  {
    what: 'Planned stops apply only to the numbered apps, not to the web app, the relay or the worker. An app closes its connection immediately, without draining.',
    real: 'Every process gets deployed, and should use its grace period to finish its job.',
    seeAlso: [{ preset: 'deploy-mid-job', label: 'A deploy during a job' }],
  },
  {
    what: 'An app can’t renew its claim. There is no backoff and no dead-letter queue.',
    real: 'Renewal lets a claim be short although the job is long. Workshop 1 is about retries, and Workshop 3 about leases.',
    seeAlso: [
      { preset: 'dead-letters', label: 'Dead letters' },
      { preset: 'heartbeat-extends', label: 'A timeout that is renewed' },
    ],
  },
  {
    what: 'One relay polls the outbox. There is no change data capture.',
    real: 'A relay can follow the database’s log of changes instead. After a crash, it can still send a job twice.',
  },
  {
    what: 'Each app has one connection. There are no connection pools.',
    real: 'A transaction that waits for a lock keeps its connection, so one contested row can use up a whole pool.',
  },
  {
    what: 'There are no sagas, and no transactions across several databases.',
    real: 'A saga commits one step in each service, and undoes the earlier steps if a later one fails.',
  },
];
