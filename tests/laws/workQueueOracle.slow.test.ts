import { describe, expect, it } from 'vitest';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { WorldView } from '#engine/simulation/kernel/types.ts';
import type { ProducerData } from '#worlds/common/model/producer.ts';
import type { ResultStoreData } from '#worlds/common/model/resultStore.ts';
import type { BrokerDisk, DeadLetterQueue, ImageWorker, WorkTracker } from '#worlds/work-queue/model/protocol/index.ts';
import { WorkQueueRun } from '../support/workQueue.ts';
import { type ChaosScenario, createChaosScenario, FAULTS_END_MS } from '../support/workQueueChaos.ts';

/** Long enough after the last fault for all work to finish. */
const END_MS = FAULTS_END_MS + 30_000;

type Loss = { readonly itemId: number; readonly atMs: number };

/**
 * A brute-force oracle for lost jobs: after every event, it searches every process, disk and message for each
 * acknowledged job. It shares no code with the tracker.
 */
class LossOracle {
  readonly losses: Loss[] = [];
  readonly acknowledged = new Set<number>();
  readonly wanted = new Set<number>();
  private readonly done = new Set<number>();
  private heard = 0;

  look({ entries, simulation }: WorkQueueRun): void {
    for (; this.heard < entries.length; this.heard++) {
      const { kind, data } = entries[this.heard]!;
      const itemId = data.itemId as number;
      if (kind === 'itemEnqueued') {
        if (!this.done.has(itemId)) this.wanted.add(itemId);
        this.acknowledged.add(itemId);
      }
      if (kind === 'effectApplied') this.done.add(itemId);
    }
    const { view } = simulation;
    const found = findExistingJobs(view);
    const ledger = (view.process('result-store')!.disk as ResultStoreData | undefined)?.ledger;
    for (const itemId of this.wanted) {
      if (ledger?.has(itemId)) this.done.add(itemId);
      if (this.done.has(itemId)) this.wanted.delete(itemId);
      else if (!found.has(itemId)) {
        this.wanted.delete(itemId);
        this.losses.push({ itemId, atMs: view.nowMicros / 1_000 });
      }
    }
  }
}

/** The ids of all jobs held by a process or a disk, or carried by a message. */
function findExistingJobs(view: WorldView): ReadonlySet<number> {
  const found = new Set<number>();
  for (const address of view.addresses()) {
    const { kind, status, state, data, disk } = view.process(address)!;
    if (kind === 'broker') {
      for (const queue of [data, disk] as (BrokerDisk | undefined)[]) {
        for (const message of queue?.messages.values() ?? []) found.add(message.item.id);
        for (const deadLetter of queue?.outgoing.values() ?? []) found.add(deadLetter.item.id);
      }
    }
    if (kind === 'dead-letter-queue') {
      for (const deadLetterQueue of [data, disk] as (DeadLetterQueue | undefined)[])
        for (const deadLetter of deadLetterQueue?.letters ?? []) found.add(deadLetter.item.id);
    }
    if (status === 'crashed') continue;
    if (kind === 'worker') for (const { item } of (data as ImageWorker).fetched) found.add(item.id);
    if (kind === 'worker' && state.startsWith('working')) found.add((data as ImageWorker).holding!.item.id);
    if (kind === 'producer') for (const pending of (data as ProducerData).pending) found.add(pending.item.id);
    if (kind === 'result-store') for (const [itemId] of (data as ResultStoreData).ledger.entries()) found.add(itemId);
  }
  for (const { message } of view.inFlight()) {
    const {
      item,
      letter: deadLetter,
      others = [],
    } = message as {
      item?: { id: number };
      letter?: { item: { id: number } };
      others?: { item: { id: number } }[];
    };
    for (const other of others) found.add(other.item.id);
    if (item !== undefined) found.add(item.id);
    if (deadLetter !== undefined) found.add(deadLetter.item.id);
    if (message.kind === 'store') found.add(message.itemId as number);
  }
  return found;
}

function runWithOracle({ parameters, script, seed }: ChaosScenario): {
  readonly run: WorkQueueRun;
  readonly searcher: LossOracle;
} {
  const run = new WorkQueueRun(parameters, script, seed);
  const oracle = new LossOracle();
  const endMicros = msToMicros(END_MS);
  for (let next = run.simulation.nextAtMicros(); next !== undefined && next <= endMicros;) {
    run.simulation.step();
    oracle.look(run);
    next = run.simulation.nextAtMicros();
  }
  return { run: run.runUntil(END_MS), searcher: oracle };
}

const sortLosses = (losses: readonly Loss[]) => losses.slice().sort((a, b) => a.atMs - b.atMs || a.itemId - b.itemId);

describe('under random faults', () => {
  const seeds = Array.from({ length: 44 }, (_, k) => k + 1);
  const kindCounts = new Map<string, number>();

  it.each(seeds)('run %i: the tracker reports the same losses as the oracle, at the same times', (seed) => {
    const { run, searcher: oracle } = runWithOracle(createChaosScenario(seed, { wipeDisks: seed % 4 === 0 }));
    const tracker = run.simulation.foldState<WorkTracker>('noJobLost');
    const reported = tracker.losses.toArray().map(({ itemId, atMicros }) => ({ itemId, atMs: atMicros / 1_000 }));
    expect(sortLosses(reported)).toEqual(sortLosses(oracle.losses));
    expect(run.verdict('noJobLost').kind).toBe(oracle.losses.length > 0 ? 'broken' : 'kept');
    for (const invariantId of ['conservation', 'queueBounded'])
      expect(run.verdict(invariantId)).toEqual({ kind: 'kept' });
    // With a skewed clock, the broker can record a first failure that is later than the last.
    if (run.facts('skewed').every(({ address }) => address !== 'broker'))
      expect(run.verdict('deadLetterKeepsReason').kind).toBe('kept');
    // Each job is counted once, and the tracker drops jobs that no longer exist anywhere.
    expect(run.metric('arrivals')).toBe(oracle.acknowledged.size);
    expect(Object.values(tracker.counts).reduce((a, b) => a + b, 0)).toBe(oracle.acknowledged.size);
    const found = findExistingJobs(run.simulation.view);
    for (const [itemId, { status }] of tracker.open.entries())
      expect(found.has(itemId), `job ${itemId}, ${status}`).toBe(true);
    for (const { kind, data } of run.entries) {
      const key = kind === 'itemDeleted' ? `${kind}:${String(data.why)}` : kind;
      kindCounts.set(key, (kindCounts.get(key) ?? 0) + 1);
    }
    for (const { because } of tracker.losses) kindCounts.set(because.replace(/\d+/g, 'n'), 1);
  });

  it('the runs above covered every kind of fault', () => {
    const kinds = [
      'crashed',
      'diskWiped',
      'left',
      'messageDropped',
      'messageDuplicated',
      'partitioned',
      'itemRefused',
      'itemExpired',
      'visibilityExpired',
      'staleReceiptRefused',
      'itemDeadLettered',
      'letterRedriven',
      'deliveryIgnored',
      'deliveryAbandoned',
      'itemDeleted:beforeWork',
      'itemDeleted:givenUp',
      'itemDeleted:done',
    ];
    expect(kinds.filter((kind) => (kindCounts.get(kind) ?? 0) < 5)).toEqual([]);
  });
});

describe('at-least-once delivery', () => {
  const fixed = { maxAttempts: 0, retentionMs: 0, messageLossProbability: 0.2 };
  it.each([1, 2, 3, 4, 5, 6, 7, 8])('run %i: no job is lost with unlimited attempts and no wiped disk', (seed) => {
    const retryStrategy = ['requeue', 'immediate', 'exponential'][seed % 3];
    const run = new WorkQueueRun(
      ...toRunArguments(createChaosScenario(100 + seed, { fixed: { ...fixed, retryStrategy } })),
    ).runUntil(END_MS);
    expect(run.facts('crashed').length).toBeGreaterThan(0);
    expect(run.facts('messageDropped', { reason: 'lost' }).length).toBeGreaterThan(0);
    expect(run.verdict('noJobLost')).toEqual({ kind: 'kept' });
  });
});

describe('at-most-once delivery', () => {
  // A resubmission, a redrive or a duplicated message would each duplicate a job.
  const fixed = {
    retryStrategy: 'none',
    submitAttempts: 1,
    maxReceiveCount: 0,
    messageDuplicationProbability: 0,
    messageLossProbability: 0.1,
    idempotent: false,
    jobTimeoutMs: 0,
    retentionMs: 0,
    // Short enough that it often expires before the broker receives the delete.
    visibilityTimeoutMs: 250,
  };
  it.each([1, 2, 3, 4, 5, 6, 7, 8])('run %i: no job takes effect twice', (seed) => {
    const run = new WorkQueueRun(...toRunArguments(createChaosScenario(200 + seed, { fixed }))).runUntil(END_MS);
    expect(run.results.effects).toBeGreaterThan(0);
    expect(run.verdict('eachJobTakesEffectOnce')).toEqual({ kind: 'kept' });
    expect(run.metric('duplicates')).toBe(0);
  });
});

function toRunArguments({
  parameters,
  script,
  seed,
}: ChaosScenario): [ChaosScenario['parameters'], ChaosScenario['script'], number] {
  return [parameters, script, seed];
}
