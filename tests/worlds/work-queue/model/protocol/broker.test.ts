import { describe, expect, it } from 'vitest';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { NO_DELAY, WorkQueueRun } from '../../../../support/workQueue.ts';

const one = { ...NO_DELAY, itemCount: 1, workers: 1, processingMs: 100 };

describe('visibility', () => {
  /** Amazon SQS developer guide, "visibility timeout": it starts when the message is returned; the message stays. */
  it('starts when the message is sent, not when it arrives, and the queue keeps the message', () => {
    const run = new WorkQueueRun({ ...one, workers: 0, visibilityTimeoutMs: 3_000, processingMs: 60_000 }, [
      { atMs: 5_000, do: 'set', parameter: 'workers', value: 1 },
    ]).runUntil(7_999);
    expect(run.times('itemDelivered')).toEqual([5_000]);
    expect(run.queue.inFlight).toBe(1);
    expect(run.queue.messages.size).toBe(1);
    run.runUntil(8_000);
    expect(run.times('visibilityExpired')).toEqual([8_000]);
  });

  /** AWS API reference, ChangeMessageVisibility: 60 s, at 15 s changed to 10 s, shows again at 25 s. */
  it('is replaced by an extension, not added to', () => {
    // Extended once, 15 s after delivery, to the timeout at that time: 10 s.
    const run = new WorkQueueRun({ ...one, visibilityTimeoutMs: 60_000, heartbeatMs: 15_000, processingMs: 500_000 }, [
      { atMs: 1_001, do: 'set', parameter: 'visibilityTimeoutMs', value: 10_000 },
      { atMs: 16_001, do: 'pause', target: 'worker-1' },
    ]).runUntil(60_000);
    expect(run.times('itemDelivered')).toEqual([1_000]);
    expect(run.times('visibilityChanged')).toEqual([16_000]);
    expect(run.times('visibilityExpired')).toEqual([26_000]);
  });

  /**
   * Derived from the rule: deliveries until the first delete = ⌊s/v⌋ + 1. A delete at the very end of the timeout is late
   * (AWS API reference, ChangeMessageVisibility: a delete after "a total of 25 seconds" may fail).
   */
  it.each([
    { processingMs: 25_000, visibilityTimeoutMs: 30_000, deliveries: 1 },
    { processingMs: 29_999, visibilityTimeoutMs: 30_000, deliveries: 1 },
    { processingMs: 30_000, visibilityTimeoutMs: 30_000, deliveries: 2 },
    { processingMs: 45_000, visibilityTimeoutMs: 30_000, deliveries: 2 },
    { processingMs: 60_000, visibilityTimeoutMs: 30_000, deliveries: 3 },
    { processingMs: 61_000, visibilityTimeoutMs: 30_000, deliveries: 3 },
    { processingMs: 100_000, visibilityTimeoutMs: 30_000, deliveries: 4 },
  ])(
    'work of $processingMs ms under a timeout of $visibilityTimeoutMs ms is delivered $deliveries times',
    ({ processingMs, visibilityTimeoutMs, deliveries }) => {
      const run = new WorkQueueRun({ ...one, workers: 6, processingMs, visibilityTimeoutMs, lateDeleteAccepted: true });
      run.runUntil(400_000);
      expect(run.times('itemDelivered')).toHaveLength(deliveries);
    },
  );

  it('of zero makes the item visible again immediately', () => {
    const run = new WorkQueueRun({ ...one, workers: 2, visibilityTimeoutMs: 0, processingMs: 1_000 }).runUntil(1_000);
    expect(run.facts('itemDelivered').map((fact) => fact.to)).toEqual(['worker-1', 'worker-2']);
  });
});

describe('receipts', () => {
  /** Service Bus: Complete after lock expiry fails. Pub/Sub: only the latest ack id works. */
  it('a stale receipt is refused: the work was done, and the item is redelivered', () => {
    const run = new WorkQueueRun({ ...one, workers: 2, processingMs: 1_500, visibilityTimeoutMs: 1_000 }).runUntil(
      2_600,
    );
    expect(run.facts('staleReceiptRefused')[0]).toMatchObject({ operation: 'delete', from: 'worker-1', atMs: 2_500 });
    expect(run.queue.messages.size).toBe(1);
  });

  it('a delete, extension or release at the exact end of the timeout is late', () => {
    const late = { ...one, workers: 2, visibilityTimeoutMs: 1_000 };
    const refusedAt = (parameters: Parameters) =>
      new WorkQueueRun({ ...late, ...parameters })
        .runUntil(2_000)
        .facts('staleReceiptRefused')
        .map(({ operation, atMs }) => [operation, atMs]);
    expect(refusedAt({ processingMs: 1_000 })).toEqual([['delete', 2_000]]);
    expect(refusedAt({ processingMs: 5_000, heartbeatMs: 1_000 })).toEqual([['changeVisibility', 2_000]]);
    expect(refusedAt({ processingMs: 1_000, poisonItems: [1], retryStrategy: 'requeue' })).toEqual([
      ['release', 2_000],
    ]);
  });

  it('a late delete succeeds if the queue is configured to accept it', () => {
    const run = new WorkQueueRun({
      ...one,
      workers: 2,
      processingMs: 1_500,
      visibilityTimeoutMs: 1_000,
      lateDeleteAccepted: true,
    });
    run.runUntil(2_500);
    expect(run.times('itemDeleted')).toEqual([2_500]);
    expect(run.queue.messages.size).toBe(0);
  });

  it('a worker that was paused past its timeout is refused', () => {
    const run = new WorkQueueRun({ ...one, workers: 2, visibilityTimeoutMs: 1_000 }, [
      { atMs: 1_050, do: 'pause', target: 'worker-1', forMs: 3_000 },
    ]).runUntil(6_000);
    expect(run.results.ledger.get(1)?.times).toBe(2);
    expect(run.facts('staleReceiptRefused', { from: 'worker-1' })).toHaveLength(1);
    expect(run.verdict('eachJobTakesEffectOnce').kind).toBe('broken');
  });
});

describe('dead letters', () => {
  /** AWS redrive policy: m receives, never m + 1; moved when the m-th visibility timeout ends. */
  it('a job that always fails is received at 0, v … (m−1)v and is a dead letter at m·v', () => {
    // Each worker crashes with the job, so only the timeout brings it back.
    const run = new WorkQueueRun({
      ...one,
      workers: 4,
      processingMs: 600_000,
      visibilityTimeoutMs: 2_000,
      maxReceiveCount: 3,
    }).runUntil(30_000);
    expect(run.times('itemDelivered')).toEqual([1_000, 3_000, 5_000]);
    expect(run.times('itemDeadLettered')).toEqual([7_000]);
    expect(run.deadLetters[0]).toMatchObject({ receives: 3, reason: 'the visibility timeout ran out' });
  });

  /** It counts receives, not failures: a crash and a slow worker count like an error (SQS, dead-letter queues). */
  it('count every receive, whatever its outcome', () => {
    const run = new WorkQueueRun(
      { ...one, workers: 1, poisonItems: [1], visibilityTimeoutMs: 2_000, maxReceiveCount: 2, processingMs: 1_000 },
      [
        { atMs: 1_500, do: 'crash', target: 'worker-1' },
        { atMs: 2_000, do: 'restart', target: 'worker-1' },
      ],
    ).runUntil(10_000);
    expect(run.facts('workFailed')).toHaveLength(1);
    expect(run.deadLetters[0]).toMatchObject({ receives: 2, reason: 'the file is broken' });
  });

  it('keep the reason, the receive count, and the first and last failure', () => {
    const run = new WorkQueueRun({ ...one, poisonItems: [1], maxReceiveCount: 3 }).runUntil(5_000);
    expect(run.deadLetters[0]).toMatchObject({
      receives: 3,
      reason: 'the file is broken',
      enqueuedMicros: 1_000_000,
      firstFailureMicros: 1_100_000,
      lastFailureMicros: 1_300_000,
    });
    expect(run.verdict('deadLetterKeepsReason').kind).toBe('kept');
  });

  /** SQS, dead-letter queue redrive: redriven messages are new: new message id, new enqueue time; oldest first. */
  it('redrive makes new messages with a new enqueue time and a fresh count', () => {
    const run = new WorkQueueRun({ ...one, poisonItems: [1], maxReceiveCount: 2, workers: 1 }, [
      { atMs: 4_000, do: 'set', parameter: 'workers', value: 0 },
      { atMs: 5_000, do: 'redrive' },
    ]).runUntil(6_000);
    expect(run.deadLetters).toHaveLength(0);
    const message = [...run.queue.messages.values()][0]!;
    expect(message).toMatchObject({ messageId: 2, enqueuedMicros: 5_000_000, receiveCount: 0, redriven: true });
  });

  it('can be redriven one by one, or at a rate, the oldest first', () => {
    const poison = {
      ...NO_DELAY,
      itemCount: 4,
      workers: 1,
      processingMs: 10,
      poisonItems: [1, 2, 3, 4],
      maxReceiveCount: 1,
    };
    const single = new WorkQueueRun(poison, [{ atMs: 9_000, do: 'redrive', item: 3 }]).runUntil(9_000);
    expect(single.facts('letterRedriven').map((fact) => fact.itemId)).toEqual([3]);
    const rate = new WorkQueueRun(poison, [{ atMs: 9_000, do: 'redrive', ratePerSecond: 2 }]).runUntil(11_000);
    const first = rate.facts('letterRedriven').slice(0, 4);
    expect(first.map((fact) => [fact.itemId, fact.atMs])).toEqual([
      [1, 9_000],
      [2, 9_500],
      [3, 10_000],
      [4, 10_500],
    ]);
  });

  /**
   * SQS, dead-letter queue retention: a standard queue keeps the message's enqueue time, so one day in the queue and
   * four days of retention leave three in the dead-letter queue. A FIFO queue resets it.
   */
  describe('expire', () => {
    // Submitted at 1 s, in the dead-letter queue at 3 s.
    const dead = { ...one, poisonItems: [1], processingMs: 1_000, maxReceiveCount: 2 };
    const goneAt = (parameters: Parameters, script: readonly ScenarioEntry[] = []) =>
      new WorkQueueRun({ ...dead, ...parameters }, script).runUntil(30_000).times('letterExpired');

    it('at an age measured from submission, or from dead-lettering in a FIFO queue', () => {
      expect(goneAt({ deadLetterRetentionMs: 4_000 })).toEqual([5_000]);
      expect(goneAt({ deadLetterRetentionMs: 4_000, fifoGroups: 1 })).toEqual([7_000]);
      expect(goneAt({ deadLetterRetentionMs: 1_000 })).toEqual([3_000]);
    });

    it('with the queue’s retention, unless they have their own', () => {
      expect(goneAt({ retentionMs: 6_000 })).toEqual([7_000]);
      expect(goneAt({ retentionMs: 6_000, deadLetterRetentionMs: 9_000 })).toEqual([10_000]);
      expect(goneAt({})).toEqual([]);
    });

    it('even if the dead-letter queue was down meanwhile', () => {
      const script = [
        { atMs: 3_500, do: 'crash', target: 'dead-letter-queue' },
        { atMs: 8_000, do: 'restart', target: 'dead-letter-queue' },
      ];
      expect(goneAt({ retentionMs: 4_000 }, script)).toEqual([8_000]);
      expect(goneAt({ retentionMs: 9_000 }, script)).toEqual([10_000]);
    });

    it('but not during a redrive, which makes them new messages', () => {
      const script = [
        { atMs: 4_900, do: 'drop', kind: 'redrive', from: 'dead-letter-queue', to: 'broker' },
        { atMs: 4_950, do: 'set', parameter: 'poisonMended', value: true },
        { atMs: 4_950, do: 'redrive' },
      ];
      const run = new WorkQueueRun({ ...dead, retentionMs: 4_000 }, script).runUntil(30_000);
      expect(run.times('letterExpired')).toEqual([]);
      expect(run.results.effects).toBe(1);
    });

    it('and then count as lost', () => {
      const run = new WorkQueueRun({ ...dead, retentionMs: 4_000 }).runUntil(30_000);
      expect(run.verdict('noJobLost')).toMatchObject({ kind: 'broken', atMicros: 5_000_000 });
      expect(run.verdict('conservation').kind).toBe('kept');
    });
  });

  it('are stored once, however often they are sent', () => {
    // The dead-letter queue's acknowledgement is lost, so the queue sends the dead letter again.
    const run = new WorkQueueRun({ ...one, poisonItems: [1], maxReceiveCount: 1 }, [
      { atMs: 500, do: 'drop', kind: 'letterKept', from: 'dead-letter-queue', to: 'broker' },
    ]).runUntil(9_000);
    expect(run.facts('messageDropped')).toHaveLength(1);
    expect(run.deadLetters).toHaveLength(1);
    expect(run.queue.outgoing.size).toBe(0);
  });

  it('are redriven even if the dead-letter queue crashes before the acknowledgement', () => {
    const run = new WorkQueueRun({ ...one, linkMs: 10, poisonItems: [1], maxReceiveCount: 1 }, [
      { atMs: 4_000, do: 'set', parameter: 'poisonMended', value: true },
      { atMs: 4_900, do: 'drop', kind: 'redrive', from: 'dead-letter-queue', to: 'broker' },
      { atMs: 5_000, do: 'redrive' },
      { atMs: 5_005, do: 'crash', target: 'dead-letter-queue' },
      { atMs: 6_000, do: 'restart', target: 'dead-letter-queue' },
    ]).runUntil(12_000);
    expect(run.deadLetters).toEqual([]);
    expect(run.results.effects).toBe(1);
  });

  it('a redriven item continues with new attempts instead of replaying the old ones', () => {
    const run = new WorkQueueRun({ ...one, failureProbability: 0.5, maxReceiveCount: 2, itemCount: 40 }, [], 4);
    run.runUntil(45_000);
    const deadLetters = run.deadLetters.map((deadLetter) => deadLetter.item.id);
    expect(deadLetters.length).toBeGreaterThan(4);
    run.simulation.schedule({ atMicros: 45_000_001, command: { do: 'redrive' } });
    run.runUntil(60_000);
    const done = deadLetters.filter((itemId) => run.results.ledger.has(itemId));
    expect(done.length).toBeGreaterThan(0);
    expect(
      run
        .facts('workStarted', { itemId: done[0] })
        .map((fact) => fact.attempt)
        .slice(0, 3),
    ).toEqual([1, 2, 3]);
  });

  it('a redriven item gets its full number of attempts again', () => {
    const poison = { ...one, poisonItems: [1], retryStrategy: 'immediate', maxAttempts: 3, maxReceiveCount: 9 };
    const run = new WorkQueueRun(poison, [{ atMs: 5_000, do: 'redrive' }]).runUntil(9_000);
    expect(run.facts('workFailed').map((fact) => fact.attempt)).toEqual([1, 2, 3, 4, 5, 6]);
    expect(run.deadLetters[0]!.item.attempts).toBe(6);
  });

  it('a rate-limited redrive continues after the dead-letter queue restarts', () => {
    const poison = {
      ...NO_DELAY,
      itemCount: 4,
      workers: 1,
      processingMs: 10,
      poisonItems: [1, 2, 3, 4],
      maxReceiveCount: 1,
    };
    const run = new WorkQueueRun(poison, [
      { atMs: 8_500, do: 'set', parameter: 'workers', value: 0 },
      { atMs: 9_000, do: 'redrive', ratePerSecond: 2 },
      { atMs: 9_200, do: 'crash', target: 'dead-letter-queue' },
      { atMs: 10_100, do: 'restart', target: 'dead-letter-queue' },
    ]).runUntil(14_000);
    expect(run.times('letterRedriven')).toEqual([9_000, 10_100, 10_600, 11_100]);
  });

  it('a redrive says so if there are no dead letters', () => {
    const run = new WorkQueueRun({ ...one }, [{ atMs: 3_000, do: 'redrive' }]).runUntil(4_000);
    expect(run.facts('commandMissed')).toHaveLength(1);
  });

  it('are not lost while the dead-letter queue is down: the queue keeps them until they are acknowledged', () => {
    const run = new WorkQueueRun({ ...one, poisonItems: [1], maxReceiveCount: 1 }, [
      { atMs: 500, do: 'crash', target: 'dead-letter-queue' },
      { atMs: 6_000, do: 'restart', target: 'dead-letter-queue' },
    ]).runUntil(9_000);
    expect(run.deadLetters).toHaveLength(1);
    expect(run.queue.outgoing.size).toBe(0);
    expect(run.verdict('noJobLost').kind).toBe('kept');
  });
});

describe('delays, order and bounds', () => {
  it('a delayed item is enqueued when its delay ends', () => {
    const run = new WorkQueueRun({
      ...one,
      poisonItems: [1],
      retryStrategy: 'exponential',
      backoffBaseMs: 1_000,
    }).runUntil(2_000);
    expect(run.queue.delayed).toBe(1);
    expect(run.queue.readyQueue.size).toBe(0);
    expect([...run.queue.messages.values()][0]).toMatchObject({ state: 'delayed', visibleMicros: 3_100_000 });
  });

  it.each([
    ['front', 1],
    ['back', 2],
  ])('a returned item goes to the %s', (returnTo, next) => {
    const run = new WorkQueueRun({
      ...NO_DELAY,
      workers: 1,
      arrivalRatePerSecond: 10,
      itemCount: 3,
      processingMs: 1_000,
      poisonItems: [1],
      returnTo,
    });
    run.runUntil(1_200);
    expect(run.facts('itemDelivered').map((fact) => fact.itemId)).toEqual([1, next]);
  });

  it('a full queue refuses, and the bound includes in-flight items', () => {
    const run = new WorkQueueRun({
      ...NO_DELAY,
      workers: 1,
      arrivalRatePerSecond: 10,
      itemCount: 5,
      processingMs: 60_000,
      queueCapacity: 3,
      submitAttempts: 1,
    });
    run.runUntil(2_000);
    expect(run.queue.messages.size).toBe(3);
    expect(run.facts('submissionFailed').map((fact) => fact.itemId)).toEqual([4, 5]);
    expect(run.process('broker').state).toBe('serving.full');
    expect(run.verdict('queueBounded').kind).toBe('kept');
  });

  it('a producer retries while the queue is full, and succeeds when there is room', () => {
    const run = new WorkQueueRun({
      ...NO_DELAY,
      workers: 1,
      arrivalRatePerSecond: 10,
      itemCount: 2,
      processingMs: 1_000,
      queueCapacity: 1,
      submitTimeoutMs: 2_000,
    });
    run.runUntil(5_000);
    expect(run.results.effects).toBe(2);
  });

  it('a lowered bound applies to the very next job', () => {
    const run = new WorkQueueRun({ ...one, workers: 0, itemCount: 5, submitAttempts: 1 }, [
      { atMs: 3_500, do: 'set', parameter: 'queueCapacity', value: 2 },
    ]).runUntil(9_000);
    expect(run.facts('submissionFailed').map((fact) => fact.itemId)).toEqual([4, 5]);
    expect(run.verdict('queueBounded').kind).toBe('kept');
  });

  it('a request that a newer one has overtaken is not answered', () => {
    const run = new WorkQueueRun({ ...one, workers: 1, linkMs: 100, longPollMs: 500, itemCount: 1 });
    run.runUntil(50);
    const asked = run.entries.find(({ data }) => (data.message as { kind: string })?.kind === 'receive')!;
    // The first request arrives after the second, which was sent when the first seemed lost.
    run.simulation.schedule({ atMicros: 50_001, command: { do: 'delay', message: asked.id, byMs: 5_700 } });
    run.simulation.schedule({ atMicros: 50_002, command: { do: 'set', parameter: 'longPollMs', value: 20_000 } });
    run.simulation.schedule({ atMicros: 50_003, command: { do: 'pause', target: 'producer-1', forMs: 7_000 } });
    run.runUntil(9_000);
    expect(run.facts('deliveryIgnored')).toEqual([]);
    expect(run.results.effects).toBe(1);
  });

  it('discards items older than the retention period, and their jobs are lost', () => {
    const run = new WorkQueueRun({ ...one, workers: 0, retentionMs: 4_000 }).runUntil(5_000);
    expect(run.times('itemExpired')).toEqual([5_000]);
    expect(run.verdict('conservation').kind).toBe('kept');
    expect(run.verdict('noJobLost')).toMatchObject({ kind: 'broken', atMicros: 5_000_000 });
    expect(run.verdict('noJobLost')).toHaveProperty('because', expect.stringContaining('retention'));
  });
});

describe('the disk', () => {
  it('restores ready, hidden and delayed items after a crash, each with its remaining time', () => {
    const run = new WorkQueueRun(
      {
        ...NO_DELAY,
        workers: 1,
        arrivalRatePerSecond: 10,
        itemCount: 3,
        processingMs: 600_000,
        visibilityTimeoutMs: 10_000,
      },
      [
        { atMs: 2_000, do: 'crash', target: 'broker' },
        { atMs: 5_000, do: 'restart', target: 'broker' },
      ],
    ).runUntil(20_000);
    expect(run.times('visibilityExpired')[0]).toBe(10_100);
    expect(run.queue.messages.size).toBe(3);
    expect(run.verdict('noJobLost').kind).toBe('kept');
  });

  it('is written before anything is acknowledged: a crash in between leaves the producer unanswered', () => {
    const run = new WorkQueueRun({ ...one, workers: 0, diskSyncMs: 100, submitTimeoutMs: 1_000 }, [
      { atMs: 1_050, do: 'crash', target: 'broker' },
      { atMs: 1_500, do: 'restart', target: 'broker' },
    ]);
    run.runUntil(1_900);
    expect(run.facts('itemEnqueued')).toHaveLength(0);
    expect(run.queue.messages.size).toBe(0);
    run.runUntil(3_000);
    expect(run.times('itemEnqueued')).toEqual([2_100]);
    expect(run.verdict('noJobLost').kind).toBe('kept');
  });

  it('loses the items stored only there when it is wiped', () => {
    const run = new WorkQueueRun({ ...one, workers: 0 }, [
      { atMs: 2_000, do: 'crash', target: 'broker' },
      { atMs: 2_100, do: 'wipeDisk', target: 'broker' },
    ]).runUntil(3_000);
    expect(run.verdict('noJobLost')).toMatchObject({ kind: 'broken', atMicros: 2_100_000 });
  });
});
