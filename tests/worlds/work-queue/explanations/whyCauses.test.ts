import { describe, expect, test } from 'vitest';
import { world } from '#worlds/work-queue/world.ts';
import { askWhyAtEnd, type RunOptions } from '../../../support/askWhyAtEnd.ts';

const ask = (run: RunOptions, subject: number | string) => askWhyAtEnd(world, run, subject);
const burst = (size: number) => ({ itemCount: size, arrivals: 'bursts', burstSize: size, arrivalRatePerSecond: size });
const FAST_LINKS = { linkMs: 10, storeLinkMs: 10 };
const PREFETCH = { workers: 1, fetchAgain: 'early', returnTo: 'front' };

describe('prefetching', () => {
  // https://github.com/Azure/azure-sdk-for-java/issues/25203
  const serviceBus = {
    untilMs: 900_000,
    parameters: {
      ...FAST_LINKS,
      ...PREFETCH,
      ...burst(8),
      fetchCount: 4,
      processingMs: 40_000,
      visibilityTimeoutMs: 60_000,
      heartbeatMs: 20_000,
      maxReceiveCount: 10,
    },
  };
  const smallest = {
    untilMs: 60_000,
    parameters: { ...PREFETCH, ...burst(3), fetchCount: 3, processingMs: 6_000, visibilityTimeoutMs: 10_000 },
  };

  test.each([
    ['despite lease renewal', serviceBus, 4],
    ['with three jobs', smallest, 3],
  ])('blames the wait in the prefetch buffer %s', (_, run, job) => {
    const { text } = ask(run, job);
    expect(text).toMatch(/in the prefetch buffer of worker 1/);
    expect(text).not.toMatch(/doubled|longer than|did not hear/);
  });
});

test('says that the network duplicated a message where it did', () => {
  const run = { untilMs: 20_000, parameters: { itemCount: 1, messageDuplicationProbability: 1 } };
  expect(ask(run, 1).text).toMatch(/the network duplicated the message/);
});

test('counts only the work in the time that a job needed', () => {
  const run = {
    untilMs: 12_000,
    parameters: {
      linkMs: 500,
      storeLinkMs: 0,
      diskSyncMs: 0,
      workers: 2,
      itemCount: 1,
      processingMs: 5_000,
      visibilityTimeoutMs: 3_000,
      maxReceiveCount: 2,
    },
  };
  expect(ask({ ...run, untilMs: 20_000 }, 1).text).toMatch(/Job 1 took 5 s, longer than its 3 s visibility timeout/);
});

test('blames a lost lease extension, not the length of the work', () => {
  const run = {
    untilMs: 30_000,
    parameters: {
      ...FAST_LINKS,
      workers: 1,
      itemCount: 1,
      arrivalRatePerSecond: 10,
      processingMs: 8_000,
      visibilityTimeoutMs: 3_000,
      heartbeatMs: 1_000,
    },
    script: [
      { atMs: 2_000, do: 'set', parameter: 'messageLossProbability', value: 1 },
      { atMs: 6_000, do: 'set', parameter: 'messageLossProbability', value: 0 },
    ],
  } as const;
  expect(ask(run, 1).text).toMatch(/was losing 100% of the messages.*tried to renew the visibility timeout of job 1/);
});

// https://github.com/vert-x3/vertx-kafka-client/issues/220
test('names the poison message that blocks a FIFO group', () => {
  const run = {
    untilMs: 60_000,
    parameters: {
      ...FAST_LINKS,
      workers: 3,
      fifoGroups: 3,
      itemCount: 30,
      arrivalRatePerSecond: 2,
      processingMs: 200,
      poisonItems: [4],
      visibilityTimeoutMs: 300_000,
    },
  };
  expect(ask(run, 4).text).toMatch(/Job 4 is a poison message: it has failed \d+ times/);
  expect(ask(run, 7).text).toMatch(/Job 4 is in the same FIFO group.*Job 4 is a poison message/);
});

// https://github.com/aws-powertools/powertools-lambda-java/issues/119
test('blames only the broken job of a batch', () => {
  const run = {
    untilMs: 200_000,
    parameters: {
      ...burst(10),
      linkMs: 300,
      storeLinkMs: 10,
      workers: 1,
      fetchCount: 10,
      processingMs: 200,
      poisonItems: [7],
      visibilityTimeoutMs: 30_000,
      maxReceiveCount: 3,
    },
  };
  expect(ask(run, 7).text).toMatch(/dead-letter queue\? Job 7 is a poison message.*reached the limit of 3 deliveries/);
  expect(ask(run, 8).text).toMatch(/^What became of job 8\? Worker 1 finished job 8/);
});

// https://github.com/kedacore/keda/issues/2901
test('says that a worker is draining after a scale-in', () => {
  const run = {
    untilMs: 120_000,
    parameters: {
      ...FAST_LINKS,
      workers: 4,
      itemCount: 4,
      arrivalRatePerSecond: 4,
      processingMs: 180_000,
      visibilityTimeoutMs: 60_000,
      heartbeatMs: 20_000,
    },
    script: [{ atMs: 90_000, do: 'set', parameter: 'workers', value: 2 }],
  } as const;
  expect(ask(run, 'worker-4').text).toMatch(/Worker 4 was told to stop at 90 s, and first finishes what it has/);
});

test('answers in a whole sentence when the only worker is down', () => {
  const run = {
    untilMs: 5_000,
    parameters: { workers: 1, itemCount: 1 },
    script: [{ atMs: 1, do: 'crash', target: 'worker-1' }],
  } as const;
  expect(ask(run, 1).text).toMatch(
    /^Why does job 1 wait\? .*got lost at .*\. Worker 1 crashed at 0\.001 s\. The queue hides it .*\.$/,
  );
});
