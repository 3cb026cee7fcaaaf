import { greatest } from 'd3-array';
import type { ResultFact } from '#engine/scene/result/fact.ts';
import { formatLength } from '#engine/scene/result/periods.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { getCopyId, toCopyId } from '../../model/protocol/job.ts';
import type { AnyEntry } from '../../model/types.ts';
import { getName, LANES } from './names.ts';

/** A shorter queue is ordinary. */
const MIN_LONG_QUEUE = 3;

type Wait = { readonly job: number; readonly fromMicros: Micros; toMicros?: Micros };

/** The length of each worker's queue, and the job that has waited longest. */
export const getWaitFacts = (trace: readonly AnyEntry[], untilMicros: Micros): ResultFact[] => [
  ...getQueueLengths(trace),
  ...getLongestWait(trace, untilMicros),
];

/** A worker's queue is its unfinished jobs, without the one that it works on. */
function getQueueLengths(trace: readonly AnyEntry[]): ResultFact[] {
  const unfinished = new Map<Address, number>();
  const levels: { worker: Address; value: number; fromMicros: Micros }[] = [];
  function change(worker: Address, by: number, fromMicros: Micros): void {
    const count = Math.max(0, (unfinished.get(worker) ?? 0) + by);
    unfinished.set(worker, count);
    levels.push({ worker, value: Math.max(0, count - 1), fromMicros });
  }
  for (const { kind, data, address, atMicros } of trace) {
    if (kind === 'jobDispatched') change(data.to, 1, atMicros);
    else if (kind === 'workFinished' || kind === 'workFailed') change(address, -1, atMicros);
    else if (kind === 'connectionFailed') change(data.worker, -1, atMicros);
    else if (kind === 'jobStolen') {
      change(data.from, -1, atMicros);
      change(address, 1, atMicros);
    }
  }
  const peak = greatest(levels, ({ value }) => value);
  const crowded = peak !== undefined && peak.value >= MIN_LONG_QUEUE ? peak.worker : undefined;
  return levels.map(({ worker, ...level }) => ({
    ...level,
    kind: 'queue',
    label: getName(worker),
    tone: worker === crowded ? 'neutral' : 'waiting',
  }));
}

function getLongestWait(trace: readonly AnyEntry[], untilMicros: Micros): ResultFact[] {
  const waits = new Map<number, Wait>();
  /** By copy of a job, the worker at which it waits. */
  const queued = new Map<number, Address>();
  for (const { kind, data, address, atMicros } of trace) {
    if (kind === 'jobDispatched') queued.set(getCopyId(data), data.to);
    else if (kind === 'jobStolen') queued.set(getCopyId(data), address);
    else if (kind === 'crashed') {
      // A job that is lost with its worker waits no longer.
      for (const [copyId, worker] of queued) if (worker === address && data.stop === undefined) waits.delete(copyId);
    } else if (kind === 'itemCreated' || kind === 'jobRetried')
      waits.set(getCopyId(data), { job: data.itemId, fromMicros: atMicros });
    else if (kind === 'jobRefused' || kind === 'connectionFailed') waits.delete(getCopyId(data));
    else if (kind === 'messageDropped' && 'job' in data.message)
      waits.delete(toCopyId(data.message.job.id, data.message.job.attempt));
    else if (kind === 'workStarted') {
      queued.delete(getCopyId(data));
      const wait = waits.get(getCopyId(data));
      if (wait !== undefined) wait.toMicros ??= atMicros;
    }
  }
  const longest = greatest(waits.values(), ({ fromMicros, toMicros = untilMicros }) => toMicros - fromMicros);
  if (longest === undefined) return [];
  const { job, fromMicros, toMicros = untilMicros } = longest;
  const result = `longest wait: ${formatLength(longest, untilMicros)}`;
  return [
    {
      kind: 'wait',
      process: LANES.longestWait,
      label: `job ${job} waits`,
      shortLabel: 'waits',
      tone: 'neutral',
      shape: 'dashed',
      fromMicros,
      toMicros,
    },
    { kind: 'longestWait', result, label: '', tone: 'neutral', shape: 'total', fromMicros: untilMicros },
  ];
}
