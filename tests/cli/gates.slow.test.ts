import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { INCOMPLETE_REPLAY, NO_HARM_IN_PART } from '#engine/simulation/log-evidence/incompleteReplay.ts';
import { runCli } from '../support/runCli.ts';
import { at, START_MS, toJsonLines } from '../tools/log-parser/parsedLog.ts';

/* A gate passes with 0, fails with 1, and exits with 2 if what it left out could hide a failure. */

const readCase = (name: string) => readFileSync(`tests/tools/log-parser/reports/${name}`, 'utf8');
const toRow = (index: number) => ({
  job_id: `j${index}`,
  started_at: at(index * 1_000),
  finished_at: at(index * 1_000 + 400),
});
const createRows = (count: number, getFields: (index: number) => object = () => ({ status: 'done' })) =>
  Array.from({ length: count }, (_, index) => ({ ...toRow(index), ...getFields(index) }));
const withLine = (line: string) => toJsonLines(createRows(5)).replace('\n', `\n${line}\n`);
const withPayloads = (last: object, key = 'item') =>
  toJsonLines(createRows(320, (index) => ({ data: { [key + index]: 0 }, ...(index >= 315 && last) })));
const toCsv = (row: string) =>
  ['job_id,started_at,finished_at,status', ...createRows(5).map((one) => Object.values(one).join()), row, ''].join(
    '\n',
  );
const toEvents = (row: object) =>
  toJsonLines([
    { job_id: 'a', timestamp: at(0), event: 'started' },
    { job_id: 'a', timestamp: at(400), event: 'done' },
    { timestamp: at(500), ...row },
  ]);

function createTrace(failedQueue?: string): string {
  const spans = ['emails', 'emails', 'payments'].map((queue, index) => ({
    traceId: `t${index}`,
    id: `s${index}`,
    kind: 'CONSUMER',
    timestamp: (START_MS + index * 1_000) * 1_000,
    duration: 400_000,
    tags: { 'messaging.destination.name': queue, ...(queue === failedQueue && { error: 'declined' }) },
  }));
  return toJsonLines(spans);
}

function toOtlp(status: object): string {
  const [startTimeUnixNano, endTimeUnixNano] = [START_MS, START_MS + 400].map((ms) => `${ms}000000`);
  const span = { spanId: 'a', kind: 5, startTimeUnixNano, endTimeUnixNano, status };
  return JSON.stringify({ resourceSpans: [{ scopeSpans: [{ spans: [span] }] }] });
}

const CELERY = readCase('celery-solo-errors.log');
const LARAVEL = readCase('laravel-13-released.log');
const toCelery = (...messages: string[]) =>
  CELERY + messages.map((message) => `[2026-03-02 09:02:00,000: INFO/MainProcess] ${message}\n`).join('');
const toSidekiq = (end: string) =>
  ['class=A jid=a1: start', end].map((line) => `INFO 2026-03-02T09:00:00.000Z pid=4 tid=g ${line}\n`).join('');
const SIDEKIQ_JSON = readCase('sidekiq-json-real.log');

const LOGS: readonly (readonly [name: string, status: number, log: string])[] = [
  ['two healthy queues', 0, createTrace()],
  ['a failure in the queue that is read', 1, createTrace('emails')],
  ['a failure in another queue', 2, createTrace('payments')],
  ['a span’s status code as text', 1, toOtlp({ code: '2' })],
  ['a damaged span', 2, createTrace().replace('\n', '\n"traceId":"t9","id":"s9"}\n')],
  ['healthy rows with many payload keys', 0, withPayloads({})],
  ['errors after many payload keys', 1, withPayloads({ error: 'Out of stock' })],
  ['errors after many payload keys that we know', 1, withPayloads({ error: 'Out of stock' }, 'worker')],
  ['an unknown field beyond the limit that says “failed”', 2, withPayloads({ verdict: 'failed' })],
  [
    'errors beside a payload’s status',
    1,
    withPayloads({ error: 'Out of stock' }).replace(/"item\d+":0/g, '"status":"ok"'),
  ],
  [
    'a nested error',
    1,
    toJsonLines(createRows(5, (index) => ({ run: index ? {} : { error: { message: 'Declined' } } }))),
  ],
  ['a banner', 0, withLine('Listening on port 3000')],
  ['an error that is about no job', 0, withLine('Error: the metrics server is down')],
  ['a printed failure of a job', 2, withLine('j3 crashed')],
  ['JSON that is about no job', 0, withLine(JSON.stringify({ time: at(0), level: 'info', msg: 'Healthy' }))],
  ['JSON that mentions a job’s failure', 2, withLine(JSON.stringify({ time: at(0), msg: 'j3 crashed' }))],
  ['a damaged row', 2, withLine('9","finished_at":"2026-03-09T10:15:09Z"}')],
  ['a cut row', 2, toJsonLines(createRows(5)).slice(0, -9)],
  ['a second list of jobs', 2, JSON.stringify({ completed: createRows(5), failed: [toRow(9)] })],
  ['a waiting job without times', 0, toCsv('j9,,,queued')],
  ['a failed job without times', 2, toCsv('j9,,,failed')],
  ['a row that resembles a header', 2, toCsv('job-9,,,error')],
  ['an unreadable outcome', 2, toCsv(`j9,${at(0)},${at(400)},n/a`)],
  ['an unknown outcome without an end', 2, toCsv(`j9,${at(0)},,kaput`)],
  ['a job’s unknown event', 2, toEvents({ job_id: 'a', event: 'kaput' })],
  ['a failure without a job id', 2, toEvents({ event: 'failed' })],
  ['an event that is about no job', 0, toEvents({ event: 'Cache connection failed' })],
  ['a second, healthy system', 0, CELERY + toSidekiq('class=A jid=a1 elapsed=0.1: done')],
  ['a failure in a second system', 2, CELERY + toSidekiq('class=A jid=a1 elapsed=0.1: fail')],
  ['a failed row between a worker’s lines', 2, `${CELERY}${JSON.stringify({ ...toRow(9), status: 'failed' })}\n`],
  ['a job that is still running', 0, toCelery('Task a.b[x1] received')],
  ['a cut end of a job', 2, toCelery('Task a.b[x1] received', 'Task a.b[x1] rais').trimEnd()],
  ['a cut failure between other lines', 2, toCelery('Task a.b[x1] received', 'Task a.b[x1] raised unex', 'Bye')],
  ['a last line without a line break', 0, toCelery('Warm shutdown').trimEnd()],
  ['a job’s line without a time', 2, `Task a.b[x1] raised unexpected: KeyError()\n${CELERY}`],
  ['a revoked job that is not in the file', 2, toCelery('Discarding revoked task: a.b[x1]')],
  [
    'a lost worker whose job is unknown',
    2,
    toCelery('Task a.b[x1] received', 'Task a.b[x2] received', "Task handler raised error: WorkerLostError('x')"),
  ],
  ['Laravel’s releases', 0, LARAVEL],
  ['a status that Laravel may add', 2, LARAVEL.replace('RELEASED', 'EXPIRED')],
  ['a status that Sidekiq may add', 2, toSidekiq('class=A jid=a1 elapsed=0.1: expired')],
  ['Sidekiq’s pending retries', 0, SIDEKIQ_JSON],
  ['a damaged line of Sidekiq’s JSON', 2, SIDEKIQ_JSON.replace(',"elapsed":0.002}}', '')],
];

describe('a log', () => {
  test.each(LOGS)('with %s exits with %i', async (_, expected, log) => {
    const { status, stdout } = await runCli(['run', '-', '--fail-on-broken'], log);
    expect(status).toBe(expected);
    expect(JSON.parse(stdout).report.isIncomplete).toBe(expected === 2);
  });

  test('is incomplete for every gate, and only for a gate', async () => {
    const getStatus = async (...args: string[]) => (await runCli(args, createTrace('payments'))).status;
    expect(await getStatus('run', '-')).toBe(0);
    expect(await getStatus('run', '-', '--fail-on-broken', '--set', 'workers=2')).toBe(2);
    expect(await getStatus('sweep', '-', '--fail-on-broken', '--seeds', '1..1')).toBe(2);
  });

  test('is refused if a stray quote hides the rows after it', async () => {
    const log = toCsv(`j8,${at(0)},${at(400)},"done\nj9,${at(0)},${at(400)},failed`);
    const { status, stderr } = await runCli(['run', '-', '--fail-on-broken'], log);
    expect([status, stderr]).toEqual([2, expect.stringContaining('Line 7')]);
  });

  test.each([
    ['two healthy queues', 0, createTrace()],
    ['a failure in another queue', 2, createTrace('payments')],
    ['a failed job that can’t be replayed', 2, toCsv(`j9,,${at(400)},cancelled`)],
  ])('with %s gives a link that exits with %i', async (_, expected, log) => {
    const { stdout: link } = await runCli(['link', '-'], log);
    const { status, stderr } = await runCli(['run', link.trim(), '--fail-on-broken']);
    expect([status, stderr.includes(INCOMPLETE_REPLAY)]).toEqual([expected, expected === 2]);
  });

  test.each(['why', 'fixes'])('%s doesn’t call an incomplete log’s link healthy', async (command) => {
    const { stdout: link } = await runCli(['link', '-'], readCase('second-outcome.csv'));
    expect((await runCli([command, link.trim()])).stderr).toContain(NO_HARM_IN_PART);
  });

  test('fails if it has a failure beside a status that we must ask about', async () => {
    const log = toCsv(`j8,${at(0)},${at(400)},kaput\nj9,${at(0)},${at(400)},failed`);
    expect((await runCli(['run', '-', '--fail-on-broken'], log)).status).toBe(1);
  });

  test('fails if it has a failure, whatever else is left out', async () => {
    expect((await runCli(['run', '-', '--fail-on-broken'], toCsv(`j8,,,\nj9,${at(0)},${at(400)},failed`))).status).toBe(
      1,
    );
  });

  test.each([
    ['why', 'stdout'],
    ['fixes', 'stdout'],
    ['run', 'stderr'],
  ] as const)('%s names what it left out before it counts the jobs', async (command, stream) => {
    const { [stream]: text } = await runCli([command, '-'], createTrace('payments'));
    expect(text).toMatch(/“payments”.*2 done/s);
    expect(text).not.toContain('no errors');
  });

  test('is quoted with its own failure rate and attempts, not the simulation’s', async () => {
    const { stdout } = await runCli(['why', '-'], readCase('celery-one-attempt-told-four.log'));
    expect(stdout).toMatch(/46\.7%.* 1 attempt for job 2/);
  });
});

describe('check', () => {
  const CONSUMER = 'spring:\n  kafka:\n    consumer:\n      group-id: orders\n';
  const SERVICE = `service: a
provider: { name: aws }
functions:
  g: \${file(g.yml)}
  f:
    handler: f.run
    events:
      - sqs: { arn: 'arn:aws:sqs:eu-west-1:1:q', batchSize: 1 }
`;

  test.each([
    ['a job time', 0, CONSUMER, '--job-time 10ms'],
    ['no job time', 2, CONSUMER, '--all'],
    [
      'a file that it can’t parse, beside --set',
      2,
      '{"a": [',
      '--job-time 10ms --stack kafka-java --set max.poll.records=1',
    ],
  ])('with %s exits with %i', async (_, expected, text, options) => {
    const { status, stdout } = await runCli(['check', '-', '--json', ...options.split(' ')], text);
    expect([status, JSON.parse(stdout).isIncomplete]).toEqual([expected, expected === 2]);
  });

  test.each(['Rollout', 'DeploymentConfig'])('finds a short grace period in a %s beside a Deployment', async (kind) => {
    const toManifest = (kind: string, terminationGracePeriodSeconds: number) => ({
      apiVersion: 'v1',
      kind,
      metadata: { name: kind.toLowerCase() },
      spec: {
        template: { spec: { terminationGracePeriodSeconds, containers: [{ name: 'a', image: 'shop/worker' }] } },
      },
    });
    const list = { apiVersion: 'v1', kind: 'List', items: [toManifest('Deployment', 120), toManifest(kind, 1)] };
    expect((await runCli(['check', '-', '--job-time', '10s'], JSON.stringify(list))).status).toBe(1);
  });

  test('counts a missing include as skipped', async () => {
    const { status, stderr } = await runCli(
      ['check', '-', '--job-time', '10ms', '--set', 'VisibilityTimeout=600', 'maxReceiveCount=5'],
      SERVICE,
    );
    expect([status, stderr]).toEqual([2, expect.stringContaining('g.yml')]);
  });
});
