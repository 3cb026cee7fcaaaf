import type { ConceptEntry } from './conceptEntry.ts';

export const databaseConcepts: readonly ConceptEntry[] = [
  {
    id: 'lost-update',
    name: 'Lost updates',
    kind: 'challenge',
    what: 'Two apps read the same value, and each writes back a result computed from it. The second write overwrites the first, and neither app gets an error.',
    when: 'Wherever code loads a row, changes it and saves it: a counter, a balance, a form. A transaction in read committed doesn’t prevent it.',
    whenNot:
      'Where the database computes the new value in one statement, as in SET likes = likes + 1, or where you only add rows.',
    costs: 'The data is wrong, and no log shows it. With a fix, the second writer has to wait or try again.',
    scenario: 'lose-a-like',
    related: ['race-conditions', 'optimistic-concurrency', 'row-locks', 'isolation-levels'],
  },
  {
    id: 'optimistic-concurrency',
    name: 'Optimistic concurrency',
    aliases: ['optimistic locking', 'optimistic concurrency control', 'compare-and-set', 'compare-and-swap'],
    kind: 'pattern',
    what: 'A write succeeds only if the row still has the version that the app has read. Otherwise it changes nothing, and the app reads again. This conditional write is also called compare-and-set.',
    when: 'Where conflicts are rare, or where a person thinks between the read and the write. An ETag and a rowversion are such versions.',
    whenNot:
      'For a row that many apps change all the time. Most attempts would fail, so let the database compute the value, or lock the row.',
    costs:
      'Every writer must raise the version, check the row count, and handle a conflict. One writer that doesn’t can still lose an update.',
    scenario: 'version-check',
    related: ['lost-update', 'row-locks', 'fencing-tokens'],
  },
  {
    id: 'row-locks',
    name: 'Row locks',
    aliases: ['row locking', 'pessimistic locking'],
    kind: 'pattern',
    what: 'A write or a SELECT with FOR UPDATE locks its row until the transaction ends. Other transactions that need the lock have to wait. With SKIP LOCKED, they take the next matching row instead.',
    when: 'Where conflicts are frequent and transactions are short. Add SKIP LOCKED where any free row will do, as in a table of jobs.',
    whenNot:
      'While you wait for a person or a slow service. The transaction keeps its locks and its connection all that time. Nor does FOR UPDATE keep others out if the row doesn’t exist yet.',
    costs:
      'Apps that want the same row work one at a time: a lock convoy. A silent app keeps its locks until its connection is closed. Locking rows in different orders can cause a deadlock.',
    scenario: 'lock-convoy',
    related: ['optimistic-concurrency', 'isolation-levels', 'leases'],
  },
  {
    id: 'isolation-levels',
    name: 'Isolation levels',
    aliases: ['transaction isolation'],
    kind: 'pattern',
    what: 'The isolation level decides what a transaction sees of other transactions. With read committed, PostgreSQL’s default, each statement sees the latest commits. With repeatable read, the transaction sees one snapshot, and fails if it writes a row that has changed since then.',
    when: 'Choose a stricter level where several reads must fit together, or where you can’t add a condition to every write.',
    whenNot:
      'Where the app can’t repeat its transaction. And don’t rely on a level’s name, because it means different things in different databases.',
    costs:
      'After a serialization failure (error 40001), the app must repeat the whole transaction. Repeatable read doesn’t protect a rule that spans several rows. That takes serializable isolation, or locks.',
    scenario: 'repeatable-read',
    related: ['lost-update', 'row-locks', 'consistency'],
  },
  {
    id: 'dual-write',
    name: 'Dual writes',
    kind: 'challenge',
    what: 'An app writes to two systems, such as a database and a queue, and no transaction covers both. One write can happen without the other.',
    when: 'Wherever you save a row and also send a job, publish an event or update a search index.',
    whenNot: 'Where both writes go to one database, in one transaction.',
    costs:
      'Neither order is safe. If you send first, the job can arrive without its row. If you commit first, a crash can leave a row without its job.',
    scenario: 'dual-write',
    related: ['outbox', 'race-conditions', 'commit-modes'],
  },
  {
    id: 'outbox',
    name: 'Transactional outbox',
    kind: 'pattern',
    what: 'The app inserts the job into an outbox table, in the same transaction as its data. A relay reads that table, sends each job to the queue, and then deletes its row.',
    when: 'Where a job must be sent whenever the transaction commits, and never otherwise.',
    whenNot: 'Where you can afford to lose a job, or where the workers can take their jobs straight from the table.',
    costs:
      'Jobs arrive later, and you have a relay to run and watch. If it crashes between sending and deleting, it sends the job twice.',
    scenario: 'outbox',
    related: ['dual-write', 'inbox', 'at-least-once'],
  },
  {
    id: 'inbox',
    name: 'Transactional inbox',
    kind: 'pattern',
    what: 'The worker inserts each job’s id into a table with a unique key, in the same transaction as its own writes. If the id is already there, it skips the job.',
    when: 'Where a job can arrive twice, as it can from any outbox, and its effect is a write to the same database.',
    whenNot:
      'As the only protection for an effect outside the database, such as an email. A crash before the commit repeats that effect.',
    costs:
      'One more insert for each job, and a table that grows. After you delete an old id, a late duplicate counts as new.',
    scenario: 'inbox',
    related: ['outbox', 'idempotency', 'exactly-once'],
  },
];
