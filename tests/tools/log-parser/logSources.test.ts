import { expect, test } from 'vitest';
import { logSources } from '#tools/log-parser/file/logSources.ts';
import { readLog } from '#tools/log-parser/index.ts';

/** Sample output of each system's export recipe, and the expected attempts. */
const OUTPUTS: { readonly [system: string]: readonly [output: string, attempts: readonly string[]] } = {
  'Azure Service Bus': [
    `\ufeffjob,"arrived [UTC]","started [UTC]","duration_ms",worker,success
9f3c1d2e01,"12/24/2026, 9:00:00.120 AM","12/24/2026, 9:00:01.480 AM",35.2,web-1,false
9f3c1d2e01,"12/24/2026, 9:00:00.120 AM","12/24/2026, 9:00:11.490 AM",1534.5,web-2,true
`,
    ['9f3c1d2e01 web-1 1360+35 failed', '9f3c1d2e01 web-1 11370+1535 done'],
  ],
  'Azure Functions': [
    `"timestamp [UTC]",message
"12/24/2026, 9:00:00.120 AM","Executing 'Functions.Resize' (Reason='New queue message detected on 'photos'.', Id=5c1f0a52-7d7e-4d0b-9a55-0c8f3b1e2a01)"
"12/24/2026, 9:00:00.520 AM","Executed 'Functions.Resize' (Failed, Id=5c1f0a52-7d7e-4d0b-9a55-0c8f3b1e2a01, Duration=400ms)"
`,
    ['5c1f0a52-7d7e-4d0b-9a55-0c8f3b1e2a01 worker 0+400 failed'],
  ],
  ActiveJob: [
    `worker-1  | 2026-12-24T09:00:00.120000000Z [ActiveJob] [ResizeJob] [5c1f0a52-7d7e-4d0b-9a55-0c8f3b1e2a01] Performing ResizeJob (Job ID: 5c1f0a52-7d7e-4d0b-9a55-0c8f3b1e2a01) from SolidQueue(default)
worker-1  | 2026-12-24T09:00:00.520000000Z [ActiveJob] [ResizeJob] [5c1f0a52-7d7e-4d0b-9a55-0c8f3b1e2a01] Performed ResizeJob (Job ID: 5c1f0a52-7d7e-4d0b-9a55-0c8f3b1e2a01) from SolidQueue(default) in 400.0ms
`,
    ['5c1f0a52-7d7e-4d0b-9a55-0c8f3b1e2a01 worker-1 0+400 done'],
  ],
  'AWS Lambda': [
    `@timestamp,@message,@logStream
2026-12-24 09:00:00.120,"START RequestId: 5c1f0a52-7d7e-4d0b-9a55-0c8f3b1e2a01 Version: $LATEST
",5f1b
2026-12-24 09:00:00.520,"END RequestId: 5c1f0a52-7d7e-4d0b-9a55-0c8f3b1e2a01
",5f1b
2026-12-24 09:00:00.520,"REPORT RequestId: 5c1f0a52-7d7e-4d0b-9a55-0c8f3b1e2a01\tDuration: 400.00 ms\tBilled Duration: 400 ms
",5f1b
`,
    ['5c1f0a52-7d7e-4d0b-9a55-0c8f3b1e2a01 5f1b 0+400 done'],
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
    ['30b52bf0 worker-1 0+3000 failed', '30b52bf0 worker-1 3000+2000 done'],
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
    ['5 1c7f3a52 5+400 failed', '5 1c7f3a52 2410+400 done'],
  ],
  'Hangfire on SQL Server': [
    `JobId,Name,CreatedAt,Data
5,Enqueued,2026-12-24 15:00:01.323,"{""EnqueuedAt"":""1798124401323"",""Queue"":""default""}"
5,Processing,2026-12-24 15:00:01.327,"{""StartedAt"":""1798124401328"",""ServerId"":""web-1:4100:2f0c"",""WorkerId"":""1c7f3a52""}"
5,Succeeded,2026-12-24 15:00:01.727,"{""SucceededAt"":""1798124401728"",""PerformanceDuration"":""400"",""Latency"":""5""}"
`,
    ['5 1c7f3a52 4+400 done'],
  ],
  Laravel: [
    `  2026-12-24 09:00:00 App\\Jobs\\Resize 17 ........................ RUNNING
  2026-12-24 09:00:02 App\\Jobs\\Resize 17 ........................ 2s FAIL
`,
    ['17 worker 0+2000 failed'],
  ],
  MassTransit: [
    'app-1  | 2026-12-24T09:00:01.000Z       RECEIVE rabbitmq://mq/labels a1 Shop.Print Shop.Consumer(00:00:00.8000000)',
    ['a1 app-1 0+800 done'],
  ],
  Oban: [
    `app-1  | 2026-12-24T09:00:00.120000000Z 09:00:00.120 [info] {"args":{},"attempt":1,"event":"job:start","id":17,"queue":"default","source":"oban","worker":"App.Resize"}
app-1  | 2026-12-24T09:00:00.520000000Z 09:00:00.520 [info] {"args":{},"attempt":1,"duration":400000,"event":"job:stop","id":17,"queue":"default","source":"oban","state":"success","worker":"App.Resize"}
`,
    ['17 app-1 0+400 done'],
  ],
  'pg-boss': [
    `id,state,retry_count,created_on,start_after,started_on,completed_on,error
0a5cca8d,completed,0,2026-12-24 15:30:00+00,2026-12-24 15:39:11.244446+00,2026-12-24 15:39:11.49505+00,2026-12-24 15:39:13.390474+00,
1f5017ee,failed,2,2026-12-24 15:39:16.173547+00,2026-12-24 15:39:41+00,2026-12-24 15:39:41.868038+00,2026-12-24 15:39:42.828238+00,disk full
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
    ['0f6d1c2e 2026/12/24/[$LATEST]5f1b 1360+1535 failed', '0f6d1c2e 2026/12/24/[$LATEST]5f1b 32900+1000 done'],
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

test.each([
  ['Azure Service Bus', 'has_any ("ProcessMessage", "ProcessSessionMessage")'],
  ['Celery, RQ, Sidekiq', '--loglevel=INFO'],
  ['pg-boss', 'start_after'],
])('the recipe for %s mentions %s', (name, text) => {
  const { instructions, code } = logSources.find(({ system }) => system === name)!;
  expect(`${instructions} ${code}`).toContain(text);
});
