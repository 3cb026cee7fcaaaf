/*
 * Recipes for exporting a log that `readLog` can read from common systems. `tests/tools/log-parser/logSources.test.ts` parses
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

/** The sources whose name contains `text`. */
export const findLogSources = (text: string): readonly LogSource[] =>
  logSources.filter(({ system }) => system.toLowerCase().includes(text.toLowerCase()));

export const logSources: readonly LogSource[] = [
  {
    system: 'Azure Service Bus',
    instructions:
      'Application Insights has it. Run this in Log Analytics, and export the result as CSV. In Azure Functions, put the name of your function in place of ProcessMessage.',
    code: `AppRequests
| where Name has_any ("ProcessMessage", "ProcessSessionMessage")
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
    system: 'Azure Functions',
    instructions:
      'The host logs the start and the end of each run. Run this in Log Analytics, and export the result as CSV.',
    code: `FunctionAppLogs
| where FunctionName endswith "YOUR FUNCTION"
| project timestamp = TimeGenerated, message = Message
| order by timestamp asc`,
    docsUrl: 'https://learn.microsoft.com/en-us/azure/azure-monitor/reference/tables/functionapplogs',
  },
  {
    system: 'ActiveJob',
    instructions: 'Rails logs each job at the level info. Save what the workers print, with the time of each line.',
    code: 'docker compose logs --no-color --timestamps YOUR_WORKER > queue.log',
    docsUrl: 'https://guides.rubyonrails.org/active_job_basics.html',
  },
  {
    system: 'AWS Lambda',
    instructions: 'Run this in CloudWatch Logs Insights, on the log group of your function. Export the result as CSV.',
    code: `fields @timestamp, @message, @logStream
| sort @timestamp asc
| limit 10000`,
    docsUrl: 'https://docs.aws.amazon.com/lambda/latest/dg/monitoring-cloudwatchlogs.html',
  },
  {
    system: 'BullMQ',
    instructions:
      'Save this as log.mjs, and start it with: node log.mjs > queue.jsonl. It writes what Redis still has of the last jobs, and goes on until you stop it.',
    code: `import { QueueEvents } from 'bullmq';

const connection = { host: 'localhost', port: 6379 };
const queue = new QueueEvents('YOUR QUEUE', { connection, lastEventId: '0-0' });
for (const event of ['waiting', 'delayed', 'active', 'completed', 'failed'])
  queue.on(event, ({ jobId, failedReason }, id) =>
    console.log(JSON.stringify({ time: parseInt(id), jobId, event, failedReason })));`,
    docsUrl: 'https://docs.bullmq.io/guide/events',
  },
  {
    system: 'Celery, RQ, Sidekiq',
    instructions:
      'What the workers print is a log already. Save it as a file. Celery prints its jobs only if you start the worker with --loglevel=INFO.',
    code: 'docker compose logs --no-color --timestamps YOUR_WORKER > queue.log',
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
    system: 'Laravel',
    instructions: 'What the worker prints is a log already. With -v, it has the id of each job.',
    code: 'php artisan queue:work -v --no-ansi | tee queue.log',
    docsUrl: 'https://laravel.com/docs/queues#running-the-queue-worker',
  },
  {
    system: 'MassTransit',
    instructions:
      'Set the log level of MassTransit to Debug, or it logs only failures. Then save what your service prints, with the time of each line.',
    code: 'docker compose logs --no-color --timestamps YOUR_SERVICE > queue.log',
    docsUrl: 'https://masstransit.io/documentation/configuration/observability',
  },
  {
    system: 'Oban',
    instructions:
      'Oban logs its jobs once your application calls Oban.Telemetry.attach_default_logger() at its start. Then save what it prints.',
    code: 'docker compose logs --no-color --timestamps YOUR_APP > queue.log',
    docsUrl: 'https://hexdocs.pm/oban/Oban.Telemetry.html',
  },
  {
    system: 'pg-boss',
    instructions:
      'The table has only the last attempt at each job. If you run this every minute, with >> in place of >, you see most of the others, too.',
    code: `psql YOUR_DATABASE --csv > queue.csv -c "
  SELECT id, state, retry_count, created_on, start_after, started_on, completed_on,
    CASE WHEN state IN ('retry', 'failed') THEN output->>'message' END AS error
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
