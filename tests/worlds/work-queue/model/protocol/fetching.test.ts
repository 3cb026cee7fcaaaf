import { describe, expect, it } from 'vitest';
import { NO_DELAY, WorkQueueRun } from '../../../../support/workQueue.ts';

/** Eight jobs are queued when the first worker starts, at 2 s. Each takes a second. */
const batch = {
  ...NO_DELAY,
  arrivals: 'bursts',
  burstSize: 8,
  itemCount: 8,
  arrivalRatePerSecond: 8,
  workers: 0,
  processingMs: 1_000,
  fetchCount: 4,
  visibilityTimeoutMs: 60_000,
};
const comes = { atMs: 2_000, do: 'set', parameter: 'workers', value: 1 };
const deliveredAt = (run: WorkQueueRun) => run.facts('itemDelivered').map(({ itemId, atMs }) => [itemId, atMs]);

describe('a worker that fetches in batches', () => {
  it('asks for the next batch when all are done', () => {
    const run = new WorkQueueRun(batch, [comes]).runUntil(12_000);
    expect(run.times('itemDelivered')).toEqual([2_000, 2_000, 2_000, 2_000, 6_000, 6_000, 6_000, 6_000]);
    expect(run.times('workStarted')).toEqual([2_000, 3_000, 4_000, 5_000, 6_000, 7_000, 8_000, 9_000]);
    expect(run.results.effects).toBe(8);
  });

  it('keeps its buffer full if it prefetches', () => {
    const run = new WorkQueueRun({ ...batch, fetchAgain: 'early' }, [comes]).runUntil(12_000);
    expect(run.times('itemDelivered')).toEqual([2_000, 2_000, 2_000, 2_000, 3_000, 4_000, 5_000, 6_000]);
    expect(run.results.effects).toBe(8);
  });

  /** SQS, ReceiveMessage: the visibility timeout of a message begins when it is returned, also of the last one of ten. */
  it('has visibility timeouts running for all jobs, but extends only the current one', () => {
    const timeouts = { visibilityTimeoutMs: 2_500, heartbeatMs: 400 };
    const run = new WorkQueueRun({ ...batch, ...timeouts }, [comes]).runUntil(4_600);
    expect(run.facts('visibilityExpired').map(({ itemId, atMs }) => [itemId, atMs])).toEqual([[4, 4_500]]);
  });

  it('after a crash, all its jobs return when their timeouts end', () => {
    const run = new WorkQueueRun({ ...batch, visibilityTimeoutMs: 5_000 }, [
      comes,
      { atMs: 3_500, do: 'crash', target: 'worker-1' },
    ]).runUntil(7_000);
    expect(run.times('visibilityExpired')).toEqual([7_000, 7_000, 7_000]);
    expect(run.verdict('noJobLost').kind).toBe('kept');
  });

  it('takes the available jobs without waiting for a full batch', () => {
    const run = new WorkQueueRun({ ...batch, itemCount: 3 }, [comes]).runUntil(6_000);
    expect(deliveredAt(run)).toEqual([1, 2, 3].map((id) => [id, 2_000]));
  });

  it('finishes its batch before it leaves', () => {
    const run = new WorkQueueRun({ ...batch, fetchAgain: 'early' }, [
      comes,
      { atMs: 2_500, do: 'set', parameter: 'workers', value: 0 },
    ]).runUntil(12_000);
    expect(run.results.effects).toBe(4);
    expect(run.times('left')).toEqual([6_000]);
  });

  it('also if it deletes each job before processing', () => {
    const run = new WorkQueueRun({ ...batch, retryStrategy: 'none' }, [comes]).runUntil(12_000);
    expect(run.results.effects).toBe(8);
  });
});
