import { expect, test } from 'vitest';
import { getExampleScenario } from '#engine/failures/exampleScenario.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { procedures } from '#worlds/streams/explanations/failures/procedures.ts';
import { failureTexts } from '#worlds/streams/explanations/failures/texts/index.ts';
import { diagnose, loadCase } from '../../../support/fixes.ts';

const getStorageOutage = (maxPollIntervalMs: number) =>
  `s=hot-key&set=hotKey:false,arrivalRatePerSecond:1.5,maxPollIntervalMs:${maxPollIntervalMs}&do=crash:result-store@5000,restart:result-store@16000&until=40000`;

test.each([
  ['one-more-joins', 'eager-rebalance', 'group.protocol=consumer'],
  ['rolling-deploy', 'restart-rebalances', 'group.protocol=consumer'],
  ['reports/rebalance-waits', 'slow-rebalance', 'group.protocol=consumer'],
  [
    's=hot-key&set=hotKey:false,maxPollRecords:1,processingMs:50,arrivalRatePerSecond:7',
    'batch-too-small',
    'Commit less often',
  ],
  ['s=poison-record&set=onFailure:deadLetter,poisonFailures:1', 'transient-dead-lettered', 'Retry in place before'],
  ['s=skip-locked&set=idleTimeoutMs:1000', 'idle-timeout-too-short', 'outside the transaction'],
  [getStorageOutage(6_000), 'blocked-handler', 'a timeout, or pause the partitions'],
  ['short-rush', 'autoscaling-lag', 'earlier signal'],
])('%s: the fixes of %s come with the advice “%s”', (caseId, failureId, words) => {
  const { failure, fixes, advice } = diagnose(loadCase(caseId))[0]!;
  expect(failure?.id).toBe(failureId);
  expect(fixes).not.toEqual([]);
  expect(advice).toContain(words);
});

test('a handler that waits for its storage is advised a timeout, or a pause of the partitions', () => {
  const { failure, advice } = diagnose(loadCase(getStorageOutage(60_000)))[0]!;
  expect(failure?.id).toBe('blocked-handler');
  expect(advice).toMatch(/a timeout, or pause the partitions/);
});

test('advice quotes the code in a procedure’s steps without backticks', () => {
  const { failure, advice } = diagnose(getExampleScenario('streams', failureTexts.failures['log-lost'], catalogue))[0]!;
  expect(failure?.id).toBe('log-lost');
  expect(procedures['keep-replicas'].steps).toContain('`acks=all`');
  expect(advice).toContain(' acks=all,');
});
