import { expect, test } from 'vitest';
import { getStacksWithCode } from '#engine/recipes/fixCode.ts';
import type { StackId } from '#engine/vendors/stacks.ts';
import { failurePages } from '#page/app/failurePages.prepared.ts';
import { checkSubject } from '#tools/config-check/checkSubject.ts';
import { FAILURES } from '#tools/config-check/failures.ts';
import { readSubjects } from '#tools/config-check/reader/readSubjects.ts';
import { STACK_CHECKS } from '#tools/config-check/stacks.ts';
import { type CheckInput, checkConfig, createInput } from './configs.ts';

const getIds = (input: CheckInput) => checkConfig(input).findings.map(({ id }) => id);
const getFixes = (input: CheckInput) => checkConfig(input).findings[0]!.fixes;

function checkText(text: string, stack: StackId, usualMs?: number) {
  const named = STACK_CHECKS.find(({ id }) => id === stack);
  const subject = readSubjects([{ name: '-', text }], STACK_CHECKS, named).subjects.find(
    (found) => found.stack === stack,
  )!;
  return checkSubject(subject, usualMs === undefined ? undefined : { usualMs, longestMs: usualMs });
}

test('a batch that just fits is tight, and is not said to hold up to the limit', () => {
  const { findings, margins, budgets } = checkConfig(createInput('kafka-java', {}, 600));
  expect(findings).toEqual([]);
  expect(budgets).toEqual([{ id: 'rebalance-loop', ms: 600, isTight: true }]);
  expect(margins).toEqual([expect.stringContaining('That is tight')]);
  expect(margins[0]).not.toMatch(/holds|up to/);
  expect(getIds(createInput('kafka-java', {}, 601))).toEqual(['rebalance-loop']);
  expect(checkConfig(createInput('kafka-java', {}, 300)).budgets[0]!.isTight).toBe(false);
});

test('a slow record counts together with the rest of its batch', () => {
  const [finding] = checkConfig(createInput('kafka-java', {}, 500, 120_000)).findings;
  expect(finding).toMatchObject({ id: 'slow-record', threshold: 'Breaks above 50.5 s for one record.' });
  expect(finding!.explanation).toContain('499 × 500 ms + 2 min');
});

test('a batch that is just too slow doesn’t read the same as its limit', () => {
  const [finding] = checkConfig(createInput('kafka-java', {}, 600, 900)).findings;
  expect(finding!.explanation).toContain('499 × 600 ms + 900 ms = 5 min 0.3 s, but the max poll interval is 5 min');
});

test('a preStop sleep counts against the grace period, also in the fix', () => {
  expect(getFixes(createInput('kubernetes', { gracePeriodMs: 60_000, preStopMs: 40_000 }, 45_000))).toMatchObject([
    { key: 'terminationGracePeriodSeconds', value: '130' },
  ]);
  expect(getIds(createInput('kubernetes', { preStopMs: 30_000 }, 10))).toContain('prestop-outlasts-grace');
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
    scenario: { watch: expect.stringContaining('range assignor'), parameters: { assignor: 'range' } },
  });
});

test('a fix has the user’s own key and unit, or follows the style of their other keys', () => {
  expect(checkText('batch_size = 10', 'sqs-lambda', 1_000).findings[0]!.fixes).toMatchObject([
    { key: 'batch_size', value: '1' },
    { key: 'timeout', value: '20' },
  ]);
  const dotnet = checkText('{"Kafka": {"SessionTimeoutMs": 45000}}', 'librdkafka', 100);
  expect(dotnet.findings[0]!.fixes[0]).toMatchObject({ key: 'EnableAutoOffsetStore', value: 'false' });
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
  { stack: 'sqs-lambda', settings: { fetchCount: 11 }, warning: 'without a batch window' },
  {
    stack: 'sqs-lambda',
    settings: { jobTimeoutMs: 1_801_000, visibilityTimeoutMs: 1_999_000 },
    warning: 'above 30 min',
  },
  { stack: 'client-go', settings: { renewDeadlineMs: 15_000 }, warning: 'not above the renew deadline' },
  { stack: 'client-go', settings: { renewDeadlineMs: 2_400 }, warning: '1.2 retry periods' },
] as const)('$stack warns of $settings, but not of its defaults', ({ stack, settings, warning }) => {
  const { warnings, findings } = checkConfig(createInput(stack, settings, 10));
  expect(warnings).toEqual([expect.stringContaining(warning)]);
  expect(findings[0]).toMatchObject({ id: 'vendor-rejects', explanation: warnings[0], scenario: undefined });
  expect(findings[0]!.fixes).not.toEqual([]);
  expect(checkConfig(createInput(stack, {}, 10)).warnings).toEqual([]);
});

test('an unknown value skips only the rules that read it', () => {
  const { findings, refusals, settings } = checkText(
    'max.poll.interval.ms=$A\nauto.offset.reset=$B',
    'librdkafka',
    100,
  );
  expect(findings).toMatchObject([
    { id: 'background-commit', assumptions: expect.stringContaining('max poll interval') },
  ]);
  expect(refusals).toMatchObject([{ reason: 'unresolved', lines: [1], settings: ['maxPollIntervalMs'] }]);
  expect(settings).not.toHaveProperty('offsetReset');
});

test('a finding or a pass names the assumed values that it rests on, and no others', () => {
  const text = 'kafka.max.poll.records=100';
  expect(checkText(text, 'kafka-java', 10).margins[0]).toMatch(/if your code doesn’t set max\.poll\.interval\.ms\.$/);
  expect(checkText(text, 'kafka-java', 9_000).findings[0]!.explanation).toContain('if your code doesn’t set');
  expect(checkText(`${text}\nkafka.max.poll.interval.ms=9000`, 'kafka-java', 10).margins[0]).not.toContain('your code');
});

test('without a job time, a time limit is only stated', () => {
  expect(checkText('group.id=a', 'kafka-java')).toMatchObject({
    findings: [],
    refusals: [],
    budgets: [{ ms: 600, isTight: false }],
    margins: [expect.stringContaining('600 ms a record')],
  });
});

test('Java’s eager sticky assignor gets a verdict and a replay', () => {
  const text = 'partition.assignment.strategy=org.apache.kafka.clients.consumer.StickyAssignor';
  expect(checkText(text, 'kafka-java', 1_000)).toMatchObject({
    refusals: [],
    findings: [{ scenario: { world: 'streams' } }],
  });
});

test('a fix stays within the vendor’s range', () => {
  const session = checkConfig(
    createInput('kafka-java', { assignor: 'cooperativeSticky', maxPollIntervalMs: 9e7 }, 2_000),
  );
  expect(session.findings[0]!.fixes).toMatchObject([{ key: 'max.poll.records' }]);
  expect(getFixes(createInput('sqs-lambda', {}, 1_000_000))).toEqual([]);
});

test('a fix for another problem passes the time limit too', () => {
  const { findings } = checkConfig(createInput('sqs-lambda', {}, 1_000));
  expect(findings.find(({ id }) => id === 'whole-batch')!.fixes).toMatchObject([
    { value: 'ReportBatchItemFailures', also: [{ key: 'Timeout', value: '20' }] },
  ]);
});

test.each(Object.values(FAILURES))('$id has a page', ({ pageId }) => {
  expect(failurePages.map(({ id }) => id)).toContain(pageId);
});

test.each([
  // Java's block lowers the batch size, and leaves the max poll interval at its default.
  { input: createInput('kafka-java', {}, 1_000), stacks: [['java'], ['azure', 'aws']] },
  { input: createInput('kubernetes', {}, 45_000), stacks: [['azure', 'aws', 'java']] },
  // The recipe of a lease has only the default timers.
  { input: createInput('client-go', { renewDeadlineMs: 14_000 }, 1), stacks: [[], []] },
])('each fix for $input.subject.stack has only the code that does it', ({ input, stacks }) => {
  expect(getFixes(input).map(({ code }) => (code ? getStacksWithCode(code) : []))).toEqual(stacks);
});

test('a Lambda’s timeout gets no code, because a partial batch response doesn’t fix it', () => {
  const { findings } = checkConfig(createInput('sqs-lambda', {}, 2_000));
  const { fixes } = findings.find(({ id }) => id === 'batch-timeout')!;
  expect(fixes).not.toEqual([]);
  expect(fixes.filter(({ code }) => code !== undefined)).toEqual([]);
});
