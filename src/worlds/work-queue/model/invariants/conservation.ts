import type { Checker } from '#engine/simulation/invariants/checker.ts';
import { getDataOrDisk, getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import type { BrokerDisk } from '../protocol/index.ts';
import type { WorkQueue } from '../types.ts';

type State = {
  readonly first: { readonly atMicros: Micros; readonly entryId: number; readonly because: string } | undefined;
};

/** Everything that can change the queue. */
const ENTRY_KINDS = ['started', 'restarted', 'messageDelivered', 'timerFired', 'diskSynced', 'crashed'] as const;

/** Enqueued = ready + delayed + in flight + deleted + dead-lettered + expired, after every event at the broker. */
export const conservation: Checker<State, WorkQueue> = {
  id: 'conservation',
  title: 'The queue accounts for every job',
  sentence:
    'Every job that entered the queue is waiting, delayed, in flight, deleted, expired or in the dead-letter queue.',
  entryKinds: ENTRY_KINDS,
  start: { first: undefined },
  step: (state, entry, view) => {
    if (state.first !== undefined || entry.address !== BROKER) return state;
    const queue = getDataOrDisk(getProcess(view, BROKER));
    const problem = queue === undefined ? undefined : describeImbalance(queue);
    return problem === undefined ? state : { first: { atMicros: entry.atMicros, entryId: entry.id, because: problem } };
  },
  verdict: ({ first }) => (first === undefined ? { kind: 'kept' } : { kind: 'broken', ...first }),
};

/** What does not add up in the queue's counts, as a sentence; undefined if everything does. */
export function describeImbalance(queue: BrokerDisk): string | undefined {
  const { counts, messages, readyQueue, delayed, inFlight } = queue;
  const accounted = messages.size + counts.deleted + counts.deadLettered + counts.expired;
  if (counts.enqueued !== accounted)
    return `${counts.enqueued} jobs entered the queue, but it can account for ${accounted}.`;
  const placed = readyQueue.size + delayed + inFlight;
  if (messages.size !== placed)
    return `The queue holds ${messages.size} jobs, but ${placed} are waiting, delayed or in flight.`;
  return undefined;
}
