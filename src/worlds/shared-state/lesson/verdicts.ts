import { type Verdicts, withEvidence } from '../../../curriculum/verdict.ts';
import { evidenceByPreset } from './evidence.ts';

const LIKES_LOST = '{metric.lostUpdates as like} lost';
const LIKES_COUNTED = '{metric.likesCounted as like} counted, {metric.lostUpdates} lost';
const DUPLICATES = '{metric.duplicates as duplicate}';
const FORGOTTEN = '{metric.forgotten as job} never done';
const DONE_ONCE = '{metric.completions as job} done, {metric.duplicates as duplicate}';
const NONE_FORGOTTEN = '{metric.completions as job} done, {metric.forgotten} lost';
const DONE_IN = '{metric.completions as job} in {metric.lastDoneMs}';

const texts: Verdicts = {
  // The learner orders the steps of these two runs. So their verdicts name no app, and don't assume that one had to wait.
  'lose-a-like': {
    result: LIKES_LOST,
    tone: 'bad',
    concept: 'Lost update',
    say: 'Both apps read the same count, and both wrote that count plus one. A transaction alone doesn’t prevent this [lost update](lost-update).',
    fix: {
      preset: 'version-check',
      say: 'Write only if the version is unchanged.',
      price: 'after a conflict, the app must retry.',
    },
    recipe: 'version-check',
  },
  'version-check': {
    result: LIKES_COUNTED,
    tone: 'good',
    concept: 'Optimistic concurrency',
    say: 'Each update [checks the version](optimistic-concurrency) that its app read, and raises it. If another app has written in between, no row matches, and the app reads again.',
    recipe: 'version-check',
  },
  'lose-a-like-scripted': {
    result: LIKES_LOST,
    tone: 'bad',
    concept: 'Read-modify-write race',
    say: 'The second app waited for the [row lock](row-locks), then wrote a sum from its old read. The lock orders the writes, but a plain read takes none.',
    fix: {
      preset: 'atomic-update',
      say: 'Let the database add one.',
      price: 'the change must fit into one statement.',
    },
    recipe: 'atomic-update',
  },
  'atomic-update': {
    result: LIKES_COUNTED,
    tone: 'good',
    concept: 'Atomic update',
    say: 'One statement reads and writes under the row lock. The second update waited, then added to the new count. In read committed, it needs no retry.',
    recipe: 'atomic-update',
  },
  'repeatable-read': {
    result: '{metric.rollbacks as rollback}, {metric.lostUpdates as like} lost',
    tone: 'good',
    concept: 'Snapshot isolation',
    say: 'At this [isolation level](isolation-levels), PostgreSQL refuses to write a row that has changed since the snapshot. Your code must catch error `40001`, and repeat the whole transaction.',
    code: {
      vendor: 'SQL Server',
      say: 'This is `SNAPSHOT`. Its repeatable read takes locks, and ends in a deadlock',
    },
    ownFix: {
      say: 'Let the isolation level find the conflict.',
      price: 'the loser must repeat its whole transaction.',
    },
    recipe: 'snapshot',
  },
  'two-claim-one': {
    result: DUPLICATES,
    tone: 'bad',
    concept: 'Check-then-act race',
    say: 'Both apps read “new” before either wrote “taken”. The update doesn’t check again, so [both succeeded](race-conditions).',
    fix: {
      preset: 'conditional-claim',
      say: 'Mark the job only if it is still new.',
      price: 'if the app then crashes, its job stays taken forever.',
    },
    recipe: 'claim',
  },
  'conditional-claim': {
    result: DONE_ONCE,
    tone: 'good',
    concept: 'Conditional write',
    say: 'The second update matched no row, so its app left the job alone. But nothing releases the claim of an app that crashes: that takes a [lease](leases).',
    recipe: 'claim',
  },
  'orphaned-claim': {
    result: '{metric.forgotten} vs {metric.second.forgotten} never done',
    tone: 'good',
    concept: 'Claim with a timeout',
    say: 'With a timeout, a claim is a [lease](leases): it ends by itself, and another app takes the job. The first app may have done it already, so keep it idempotent.',
    recipe: 'claim/expiring',
  },
  'claim-too-short': {
    result: '{metric.duplicates} vs {metric.second.duplicates} duplicates',
    tone: 'bad',
    concept: 'Lock without renewal',
    say: 'The database can’t tell a slow app from a crashed one. A Redis lock with an expiry fails the same way. Make the timeout outlast the job, or renew it.',
    recipe: 'claim/expiring',
  },
  'lock-convoy': {
    result: DONE_IN,
    tone: 'bad',
    concept: 'Lock convoy',
    say: 'Every app asks for the first new row, and waits for its [lock](row-locks). So only one works at a time, although other rows are free.',
    fix: {
      preset: 'skip-locked',
      say: 'Skip the locked rows.',
      price: 'jobs can finish out of order, and a crash can still repeat one.',
    },
    recipe: 'claim/expiring',
  },
  'skip-locked': {
    result: DONE_IN,
    tone: 'good',
    concept: 'Competing consumers',
    say: 'With `SKIP LOCKED`, each app locks a different row. A crashed app’s transaction is rolled back, so its job isn’t lost. But the work may be done twice.',
    recipe: 'claim/expiring',
  },
  'cron-times-three': {
    result: DUPLICATES,
    tone: 'bad',
    concept: 'Check-then-insert race',
    say: 'All apps checked before the first one inserted. A row lock can’t help, because there is no row to lock yet.',
    fix: {
      preset: 'unique-key',
      say: 'Make the time slot a unique key.',
      price: 'if the winner crashes, no other app runs that job.',
    },
    recipe: 'schedule-slot',
  },
  'unique-key': {
    result: DONE_ONCE,
    tone: 'good',
    concept: 'Unique constraint',
    say: 'The insert is the check: only one app adds the row, and only that app works. If it crashes before it finishes, that slot’s job is never done.',
    recipe: 'schedule-slot',
  },
  'job-before-commit': {
    result: '{metric.missingRows as job} dropped',
    tone: 'bad',
    concept: 'Enqueue before commit',
    say: 'The queue is outside the transaction, so the job overtook the commit. The worker couldn’t see the row yet, and dropped the job.',
    fix: {
      preset: 'send-after-commit',
      say: 'Commit first, then send.',
      price: 'a crash between the two loses the job.',
    },
    code: {
      vendor: 'SQL Server',
      say: 'The read waits instead, unless `READ_COMMITTED_SNAPSHOT` is on, as in Azure SQL',
    },
    recipe: 'outbox',
  },
  'send-after-commit': {
    result: NONE_FORGOTTEN,
    tone: 'good',
    concept: 'Enqueue after commit',
    say: 'The job is sent only once its row is visible, however slow the commit is. But these are still two writes to two systems, and a crash can come between them.',
    code: { vendor: 'Celery', say: '`task.delay_on_commit()`, with Django' },
    recipe: 'outbox',
  },
  'dual-write': {
    result: FORGOTTEN,
    tone: 'bad',
    concept: 'Dual write',
    say: 'The row was committed, but its job was never sent. No transaction covers [both systems](dual-write).',
    fix: {
      preset: 'outbox',
      say: 'Commit the job too, in an outbox table.',
      price: 'one more table, and a relay that you must run and monitor.',
    },
    recipe: 'outbox',
  },
  outbox: {
    result: NONE_FORGOTTEN,
    tone: 'good',
    concept: 'Transactional outbox',
    say: 'One commit saved the row, and its job in an [outbox](outbox) table. A separate process, the **relay**, sends the jobs from there. It needs nothing from the web app.',
    recipe: 'outbox',
  },
  'relay-crashes': {
    result: DUPLICATES,
    tone: 'bad',
    concept: 'At-least-once delivery',
    say: 'The relay crashed between sending and deleting, so it sent the job again. An outbox delivers [at least once](at-least-once).',
    fix: {
      preset: 'inbox',
      say: 'Record each job’s id in an inbox table.',
      price: 'a worker’s crash can still repeat work outside the database.',
    },
    recipe: 'inbox',
  },
  inbox: {
    result: '{metric.duplicatesSkipped as repeat} skipped',
    tone: 'good',
    concept: 'Inbox: idempotent consumer',
    say: 'The [inbox](inbox) already had the job’s id. But the album is outside the transaction: a worker that crashes before its commit still repeats the work.',
    recipe: 'inbox',
  },
};

export const verdicts: Verdicts = withEvidence(texts, evidenceByPreset);
