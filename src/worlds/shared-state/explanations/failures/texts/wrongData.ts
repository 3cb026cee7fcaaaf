import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import { PRODUCT_SOURCES } from '#engine/failures/productSources.ts';
import { QUEUE_SOURCES } from '#engine/failures/queueSources.ts';
import { POD_LIFECYCLE } from '#engine/failures/serviceSources.ts';
import type { SharedState } from '../../../model/types.ts';

export const wrongData = {
  'wiped-disk': {
    name: 'Data on a single disk',
    symptoms: [
      'The database is empty after its container was recreated',
      'Committed rows are gone since the volume was replaced',
      'The disk failed, and we have no backup or replica',
    ],
    page: 'work-queue/queue-data-lost',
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
  'dual-write': {
    name: 'Dual write',
    symptoms: [
      'The order is saved in the database, but its event was never published',
      'After a crash or restart, some records never get their background job or confirmation email',
      'The database and Kafka, RabbitMQ or SQS are out of sync, and no error was logged',
      'Downstream services occasionally miss a change that we committed',
      'An upload stays pending forever, and the queue has no message for it',
      'An outbox relay or a projection that polls for ids above the last one it has seen skips rows under load',
    ],
    page: {
      group: 'lost',
      cause:
        'The app commits to the database and publishes to the broker in two separate steps. A crash or a rollback between them leaves a row without its message, or a message without its row.',
      confirm: [
        'Rows and messages don’t match around the times of restarts, failed sends or rollbacks.',
        'Follow one request in the SQL log. You’ll see that its transaction doesn’t insert an outbox row, and the send is a separate call before or after the `COMMIT`.',
        'If the outbox or events table does have the row, check whether its reader polls by id. Ids are assigned at the insert, not in commit order, so a slow transaction’s row can appear below the reader’s position and never be read. To avoid that, delete or mark each row that you’ve sent instead of keeping a position.',
      ],
      confusedWith: ['work-queue/unconfirmed-publish', 'shared-state/enqueue-before-commit'],
      fixes: ['outbox', 'inbox', 'send-after-commit', 'resend-missing', 'send-before-commit'],
      productNotes: [
        {
          product: 'PostgreSQL',
          fix: 'If a reader has to keep a position, add an `xid8` column `tx` that defaults to `pg_current_xact_id()`. Read only rows with `tx < pg_snapshot_xmin(pg_current_snapshot())`, and use `(tx, id)` as both the order and the position. Any long transaction that writes then delays the reader, and the order can differ from that of the ids.',
          sources: [PRODUCT_SOURCES.postgresSnapshots],
        },
        {
          product: 'SQL Server',
          fix: 'If a reader has to keep a position, use a `rowversion` column, and read only rows below `MIN_ACTIVE_ROWVERSION()`. A long transaction then delays the reader.',
          sources: [PRODUCT_SOURCES.sqlServerRowVersions],
        },
      ],
    },
    example: 'dual-write',
  },
  'send-not-rolled-back': {
    name: 'Side effect inside a transaction',
    symptoms: [
      'The message was published although the transaction rolled back',
      'An event goes out a second time whenever the database transaction is retried',
      'There is one row in the database, but two jobs for it in the queue',
    ],
    page: 'shared-state/dual-write',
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
  'missed-slot': {
    name: 'The winner of a time slot crashed',
    symptoms: [
      'The nightly job is recorded as started, but never finished, and no instance repeated it',
      'A scheduled run was skipped because its pod restarted halfway',
      'One day’s report is missing since we made the cron job run only once',
    ],
    page: {
      group: 'lost',
      title: 'Scheduled run is skipped',
      cause:
        'One instance claimed the time slot, and crashed before it finished. The others saw the claim and did nothing, and cron doesn’t repeat a missed run.',
      confirm: [
        'The slot has a start record but no end record, and its instance restarted at that time.',
        'If the pod still exists and hasn’t restarted again, `kubectl describe pod` shows that its last container ended during the run, and `kubectl logs --previous` shows how far the run got.',
      ],
      confirmSources: [POD_LIFECYCLE],
      confusedWith: ['shared-state/orphaned-claim', 'leader-election/no-standby'],
      fixes: ['rerun-by-hand', 'take-over-runs'],
    },
    example: {
      untilMs: 25_000,
      parameters: { task: 'schedule', scheduling: 'uniqueKey', apps: 3 },
      script: [{ atMs: 11_500, do: 'crash', target: 'app-1' }],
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
    page: 'work-queue/redelivery',
    example: 'relay-crashes',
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
    page: {
      group: 'twice',
      title: 'Two workers claim one row (check-then-act)',
      cause:
        'Each worker selects a pending row, and marks it as taken in a second statement. Between the two, another worker selects the same row.',
      confirm: [
        'Two instances log the same row id within moments, without any crash or timeout.',
        'In the SQL log, the `SELECT` has no `FOR UPDATE` or runs outside the transaction, and the `UPDATE` doesn’t check the status in its `WHERE`.',
      ],
      confusedWith: ['shared-state/cron-on-every-replica', 'leader-election/timers-out-of-order'],
      fixes: ['conditional-claim', 'skip-locked', 'lock-on-read'],
    },
    example: 'two-claim-one',
  },
  'cron-on-every-replica': {
    name: 'Cron runs on every replica',
    symptoms: [
      'The cron job runs once on every pod, instead of once in all',
      'The nightly report, invoice or reminder email goes out two or three times, once for each instance',
      'A scheduled task in Spring, Quartz or node-cron fires on all servers since we added replicas',
      'APScheduler or another in-process timer fires once in each Gunicorn or PM2 worker',
    ],
    page: {
      group: 'twice',
      cause:
        'The scheduler is part of the app, so each replica has its own timer. Checking whether the run already exists doesn’t help, because all the replicas check at the same moment.',
      confirm: [
        'The number of runs equals the number of replicas, and they start together.',
        'Log the host and the process id of each run. You’ll see one run from each process. Quartz coordinates its instances only with a shared database and `org.quartz.jobStore.isClustered`.',
      ],
      confirmSources: [PRODUCT_SOURCES.quartzClustering],
      confusedWith: ['shared-state/cron-lock-released-early', 'shared-state/double-claim'],
      fixes: ['unique-key'],
    },
    example: 'cron-times-three',
  },
  'claim-too-short': {
    name: 'Claim expires during the work',
    symptoms: [
      'A Redis lock expires while its holder is still working, and a second instance takes it',
      'Long jobs run twice since a cleanup job resets stale rows',
      'Our distributed lock has a TTL and no renewal, and two workers were in the critical section',
    ],
    page: 'leader-election/timers-out-of-order',
    example: 'claim-too-short',
  },
  'lost-update': {
    name: 'Lost update',
    symptoms: [
      'The counter is lower than it should be, and increments go missing under load',
      'Stock, inventory or an account balance is wrong after two requests at the same time',
      'Two users edit the same record, and one save silently overwrites the other',
      'Totals drift although every update runs in a transaction and none fails',
      'Concurrent writes through EF Core, Hibernate or another ORM vanish, and the last write wins',
      'We oversell items when orders come in simultaneously: a read-modify-write race condition',
      'A balance or the stock goes negative, although we check that there is enough before we subtract',
      'Credits are spent twice, or a coupon is redeemed twice, by parallel requests',
    ],
    settings: ['isolation'],
    page: {
      group: 'wrong',
      cause:
        'Two requests read the same row, each computes a new value in the app, and both write it back. The second write overwrites the first, and neither gets an error. A transaction at read committed, the default of PostgreSQL and SQL Server, doesn’t prevent that.',
      confirm: [
        'A stored total disagrees with the events that it counts, and only for rows that were changed concurrently.',
        'Turn on your ORM’s SQL log. Look for a `SELECT`, and then an `UPDATE … SET likes = 8` whose `WHERE` has only the id.',
        'In a test, send 100 increments of one row in parallel. If the value rises by less than 100 although none of them failed, you’re losing updates.',
      ],
      confusedWith: ['shared-state/write-skew', 'shared-state/write-conflicts', 'shared-state/replica-lag'],
      fixes: ['atomic-update', 'version-check', 'lock-on-read', 'repeatable-read'],
    },
    example: 'lose-a-like-scripted',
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
      {
        text: 'DoesNotExist',
        product: 'Django',
        source:
          'https://github.com/django/django/blob/002dbd16b4453fc9c89533002ab17189a8122e70/django/db/models/query.py',
        isGeneric: true,
      },
      {
        text: 'matching query does not exist',
        product: 'Django',
        source:
          'https://github.com/django/django/blob/002dbd16b4453fc9c89533002ab17189a8122e70/django/db/models/query.py',
        isGeneric: true,
      },
      {
        text: 'ActiveRecord::RecordNotFound',
        product: 'Rails',
        source: 'https://github.com/sidekiq/sidekiq/issues/322',
        isGeneric: true,
      },
      {
        text: 'ActiveJob::DeserializationError',
        product: 'Rails',
        source: 'https://github.com/sidekiq/sidekiq/issues/3681',
        isGeneric: true,
      },
    ],
    page: {
      group: 'wrong',
      cause:
        'The app sends the job while its transaction is still open. A fast worker looks for the row before the commit has made it visible.',
      confirm: [
        'The worker’s error comes before the commit, and the same job succeeds when it is retried.',
        'Look for code that sends a job inside the transaction. With Celery and Django, you’ll see a direct call to `delay()` or `apply_async()` instead of `delay_on_commit()`.',
      ],
      confusedWith: ['shared-state/replica-lag', 'shared-state/dual-write'],
      fixes: ['send-after-commit', 'outbox'],
      productNotes: [
        {
          product: 'Django',
          fix: 'Send from `transaction.on_commit`, or call `delay_on_commit()`, which Celery has from 5.4.',
          sources: [QUEUE_SOURCES.celeryTasks],
        },
        {
          product: 'Rails',
          check: 'Look for a job that is enqueued in `after_create`, `after_save` or a `transaction` block.',
          fix: 'Enqueue it in `after_commit`, or set `self.enqueue_after_transaction_commit = true` in the Active Job class. In Rails 7.2, the value is `:always`.',
          sources: [PRODUCT_SOURCES.railsJobs],
        },
      ],
    },
    example: 'job-before-commit',
  },
} as const satisfies FailureTexts<SharedState>['failures'];
