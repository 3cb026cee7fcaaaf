// biome-ignore-all lint/suspicious/noTemplateCurlyInString: templates have placeholders
import { expect, test } from 'vitest';
import { checkFiles, type Files } from './checkFiles.ts';

const queue = (seconds: number | string, more = '') =>
  `{Type: AWS::SQS::Queue, Properties: {VisibilityTimeout: ${seconds}${more}}}`;
const service = (arn: string, rest = '') =>
  `provider: {name: aws}\nfunctions:\n  f:\n    events:\n      - sqs:\n          arn: ${arn}\n${rest}`;
const sam = (arn: string, rest = '') =>
  `Resources:\n  F:\n    Type: AWS::Serverless::Function\n    Properties:\n      Events:\n        E:\n          Type: SQS\n          Properties:\n            Queue: ${arn}\n${rest}`;
const TWO_QUEUES = `  A: ${queue(40)}\n  B: ${queue(50)}\n`;
const OTHER = `Resources:\n  Q: ${queue(40, ', QueueName: jobs')}\nOutputs:\n  Arn: {Value: !GetAtt Q.Arn, Export: {Name: jobs-arn}}`;

test.each<[string, Files, readonly string[]]>([
  ['a bare map of resources', { 'a.yml': service('!GetAtt Q.Arn'), 'q.yml': `Q: ${queue(40)}` }, ['line 40000']],
  [
    'a file that is one resource',
    {
      'a.yml': service('!GetAtt Q.Arn', 'resources:\n  Resources:\n    Q: ${file(./sqs/q.yml)}'),
      'sqs/q.yml': 'Type: AWS::SQS::Queue\nProperties:\n  VisibilityTimeout: 40',
    },
    ['line 40000'],
  ],
  [
    'a file that refers to the service',
    {
      'q.yml': `Resources:\n  Q: ${queue('"${self:custom.t}"')}`,
      'a.yml': service('{Fn::GetAtt: [Q, Arn]}', 'custom: {t: 40}'),
    },
    ['line 40000'],
  ],
  [
    'a variable',
    { 'a.yml': service('${self:custom.q}', 'custom: {q: !GetAtt Q.Arn}'), 'q.yml': OTHER },
    ['line 40000'],
  ],
  ['an export', { 'a.yml': sam('!ImportValue jobs-arn'), 'q.yml': OTHER }, ['line 40000']],
  ['another export', { 'a.yml': sam('!ImportValue mails-arn'), 'q.yml': OTHER }, ['unknown']],
  [
    'a name',
    { 'a.yml': sam('!Sub arn:aws:sqs:${AWS::Region}:${AWS::AccountId}:jobs'), 'q.yml': OTHER },
    ['line 40000'],
  ],
  ['another name', { 'a.yml': sam('arn:aws:sqs:eu-west-1:1:old-jobs'), 'q.yml': OTHER }, ['unknown']],
  [
    'a parameter of its name',
    { 'a.yml': sam('!Ref Q', 'Parameters: {Q: {Type: String}}'), 'q.yml': OTHER },
    ['unknown'],
  ],
  ['its own file first', { 'q.yml': OTHER, 'a.yml': sam('!GetAtt Q.Arn', `  Q: ${queue(50)}`) }, ['line 50000']],
  ['two other files', { 'a.yml': service('!GetAtt Q.Arn'), 'q.yml': OTHER, 'r.yml': `Q: ${queue(50)}` }, ['unknown']],
  ['!If', sam('!If [Prod, !GetAtt A.Arn, !GetAtt B.Arn]', TWO_QUEUES), ['line 40000', 'line 50000']],
  [
    'nested Fn::If',
    sam(
      '{"Fn::If": [X, {"Fn::If": [Y, {"Fn::GetAtt": [A, Arn]}, {Ref: "AWS::NoValue"}]}, {Ref: "AWS::NoValue"}]}',
      TWO_QUEUES,
    ),
    ['line 40000'],
  ],
  ['!If with an outside queue', sam('!If [Own, !GetAtt A.Arn, !Ref Outside]', TWO_QUEUES), ['line 40000', 'unknown']],
  ['a timeout behind !If', sam('!GetAtt Q.Arn', `  Q: ${queue('!If [Prod, 40, 50]')}`), ['unknown']],
])('finds the queue’s timeout through %s', (_, files, expected) => {
  expect(checkFiles(files).subjects.map(({ fields }) => fields.visibilityTimeoutMs)).toEqual(expected);
});

test('names the file that holds the queue', () => {
  const { values } = checkFiles({ 'a.yml': service('!GetAtt Q.Arn'), 'q.yml': OTHER }).subjects[0]!;
  expect(values.find(({ id }) => id === 'visibilityTimeoutMs')!.origin).toMatchObject({ file: 'q.yml', line: 2 });
});

test('a dead-letter queue needs no redrive policy, also if its source is in another file and behind !If', () => {
  const source = `S: ${queue(40, ', RedrivePolicy: !If [X, {deadLetterTargetArn: !GetAtt Q.Arn}, !Ref "AWS::NoValue"]')}`;
  const { findings } = checkFiles({ 'a.yml': service('!GetAtt Q.Arn'), 'q.yml': OTHER, 's.yml': source }).subjects[0]!;
  expect(findings.map(({ id }) => id)).toEqual(['whole-batch']);
});

test.each([
  ['    events:\n      - sqs:\n', 5],
  ['    events:\n      - http: GET /\n      - sqs: # later\n\n      - http: GET /a\n', 6],
  ['    events:\n      - sqs: {}\n', 5],
  ['    events:\n      - sqs:\n        arn: a\n        batchSize: 1\n', 5],
  ['    events:\n      - sqs:\n          - arn: a\n', 5],
  ['    events:\n      sqs:\n        arn: a\n', 5],
  ['    events:\n    sqs:\n      arn: a\n', 5],
  ['    handler: a\n  events:\n    - sqs: a\n', 6],
])('refuses the event %j by its line', (events, line) => {
  expect(checkFiles(`provider: {name: aws}\nfunctions:\n  f:\n${events}`).subjects).toMatchObject([
    { findings: [], refusals: [{ lines: [line], sentence: expect.stringContaining(`Line ${line} has an`) }] },
  ]);
});

test.each([
  ['      - sqs: !GetAtt Q.Arn\n        batchSize: 1\n', 1],
  ['      - sqs:\n          arn: !GetAtt Q.Arn\n        batchSize: 1\n', 1],
  ['      - batchSize: 1\n        functionResponseType: ReportBatchItemFailures\n        sqs: !GetAtt Q.Arn\n', 2],
])('reports the keys beside sqs in %j, and checks the trigger without them', (event, count) => {
  const text = `provider: {name: aws}\nfunctions:\n  f:\n    events:\n${event}`;
  const [subject, ...others] = checkFiles({ 'a.yml': text, 'q.yml': OTHER }).subjects;
  const ids = [...Array(count).fill('ignored-key'), 'no-redrive-policy', 'whole-batch'];
  expect(subject!.findings.map(({ id }) => id)).toEqual(ids);
  expect([subject!.fields.fetchCount, subject!.refusals, others]).toEqual(['default 10', [], []]);
});

test.each([
  { visibility: 17, window: 0, advice: '18 s' },
  { visibility: 18, window: 0, advice: undefined },
  { visibility: 18, window: 5, advice: '23 s' },
])(
  'notes AWS’s advice of $advice for a timeout of 3 s, a visibility timeout of $visibility s and a window of $window s',
  ({ visibility, window, advice }) => {
    const text = sam(
      '!GetAtt Q.Arn',
      `            MaximumBatchingWindowInSeconds: ${window}\n  Q: ${queue(visibility)}`,
    );
    expect(checkFiles(text).subjects[0]!.notes).toEqual(
      advice ? [expect.stringMatching(`six times.*here ${advice},`)] : [],
    );
  },
);
