import { describe, expect, test } from 'vitest';
import { checkFiles, type Files } from './reader/checkFiles.ts';

const JOB_MS = 2_000;

const trigger = (name: string, queue: string, batchSize: number) => `
        ${name}:
          Type: SQS
          Properties:
            Queue: ${queue}
            BatchSize: ${batchSize}
            MaximumBatchingWindowInSeconds: 3
            FunctionResponseTypes: [ReportBatchItemFailures]`;
const lambda = (name: string, timeout: number | undefined, ...triggers: string[]) => `
  ${name}:
    Type: AWS::Serverless::Function
    Properties:${timeout === undefined ? '' : `\n      Timeout: ${timeout}`}
      Events:${triggers.join('')}`;
const queue = (name: string, visibility: number) => `
  ${name}:
    Type: AWS::SQS::Queue
    Properties:
      VisibilityTimeout: ${visibility}
      RedrivePolicy: { maxReceiveCount: 5 }`;
const template = (...resources: string[]) => `Resources:${resources.join('')}\n`;
const arn = (name: string) => `arn:aws:sqs:eu-west-1:111122223333:${name}`;

const getFixes = (files: Files, jobMs = JOB_MS) =>
  checkFiles(files, jobMs).subjects.flatMap(({ name, findings }) =>
    findings.flatMap(({ fixes }) => fixes.map((fix) => ({ ...fix, subject: name }))),
  );
/** The value that each fix gives a key, in its own subject. */
const getValues = (files: Files, key: string, jobMs = JOB_MS) =>
  getFixes(files, jobMs).flatMap((fix) =>
    [fix, ...(fix.also ?? [])].flatMap((change) => (change.key === key ? Number(change.value) : [])),
  );
const countFindings = (files: Files, jobMs = JOB_MS) =>
  checkFiles(files, jobMs).subjects.flatMap(({ findings }) => findings).length;

describe('a function with two triggers', () => {
  const create = (timeout: number | undefined) =>
    template(lambda('Importer', timeout, trigger('Nightly', arn('a'), 60), trigger('Urgent', arn('b'), 15)));

  // A fix leaves twice the time of the larger batch: 2 × 60 × 2 s.
  test.each([20, undefined])('gets one timeout from both, instead of %s', (timeout) => {
    expect(getValues(create(timeout), 'Timeout')).toEqual([240, 240]);
    expect(countFindings(create(240))).toBe(0);
  });

  test('has a name for each', () => {
    expect(checkFiles(create(20)).subjects.map(({ name }) => name)).toEqual(['Importer/Nightly', 'Importer/Urgent']);
  });

  test('keeps the batch sizes apart', () => {
    const fixes = getFixes(create(20)).filter(({ key }) => key === 'BatchSize');
    expect(fixes.map(({ elsewhere }) => elsewhere)).toEqual([undefined, undefined]);
  });
});

test('two functions with equal timeouts of their own share nothing, even on one line', () => {
  const create = (BatchSize: number) => ({
    Type: 'AWS::Serverless::Function',
    Properties: { Timeout: 5, Events: { Jobs: { Type: 'SQS', Properties: { Queue: arn('a'), BatchSize } } } },
  });
  const fixes = getFixes(JSON.stringify({ Resources: { A: create(10), B: create(4) } }));
  const timeouts = fixes.filter(({ key }) => key === 'Timeout').map(({ value }) => value);
  expect(timeouts).toEqual(['40', '16']);
});

describe('a timeout in Globals', () => {
  const create = (timeout: number, visibilityA: number, visibilityB: number, batchB: number) =>
    `Globals:\n  Function:\n    Timeout: ${timeout}\n${template(
      lambda('A', undefined, trigger('Jobs', '!GetAtt QueueA.Arn', 60)),
      lambda('B', undefined, trigger('Jobs', '!GetAtt QueueB.Arn', batchB)),
      queue('QueueA', visibilityA),
      queue('QueueB', visibilityB),
    )}`;

  test('raises the visibility timeout of a function that had no finding', () => {
    const fix = getFixes(create(20, 30, 30, 1)).find(({ key }) => key === 'Timeout');
    expect(fix).toMatchObject({
      value: '240',
      also: [{ key: 'VisibilityTimeout', value: '1443' }],
      elsewhere: [{ subject: 'B/QueueB', key: 'VisibilityTimeout', value: '1443' }],
    });
    expect(countFindings(create(240, 1443, 30, 1))).toBe(1);
    expect(countFindings(create(240, 1443, 1443, 1))).toBe(0);
  });

  test('gives a queue one visibility timeout, although its other function has a timeout of its own', () => {
    const text = create(20, 30, 30, 15) + lambda('C', 100, trigger('Jobs', '!GetAtt QueueB.Arn', 1));
    expect(getValues(text, 'VisibilityTimeout')).toEqual([1443, 1443, 1443]);
  });

  test('sizes each visibility timeout for the common timeout', () => {
    expect(getValues(create(20, 30, 30, 15), 'VisibilityTimeout')).toEqual([1443, 1443]);
  });
});

test('a queue with two functions gets the visibility timeout of the slower one', () => {
  const jobs = trigger('Jobs', '!GetAtt Jobs.Arn', 1);
  const text = template(lambda('A', 60, jobs), lambda('B', 500, jobs), queue('Jobs', 30));
  expect(getValues(text, 'VisibilityTimeout')).toEqual([3003, 3003]);
});

describe('a pod with two containers', () => {
  const create = (grace: string, sidekiqTimeout = 25) => `kind: Deployment
metadata: { name: shop }
spec:
  template:
    spec:
      ${grace}
      containers:
        - { name: jobs, image: shop, command: [sidekiq, -t, "${sidekiqTimeout}"] }
        - name: mail
          image: mail
          lifecycle: { preStop: { sleep: { seconds: 20 } } }
`;
  const LONG_JOB_MS = 60_000;

  test.each(['terminationGracePeriodSeconds: 30', ''])('gets one grace period, from “%s”', (grace) => {
    expect(getValues(create(grace), 'terminationGracePeriodSeconds', LONG_JOB_MS)).toEqual([140, 140]);
    const fix = getFixes(create(grace), LONG_JOB_MS).find(({ subject }) => subject === 'shop/mail');
    expect(fix?.elsewhere).toEqual([{ subject: 'shop/jobs', key: 'sidekiq -t', value: '120' }]);
    expect(countFindings(create('terminationGracePeriodSeconds: 140', 120), LONG_JOB_MS)).toBe(0);
  });
});

test('Spring profiles get one value for a key of their base file', () => {
  const files = {
    'application.properties': 'spring.kafka.consumer.properties.max.poll.interval.ms=60000',
    'application-a.properties': 'spring.kafka.consumer.max-poll-records=50',
    'application-b.properties': 'spring.kafka.consumer.max-poll-records=200',
  };
  expect(getValues(files, 'spring.kafka.consumer.properties.max.poll.interval.ms')).toEqual([800_000, 800_000]);
});
