import { expect, test } from 'vitest';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getRoundTripMs } from '#worlds/streams/model/parameters.ts';
import { stretch } from '../../../support/failureLaws.ts';
import { diagnose, loadCase } from '../../../support/fixes.ts';
import { testFailures } from '../../../support/testFailures.ts';

testFailures('streams', {
  movedFaultExceptions: {
    'reports/rebalance-waits':
      'The longest wait is the slow record’s own. The fix is measured by the revoked partitions.',
  },
  extremes: {
    autoCommitMs: ['Frequent commits only load the coordinator, which has no limit here.', 'uncommitted-lag'],
    consumers: ['consumer-lag', 'Consumers without a partition only cost money.'],
    maxPollRecords: ['batch-too-small', 'max-poll-exceeded'],
    maxPollIntervalMs: ['max-poll-exceeded', 'slow-rebalance'],
    sessionTimeoutMs: ['session-too-short', 'crash-detection'],
    heartbeatMs: ['Frequent heartbeats only load the coordinator, which has no limit here.', 'rare-heartbeats'],
    partitions: ['too-few-partitions', 'What many partitions cost the broker is not modelled.'],
    retentionMs: ['offset-out-of-range', 'Disk space is not modelled.'],
  },
  stretchExceptions: 'A stretched link outlasts the fixed request timeout. The test below stretches the rest.',
});

const FACTOR = 60;

/** The link keeps its delay, and the processing time takes over what saving a result would have grown by. */
function stretchWork(scenario: Scenario): Scenario {
  const stretched = stretch(scenario, FACTOR);
  const linkMs = Number(scenario.parameters.linkMs);
  const processingMs = Number(stretched.parameters.processingMs) + (FACTOR - 1) * getRoundTripMs(linkMs);
  return { ...stretched, parameters: { ...stretched.parameters, linkMs, processingMs } };
}

const getAnswer = (scenario: Scenario) => {
  const { failure, fixes } = diagnose(scenario)[0]!;
  return [failure?.id, fixes[0]?.id];
};

// The other library scenarios depend on the fixed retry delay (`retry-topic`), on the moment within a record at which
// the fault hits (`commit-after`, `zombie`), or get a shorter session once theirs lasts minutes (`idempotent-consumer`,
// `one-transaction`).
test.each([
  'replay',
  'crash-before-commit',
  'commit-first',
  'dotnet-auto-commit',
  'six-consumers',
  'hot-key',
  'finer-key',
  'poison-record',
  'one-more-joins',
  'cooperative-rebalance',
  'rebalance-loop',
  'smaller-batches',
  'storage-checks-offsets',
  'rolling-deploy',
  'overtaken',
])('%s has the same answer with its timers and its work 60 times as long', (id) => {
  expect(getAnswer(stretchWork(loadCase(id)))).toEqual(getAnswer(loadCase(id)));
});

test('a record that is just too slow doesn’t read the same as its limit', () => {
  const report = loadCase('reports/long-handler');
  const [failure] = diagnose({ ...report, parameters: { ...report.parameters, maxPollIntervalMs: 60_000 } });
  expect(failure!.cause).toContain('One record takes 1 min 0.2 s, but the max poll interval is 1 min.');
});
