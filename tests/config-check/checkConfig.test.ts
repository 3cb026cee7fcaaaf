import { expect, test } from 'vitest';
import { checkConfig } from '../../src/config-check/checkConfig.ts';
import type { CheckInput } from '../../src/config-check/types.ts';
import { createInput } from './configs.ts';

const getIds = (input: CheckInput) => checkConfig(input).findings.map(({ id }) => id);
const getFixes = (input: CheckInput) => checkConfig(input).findings[0]!.fixes;

const withKey = (input: CheckInput, setting: string, key: string): CheckInput => ({
  ...input,
  fields: input.fields.map((field) =>
    field.row.setting === setting ? { ...field, origin: { kind: 'line', line: 1, key } } : field,
  ),
});

test('a batch that just fits gets its margin', () => {
  const { findings, margins } = checkConfig(createInput('kafka-java', {}, 600));
  expect(findings).toEqual([]);
  expect(margins).toEqual([expect.stringContaining('It holds up to 600 ms a record.')]);
  expect(getIds(createInput('kafka-java', {}, 601))).toEqual(['rebalance-loop']);
});

test.each([
  { renewDeadlineMs: 13_000, retryPeriodMs: 2_000, ids: [] },
  { renewDeadlineMs: 13_001, retryPeriodMs: 2_000, ids: ['two-leaders'] },
  { renewDeadlineMs: 10_000, retryPeriodMs: 5_000, ids: [] },
  { renewDeadlineMs: 10_000, retryPeriodMs: 5_001, ids: ['two-leaders'] },
])(
  'client-go’s lease of 15 s must cover the renew deadline $renewDeadlineMs plus the retry period $retryPeriodMs',
  ({ ids, ...settings }) => {
    expect(getIds(createInput('client-go', { leaseDurationMs: 15_000, ...settings }, 10))).toEqual(ids);
  },
);

test('only Java’s cooperative assignor needs a batch to fit into the session', () => {
  const settings = { assignor: 'cooperativeSticky', commit: 'after' };
  expect(getIds(createInput('kafka-java', settings, 100))).toEqual(['cooperative-session']);
  expect(getIds(createInput('kafka-java', {}, 100))).toEqual([]);
  expect(getIds(createInput('librdkafka', settings, 60_000))).toEqual([]);
});

test('librdkafka’s replays use the range assignor, and say so', () => {
  const { settings, findings } = checkConfig(createInput('librdkafka', { assignor: 'cooperativeSticky' }, 100));
  expect(settings.assignor).toBe('cooperativeSticky');
  expect(findings[0]).toMatchObject({
    explanation: expect.stringContaining('range assignor'),
    scenario: { watch: expect.stringContaining('range assignor'), parameters: { assignor: 'range' } },
  });
});

test('a fix has the user’s own key and unit, or follows the style of their other keys', () => {
  const lambda = withKey(createInput('sqs-lambda', {}, 1_000), 'fetchCount', 'batch_size');
  expect(getFixes(lambda)).toMatchObject([
    { key: 'batch_size', value: '1' },
    { key: 'timeout', value: '20' },
  ]);
  const dotnet = withKey(createInput('librdkafka', {}, 100), 'sessionTimeoutMs', 'Kafka.SessionTimeoutMs');
  expect(getFixes(dotnet)[0]).toMatchObject({ key: 'EnableAutoOffsetStore', value: 'false' });
});

test('a fix takes along a second key that the vendor requires', () => {
  expect(getFixes(createInput('sqs-lambda', {}, 5_000))).toMatchObject([
    { key: 'Timeout', value: '100', also: [{ key: 'VisibilityTimeout', value: '600' }] },
  ]);
});

test.each([
  {
    input: createInput('kafka-java', { maxPollRecords: 20_000 }, 100),
    reason: '“Batch size” would be beyond its range',
  },
  { input: createInput('kafka-java', { maxPollIntervalMs: 86_400_000 }, 600_000), reason: 'it would be longer than' },
])('a finding has no replay, and says that $reason', ({ input, reason }) => {
  const [finding] = checkConfig(input).findings;
  expect(finding).toMatchObject({ scenario: undefined, explanation: expect.stringContaining(reason) });
  expect(finding!.fixes).not.toEqual([]);
});

test.each([
  { stack: 'librdkafka', settings: { maxPollIntervalMs: 30_000 }, warning: 'below the session timeout' },
  { stack: 'kafka-java', settings: { heartbeatMs: 45_000 }, warning: 'heartbeat interval' },
  { stack: 'sqs-lambda', settings: { jobTimeoutMs: 31_000 }, warning: 'above the queue’s visibility timeout' },
  { stack: 'client-go', settings: { renewDeadlineMs: 15_000 }, warning: 'not above the renew deadline' },
  { stack: 'client-go', settings: { renewDeadlineMs: 2_400 }, warning: '1.2 retry periods' },
] as const)('$stack warns of $settings, but not of its defaults', ({ stack, settings, warning }) => {
  expect(checkConfig(createInput(stack, settings, 10)).warnings).toEqual([expect.stringContaining(warning)]);
  expect(checkConfig(createInput(stack, {}, 10)).warnings).toEqual([]);
});

test('nothing is judged while a value is missing', () => {
  const input = createInput('kafka-java', {}, 1_000);
  expect(checkConfig({ ...input, fields: input.fields.slice(1) })).toMatchObject({ findings: [], margins: [] });
});
