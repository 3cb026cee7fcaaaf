import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { Entry } from '../../model/types.ts';

export type Delivery = {
  readonly worker: Address;
  readonly messageId: number;
  readonly fromMicros: Micros;
  /** The visibility timeout, from the delivery or from its latest renewal. */
  timeout: { readonly fromMicros: Micros; readonly toMicros: Micros };
  hasExpired?: true;
};

export type Attempt = {
  readonly worker: Address;
  readonly delivery: Delivery | undefined;
  readonly fromMicros: Micros;
  toMicros?: Micros;
  outcome?: 'done' | 'failed' | 'crashed' | 'stopped' | 'interrupted';
  /** What the album did with its result. */
  result?: Entry<'effectApplied' | 'duplicateRecognised'>;
  /** When the delete that followed it reached the queue, which may have refused it. */
  deleteMicros?: Micros;
};

/** A job's history, as far as the trace goes. */
export type Job = {
  readonly id: number;
  readonly deliveries: Delivery[];
  readonly attempts: Attempt[];
  /** What the queue and the dead-letter queue did with it. */
  readonly events: Entry[];
  /** The messages that carry it in the queue, or as dead letters. */
  readonly messages: Map<number, 'queued' | 'dead'>;
  /** A worker that has deleted it before its work, and so has the only copy. */
  holder?: Address | undefined;
  isEnqueued: boolean;
  /** One of a bulk import's jobs, which the page shows without a number. */
  isBulk?: boolean | undefined;
};

export const countEffects = ({ attempts }: Job): number =>
  attempts.filter(({ result }) => result?.kind === 'effectApplied').length;

export const isDeadLetter = ({ messages }: Job): boolean => [...messages.values()].includes('dead');

/** It has no result, and neither the queue nor a worker still has it. */
export const isLost = (job: Job): boolean =>
  job.isEnqueued &&
  job.messages.size === 0 &&
  job.holder === undefined &&
  job.attempts.every(({ outcome, result }) => outcome !== undefined && result === undefined);

export function readJobs(trace: readonly Entry[], initialTimeoutMs: number): Job[] {
  let timeoutMs = initialTimeoutMs;
  const jobs = new Map<number, Job>();
  /** The jobs that each worker has started or deleted, and not finished. */
  const held = new Map<Address, Set<Job>>();
  const hold = (worker: Address, job: Job) => held.set(worker, (held.get(worker) ?? new Set()).add(job));
  function release(job: Job, { address, atMicros }: Entry, outcome: NonNullable<Attempt['outcome']>): void {
    const attempt = job.attempts.findLast(({ worker }) => worker === address);
    if (attempt !== undefined && attempt.outcome === undefined) Object.assign(attempt, { toMicros: atMicros, outcome });
    if (job.holder === address) job.holder = undefined;
    held.get(address)?.delete(job);
  }
  for (const entry of trace) {
    if (entry.kind === 'crashed' || entry.kind === 'left') {
      const isCrash = entry.kind === 'crashed' && entry.data.stop === undefined;
      for (const job of held.get(entry.address) ?? []) release(job, entry, isCrash ? 'crashed' : 'stopped');
    }
    if (entry.kind === 'parameterChanged' && entry.data.name === 'visibilityTimeoutMs') timeoutMs = entry.data.value;
    if (!('itemId' in entry.data)) continue;
    const id = entry.data.itemId;
    const job: Job = jobs.get(id) ?? {
      id,
      deliveries: [],
      attempts: [],
      events: [],
      messages: new Map(),
      isEnqueued: false,
    };
    jobs.set(id, job);
    updateDeliveries(job, entry, timeoutMs);
    switch (entry.kind) {
      case 'itemCreated':
        job.isBulk = entry.data.isBulk;
        break;
      case 'workStarted':
        job.attempts.push({
          worker: entry.address,
          delivery: job.deliveries.findLast(({ worker }) => worker === entry.address),
          fromMicros: entry.atMicros,
        });
        hold(entry.address, job);
        break;
      case 'workFinished':
        release(job, entry, 'done');
        break;
      case 'workFailed':
        release(job, entry, 'failed');
        break;
      case 'workInterrupted':
        release(job, entry, 'interrupted');
        break;
      case 'effectApplied':
      case 'duplicateRecognised': {
        const attempt = job.attempts.findLast(({ worker, result }) => worker === entry.data.by && result === undefined);
        if (attempt !== undefined) attempt.result = entry;
        break;
      }
      case 'staleReceiptRefused':
        if (entry.data.operation === 'delete') recordDelete(job, entry.data.from, entry.atMicros);
        break;
      case 'itemDeleted':
        if (entry.data.why === 'done') recordDelete(job, entry.data.by, entry.atMicros);
        if (entry.data.why === 'beforeWork') {
          job.holder = entry.data.by;
          hold(entry.data.by, job);
        }
        updateMessages(job, entry);
        break;
      default:
        updateMessages(job, entry);
    }
  }
  return [...jobs.values()];
}

function recordDelete({ attempts }: Job, by: Address, atMicros: Micros): void {
  const attempt = attempts.findLast(({ worker, outcome }) => worker === by && outcome === 'done');
  if (attempt !== undefined) attempt.deleteMicros ??= atMicros;
}

function updateDeliveries({ deliveries }: Job, { kind, data, atMicros }: Entry, timeoutMs: number): void {
  const startTimeout = (ms: number) => ({ fromMicros: atMicros, toMicros: atMicros + msToMicros(ms) });
  if (kind === 'itemDelivered')
    deliveries.push({
      worker: data.to,
      messageId: data.messageId,
      fromMicros: atMicros,
      timeout: startTimeout(timeoutMs),
    });
  if (kind !== 'visibilityChanged' && kind !== 'visibilityExpired') return;
  const delivery = deliveries.findLast(({ messageId }) => messageId === data.messageId);
  if (delivery === undefined) return;
  if (kind === 'visibilityChanged') delivery.timeout = startTimeout(data.timeoutMs);
  else {
    delivery.timeout = { ...delivery.timeout, toMicros: atMicros };
    delivery.hasExpired = true;
  }
}

function updateMessages(job: Job, entry: Entry): void {
  const { messages, events } = job;
  if (!('messageId' in entry.data) || !('itemId' in entry.data)) return;
  events.push(entry);
  const { messageId } = entry.data;
  if (entry.kind === 'itemEnqueued') {
    job.isEnqueued = true;
    if (entry.data.redriven) for (const [id, place] of messages) if (place === 'dead') messages.delete(id);
    messages.set(messageId, 'queued');
  } else if (entry.kind === 'itemDeadLettered') messages.set(messageId, 'dead');
  else if (['itemDeleted', 'itemExpired', 'letterExpired'].includes(entry.kind)) messages.delete(messageId);
}
