import { EF_CORE, NOT_RUN, names, POSTGRESQL, run } from '../checks.ts';
import { getRegion } from '../getRegion.ts';
import type { Recipes } from '../recipe.ts';
import { DOTNET } from '../techStack.ts';
import { NEW_MESSAGE_ID_TRAP } from '../traps.ts';

export const sharedStateRecipes = {
  'atomic-update': {
    title: 'Let the database add one',
    blocks: [
      {
        stacks: DOTNET,
        label: 'EF Core',
        check: EF_CORE,
        language: 'csharp',
        code: getRegion('atomic-update'),
        excerpts: [['db.Photos', '.Where', '.ExecuteUpdateAsync']],
        trap: 'It runs immediately, not in `SaveChanges`. It doesn’t update loaded entities, and it ignores concurrency tokens.',
      },
      {
        stacks: ['java'],
        label: 'PostgreSQL',
        check: POSTGRESQL,
        language: 'sql',
        code: `\
UPDATE photos SET likes = likes + 1
WHERE id = @id
RETURNING likes;`,
        excerpts: [['UPDATE', 'WHERE', 'RETURNING']],
        trap: 'Don’t read the number and write it back. A retry after a lost reply counts twice.',
      },
    ],
  },
  'version-check': {
    title: 'Write only if the version is unchanged',
    blocks: [
      {
        stacks: DOTNET,
        label: 'EF Core',
        check: EF_CORE,
        language: 'csharp',
        code: getRegion('version-check'),
        excerpts: [['[ConcurrencyCheck]', 'Version++', 'SaveChangesAsync', 'catch']],
        trap: `Without \`Clear()\`, the query returns the stale entity, and every retry fails. \`Clear()\` also drops your other unsaved changes. Without \`Version++\`, nothing is detected. On Azure SQL, \`${getRegion('version-check-row-version')}\` changes by itself, so drop \`Version++\`.`,
      },
      {
        stacks: ['java'],
        label: 'PostgreSQL',
        check: POSTGRESQL,
        language: 'sql',
        code: `\
-- @version came with the row that you read. 0 rows: read again, and retry.
UPDATE photos SET likes = @likes, version = version + 1
WHERE id = @id AND version = @version;`,
        excerpts: [['0 rows', 'UPDATE', 'WHERE']],
        trap: 'A conflict is not an error. Check the row count.',
      },
    ],
  },
  snapshot: {
    title: 'Let the isolation level find the conflict',
    blocks: [
      {
        stacks: DOTNET,
        label: 'EF Core',
        check: EF_CORE,
        language: 'csharp',
        code: getRegion('snapshot'),
        excerpts: [['CreateExecutionStrategy', 'BeginTransactionAsync', 'Likes++']],
        trap: 'You must retry the whole transaction. SQL Server’s `RepeatableRead` takes locks instead, and `Snapshot` must first be allowed on the database. Npgsql’s plain `BeginTransaction()` overrides `default_transaction_isolation`. A retry after a lost commit reply can count twice.',
      },
    ],
  },
  'get-or-create': {
    title: 'Insert first, and then read',
    blocks: [
      {
        stacks: ['aws', 'java'],
        label: 'PostgreSQL',
        check: run('PostgreSQL 18'),
        language: 'sql',
        code: `\
-- tags.name is UNIQUE.
INSERT INTO tags (name) VALUES (@name) ON CONFLICT (name) DO NOTHING;
SELECT id FROM tags WHERE name = @name; -- a second statement, so that it sees the other request's row`,
        excerpts: [['INSERT', 'SELECT']],
        trap: '`RETURNING id` returns no row after a conflict, and a `SELECT` in the same statement can miss the other request’s row. Above read committed, the insert can fail with error 40001, so retry the transaction.',
      },
    ],
  },
  'lock-order': {
    title: 'Lock the rows in the same order everywhere',
    blocks: [
      {
        stacks: ['aws', 'java'],
        label: 'PostgreSQL',
        check: run('PostgreSQL 18'),
        language: 'sql',
        code: `\
-- First in the transaction, before any update.
SELECT id FROM accounts WHERE id IN (@from, @to) ORDER BY id FOR UPDATE;`,
        excerpts: [['First in the transaction', 'SELECT']],
        trap: 'Outside a transaction, it releases its locks immediately. One code path that skips it can still deadlock with the others, so keep the retry.',
      },
    ],
  },
  claim: {
    title: 'Give each job to one worker',
    blocks: [
      {
        stacks: DOTNET,
        label: 'EF Core',
        check: EF_CORE,
        language: 'csharp',
        code: getRegion('claim'),
        excerpts: [['db.Jobs', '.Where', '.ExecuteUpdateAsync', 'rows == 1']],
        trap: 'Check the row count. If the worker crashes, the job stays taken; a claim that expires prevents that.',
      },
      {
        id: 'expiring',
        stacks: ['aws', 'java'],
        label: 'A claim that expires, with PostgreSQL',
        check: POSTGRESQL,
        language: 'sql',
        code: `\
UPDATE jobs SET due = now() + interval '5 minutes', attempts = attempts + 1
WHERE id = (SELECT id FROM jobs WHERE due <= now() AND attempts < 5
            ORDER BY due LIMIT 1 FOR UPDATE SKIP LOCKED)
RETURNING id; -- do the work, then delete the row`,
        excerpts: [['UPDATE', 'WHERE', 'SKIP LOCKED', 'RETURNING']],
        trap: '`SELECT … FOR UPDATE` alone, outside a transaction, releases its lock immediately. Index `due`.',
      },
      {
        id: 'expiring',
        stacks: ['azure'],
        label: 'A claim that expires, with Azure SQL',
        check: names('SQL Server’s documentation'),
        language: 'sql',
        code: `\
SET TRANSACTION ISOLATION LEVEL READ COMMITTED; -- a pooled connection can keep another level
WITH job AS (SELECT TOP (1) * FROM jobs WITH (UPDLOCK, READPAST, ROWLOCK)
             WHERE due <= SYSUTCDATETIME() AND attempts < 5 ORDER BY due)
UPDATE job SET due = DATEADD(minute, 5, SYSUTCDATETIME()), attempts = attempts + 1
OUTPUT inserted.id; -- do the work, then delete the row`,
        excerpts: [['WITH job', 'WHERE', 'UPDATE job']],
        trap: '`READPAST` skips row locks but not page locks, and fails under `SERIALIZABLE`.',
        details: 'Sources: Microsoft Learn, “Table hints”; MassTransit’s SQL Server transport.',
      },
    ],
  },
  'schedule-slot': {
    title: 'Run a scheduled job once',
    blocks: [
      {
        stacks: ['aws', 'java'],
        label: 'PostgreSQL',
        check: POSTGRESQL,
        language: 'sql',
        code: `\
CREATE TABLE runs (job text, slot timestamptz, PRIMARY KEY (job, slot));
-- @slot is the time that the run was scheduled for. Run the job only if 1 row was inserted.
INSERT INTO runs (job, slot) VALUES ('report', @slot) ON CONFLICT DO NOTHING;`,
        excerpts: [['PRIMARY KEY', 'only if 1 row', 'INSERT']],
        trap: 'Use the scheduled time in UTC, not the time now. If the winner crashes, that run is skipped, so insert the job into an outbox in the same transaction.',
      },
    ],
    notes: { azure: 'Use the inbox, with the job’s name and its slot as the key.' },
    related: ['inbox', 'outbox'],
  },
  outbox: {
    title: 'Commit the job with the data, and send it afterwards',
    blocks: [
      {
        stacks: DOTNET,
        label: 'EF Core',
        check: EF_CORE,
        language: 'csharp',
        code: getRegion('outbox-ef-core'),
        excerpts: [['db.Photos.Add', 'db.Outbox.Add', 'SaveChangesAsync']],
        note: 'On SQL Server, order by an identity column instead: it doesn’t sort these GUIDs by time.',
        trap: 'The relay can send a job twice, after a crash or when two instances run it, so add an inbox. Just sending after `SaveChanges` fixes the order, but a crash in between loses the job.',
      },
      {
        stacks: DOTNET,
        label: 'MassTransit 8',
        check: NOT_RUN,
        language: 'csharp',
        code: `\
${getRegion('outbox-masstransit-bus')}

${getRegion('outbox-masstransit-model')}

${getRegion('outbox-masstransit-publish')}`,
        note: 'Version 8 is under Apache 2.0. Version 9 is commercial, and maintenance of version 8 is planned to end after 2026 (MassTransit’s “v9 announcement”). Version 8.5 sends usage telemetry unless you call `DisableUsageTelemetry()`.',
        trap: 'Without `UseBusOutbox()`, or through `IBus`, the message goes straight to the broker. Publish before `SaveChanges`.',
      },
      {
        stacks: ['java'],
        label: 'PostgreSQL',
        check: POSTGRESQL,
        language: 'sql',
        code: `\
BEGIN;
INSERT INTO photos (id) VALUES (@photo);
INSERT INTO outbox (body) VALUES (@job);
COMMIT;
-- The relay:
BEGIN;
DELETE FROM outbox WHERE id = (SELECT id FROM outbox ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED)
RETURNING id, body; -- send it, and commit only when the broker has confirmed
COMMIT;`,
        excerpts: [['BEGIN', 'INSERT INTO photos', 'INSERT INTO outbox', 'COMMIT']],
        trap: 'Both inserts need the same connection and transaction.',
      },
    ],
    related: ['inbox'],
  },
  inbox: {
    title: 'Make the consumer idempotent',
    blocks: [
      {
        stacks: DOTNET,
        label: 'EF Core',
        check: EF_CORE,
        language: 'csharp',
        code: getRegion('inbox'),
        excerpts: [['db.Inbox.Add', 'db.Thumbnails.Add', 'SaveChangesAsync', 'catch', 'A duplicate']],
        trap: `The id must come from the producer, and be the same in each delivery. ${NEW_MESSAGE_ID_TRAP} Don’t treat every failed save as a duplicate. This protects only writes to the same database; for a payment or an email, use an idempotency key.`,
      },
      {
        stacks: ['java'],
        label: 'PostgreSQL',
        check: POSTGRESQL,
        language: 'sql',
        code: `\
WITH fresh AS (INSERT INTO inbox (job_id) VALUES (@job) ON CONFLICT DO NOTHING RETURNING job_id)
UPDATE photos SET likes = likes + 1
WHERE id = @photo AND EXISTS (SELECT 1 FROM fresh);`,
        excerpts: [['WITH fresh', 'UPDATE', 'WHERE']],
        trap: `\`job_id\` must be unique. Keep its rows for longer than a job can be delivered again. ${NEW_MESSAGE_ID_TRAP}`,
      },
    ],
    related: ['idempotency-key'],
  },
} as const satisfies Recipes;
