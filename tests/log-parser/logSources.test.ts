import { expect, test } from 'vitest';
import { readLog } from '../../src/log-parser/index.ts';
import { logSources } from '../../src/log-parser/logSources.ts';

/** Sample output of each system's export recipe, and the expected attempts. */
const OUTPUTS: { readonly [system: string]: readonly [output: string, attempts: readonly string[]] } = {
  'Azure Service Bus': [
    `\ufeffjob,"arrived [UTC]","started [UTC]","duration_ms",worker,success
9f3c1d2e01,"12/24/2026, 9:00:00.120 AM","12/24/2026, 9:00:01.480 AM",35.2,web-1,false
9f3c1d2e01,"12/24/2026, 9:00:00.120 AM","12/24/2026, 9:00:11.490 AM",1534.5,web-2,true
`,
    ['9f3c1d2e01 web-1 1360+35 failed', '9f3c1d2e01 web-2 11370+1535 done'],
  ],
  BullMQ: [
    `{"time":1798128539475,"jobId":"5","event":"waiting"}
{"time":1798128539563,"jobId":"5","event":"active"}
{"time":1798128539690,"jobId":"5","event":"delayed"}
{"time":1798128539937,"jobId":"5","event":"waiting"}
{"time":1798128540146,"jobId":"5","event":"active"}
{"time":1798128540273,"jobId":"5","event":"completed"}
`,
    ['5 worker 88+127 failed', '5 worker 671+127 done'],
  ],
  'Celery, RQ, Sidekiq': [
    `worker-1  | 15:40:12 invoices: invoices.render(76) (30b52bf0)
worker-1  | 15:40:15 [Job 30b52bf0]: exception raised while executing (invoices.render)
worker-1  | Traceback (most recent call last):
worker-2  | 15:40:15 invoices: invoices.render(76) (30b52bf0)
worker-2  | 15:40:17 invoices: Job OK (30b52bf0)
`,
    ['30b52bf0 worker-1 0+3000 failed', '30b52bf0 worker-2 3000+2000 done'],
  ],
  'Hangfire on PostgreSQL': [
    `jobid,name,createdat,data
5,Enqueued,2026-12-24 15:00:01.323+00,"{""Queue"": ""default"", ""EnqueuedAt"": ""2026-12-24T15:00:01.3230000Z""}"
5,Processing,2026-12-24 15:00:01.328+00,"{""ServerId"": ""web-1:4100:2f0c"", ""WorkerId"": ""1c7f3a52"", ""StartedAt"": ""2026-12-24T15:00:01.3280000Z""}"
5,Failed,2026-12-24 15:00:01.728+00,"{""FailedAt"": ""2026-12-24T15:00:01.7280000Z"", ""ExceptionType"": ""System.IO.IOException"", ""ExceptionMessage"": ""The disk is full""}"
5,Scheduled,2026-12-24 15:00:01.729+00,"{""EnqueueAt"": ""2026-12-24T15:00:03.7280000Z"", ""ScheduledAt"": ""2026-12-24T15:00:01.7280000Z""}"
5,Enqueued,2026-12-24 15:00:03.728+00,"{""Queue"": ""default"", ""EnqueuedAt"": ""2026-12-24T15:00:03.7280000Z""}"
5,Processing,2026-12-24 15:00:03.733+00,"{""ServerId"": ""web-1:4100:2f0c"", ""WorkerId"": ""9e20b6d4"", ""StartedAt"": ""2026-12-24T15:00:03.7330000Z""}"
5,Succeeded,2026-12-24 15:00:04.133+00,"{""Latency"": ""5"", ""SucceededAt"": ""2026-12-24T15:00:04.1330000Z"", ""PerformanceDuration"": ""400""}"
`,
    ['5 1c7f3a52 5+400 failed', '5 9e20b6d4 2410+400 done'],
  ],
  'Hangfire on SQL Server': [
    `JobId,Name,CreatedAt,Data
5,Enqueued,2026-12-24 15:00:01.323,"{""EnqueuedAt"":""1798124401323"",""Queue"":""default""}"
5,Processing,2026-12-24 15:00:01.327,"{""StartedAt"":""1798124401328"",""ServerId"":""web-1:4100:2f0c"",""WorkerId"":""1c7f3a52""}"
5,Succeeded,2026-12-24 15:00:01.727,"{""SucceededAt"":""1798124401728"",""PerformanceDuration"":""400"",""Latency"":""5""}"
`,
    ['5 1c7f3a52 4+400 done'],
  ],
  'pg-boss': [
    `id,state,retry_count,created_on,started_on,completed_on
0a5cca8d,completed,0,2026-12-24 15:39:11.244446+00,2026-12-24 15:39:11.49505+00,2026-12-24 15:39:13.390474+00
1f5017ee,failed,2,2026-12-24 15:39:16.173547+00,2026-12-24 15:39:41.868038+00,2026-12-24 15:39:42.828238+00
`,
    ['0a5cca8d worker 251+1895 done', '1f5017ee worker 30624+960 failed'],
  ],
  'SQS, with the log in CloudWatch': [
    `@timestamp,jobId,event,sentAt,@logStream
2026-12-24 09:00:01.480,0f6d1c2e,started,1798102800120,2026/12/24/[$LATEST]5f1b
2026-12-24 09:00:03.015,0f6d1c2e,failed,,2026/12/24/[$LATEST]5f1b
2026-12-24 09:00:33.020,0f6d1c2e,started,1798102800120,2026/12/24/[$LATEST]77aa
2026-12-24 09:00:34.020,0f6d1c2e,done,,2026/12/24/[$LATEST]77aa
`,
    ['0f6d1c2e 2026/12/24/[$LATEST]5f1b 1360+1535 failed', '0f6d1c2e 2026/12/24/[$LATEST]77aa 32900+1000 done'],
  ],
  'Any other queue': [logSources.at(-1)!.code, ['4711 a 1360+1535 done']],
};

test('every log source has a sample', () => {
  expect(Object.keys(OUTPUTS)).toEqual(logSources.map(({ system }) => system));
});

test.each(Object.entries(OUTPUTS))('parses the output of %s without asking a question', (_, [output, expected]) => {
  const reading = readLog(output);
  if (!reading.ok) throw new Error(reading.problem.sentence);
  const { jobs, workers } = reading.log;
  const attempts = jobs.flatMap(({ name, attempts }) =>
    attempts.map((one) => `${name} ${workers[one.worker - 1]} ${one.startMs}+${one.workMs} ${one.end}`),
  );
  expect(attempts).toEqual(expected);
});
