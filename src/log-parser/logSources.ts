/*
 * Recipes for exporting a log that `readLog` can read from common systems. `tests/log-parser/logSources.test.ts` parses
 * the output of each.
 */

export type LogSource = {
  readonly system: string;
  /** Brief instructions for using `code`. */
  readonly instructions: string;
  readonly code: string;
  /** URL of the relevant documentation. */
  readonly docsUrl: string;
};

export const logSources: readonly LogSource[] = [
  {
    system: 'Azure Service Bus',
    instructions:
      'Application Insights has it. Run this in Log Analytics, and export the result as CSV. In Azure Functions, put the name of your function in place of ProcessMessage.',
    code: `AppRequests
| where Name has "ProcessMessage"
| join kind=leftouter (
    AppDependencies | project ParentId = Id, arrived = TimeGenerated
  ) on ParentId
| project job = strcat(OperationId, ParentId), arrived,
    started = TimeGenerated, duration_ms = DurationMs,
    worker = AppRoleInstance, success = Success
| order by started asc`,
    docsUrl: 'https://learn.microsoft.com/en-us/azure/service-bus-messaging/service-bus-end-to-end-tracing',
  },
  {
    system: 'BullMQ',
    instructions:
      'Save this as log.mjs, and start it with: node log.mjs > queue.jsonl. It writes what Redis still has of the last jobs, and goes on until you stop it.',
    code: `import { QueueEvents } from 'bullmq';

const connection = { host: 'localhost', port: 6379 };
const queue = new QueueEvents('YOUR QUEUE', { connection, lastEventId: '0-0' });
for (const event of ['waiting', 'delayed', 'active', 'completed', 'failed'])
  queue.on(event, ({ jobId }, id) =>
    console.log(JSON.stringify({ time: parseInt(id), jobId, event })));`,
    docsUrl: 'https://docs.bullmq.io/guide/events',
  },
  {
    system: 'Celery, RQ, Sidekiq',
    instructions: 'What the workers print is a log already. Save it as a file.',
    code: 'docker compose logs --no-color YOUR_WORKER > queue.log',
    docsUrl: 'https://docs.docker.com/reference/cli/docker/compose/logs/',
  },
  {
    system: 'Hangfire on PostgreSQL',
    instructions: 'Run this where you have psql.',
    code: `psql YOUR_DATABASE --csv > queue.csv -c "
  SELECT jobid, name, createdat, data FROM hangfire.state
  WHERE createdat > now() - interval '2 hours' ORDER BY id"`,
    docsUrl: 'https://github.com/hangfire-postgres/Hangfire.PostgreSql',
  },
  {
    system: 'Hangfire on SQL Server',
    instructions: 'Save the result as CSV, with the names of the columns.',
    code: `SELECT JobId, Name, CreatedAt, Data FROM HangFire.State
WHERE CreatedAt > DATEADD(hour, -2, GETUTCDATE()) ORDER BY Id`,
    docsUrl: 'https://docs.hangfire.io/en/latest/configuration/using-sql-server.html',
  },
  {
    system: 'pg-boss',
    instructions:
      'The table has only the last attempt at each job. If you run this every minute, with >> in place of >, you see most of the others, too.',
    code: `psql YOUR_DATABASE --csv > queue.csv -c "
  SELECT id, state, retry_count, created_on, started_on, completed_on
  FROM pgboss.job WHERE name = 'YOUR QUEUE' ORDER BY created_on"`,
    docsUrl: 'https://github.com/timgit/pg-boss',
  },
  {
    system: 'SQS, with the log in CloudWatch',
    instructions:
      'SQS has no log of its messages, so your worker writes one: the two lines at the top, with the SentTimestamp of the message. Run the rest in Logs Insights, and export the result as CSV.',
    code: `# {"jobId": "MESSAGE ID", "event": "started", "sentAt": "1798102800120"}
# {"jobId": "MESSAGE ID", "event": "done"}   or "failed"
fields @timestamp, jobId, event, sentAt, @logStream
| filter ispresent(jobId) and ispresent(event)
| sort @timestamp asc
| limit 10000`,
    docsUrl: 'https://docs.aws.amazon.com/AmazonCloudWatch/latest/logs/CWL_AnalyzeLogData-discoverable-fields.html',
  },
  {
    system: 'Any other queue',
    instructions: 'Let your code write a line for each moment of a job: queued, started, then done or failed.',
    code: `{"time": "2026-12-24T09:00:00.120Z", "jobId": "4711", "event": "queued"}
{"time": "2026-12-24T09:00:01.480Z", "jobId": "4711", "event": "started", "worker": "a"}
{"time": "2026-12-24T09:00:03.015Z", "jobId": "4711", "event": "done", "worker": "a"}`,
    docsUrl: 'https://jsonlines.org/',
  },
];
