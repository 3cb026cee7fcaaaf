import { expect, test } from 'vitest';
import { checkFiles } from './checkFiles.ts';

const repeat = (count: number, getText: (index: number) => string) =>
  Array.from({ length: count }, (_, index) => getText(index)).join('');

const SQS_EVENT = '    events:\n      - sqs: arn:aws:sqs:us-east-1:1:jobs\n';
const createService = (functions: string) => `service: shop\nprovider:\n  name: aws\nfunctions:\n${functions}`;
const createFunction = (index: number, events = '') => `  f${index}:\n    handler: a.b\n${events}`;

test.each([
  ['a flat list', `items:\n${repeat(160_000, () => '- a\n')}`, '300,000 tokens'],
  ['deep nesting', `a: ${'['.repeat(60)}${']'.repeat(60)}`, '50 levels'],
  ['500 triggers', createService(repeat(500, (index) => createFunction(index, SQS_EVENT))), 'first 200'],
  [
    'a trigger after 300 other functions',
    createService(repeat(300, createFunction) + createFunction(300, SQS_EVENT)),
    '250 functions',
  ],
  [
    'many profiles',
    repeat(
      60,
      (index) => `---\nspring.config.activate.on-profile: p${index}\nspring.kafka.consumer.max-poll-records: 5\n`,
    ),
    '50 profiles',
  ],
  [
    'many consumers in C#',
    repeat(60, (index) => `var c${index} = new ConsumerConfig { GroupId = "g${index}" };\n`),
    '50 consumer configurations',
  ],
])('the refusal of %s names its limit', (_, text, limit) => {
  expect(checkFiles(text).refusals.map(({ sentence }) => sentence)).toEqual([expect.stringContaining(limit)]);
});
