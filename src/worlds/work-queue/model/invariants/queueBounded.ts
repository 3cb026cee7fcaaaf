import type { Checker } from '#engine/simulation/invariants/checker.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import type { WorkQueue } from '../types.ts';

type State = {
  readonly first: { readonly atMicros: Micros; readonly entryId: number; readonly because: string } | undefined;
};

/** The queue holds no more messages (ready, delayed and in flight) than `queueCapacity`, if it is set. */
export const queueBounded: Checker<State, WorkQueue, 'itemEnqueued'> = {
  id: 'queueBounded',
  title: 'The queue stays within its capacity',
  sentence: 'If the queue has a capacity, it never holds more jobs than that.',
  entryKinds: ['itemEnqueued'],
  start: { first: undefined },
  step: (state, entry, view) => {
    // A redriven job is always accepted, because the queue was responsible for it before.
    if (state.first !== undefined || entry.data.redriven) return state;
    const capacity = view.parameters.queueCapacity;
    const queue = getProcess(view, BROKER)?.data;
    if (capacity === 0 || queue === undefined || queue.messages.size <= capacity) return state;
    const because = `The queue holds ${queue.messages.size} jobs, but its capacity is ${capacity}.`;
    return { first: { atMicros: entry.atMicros, entryId: entry.id, because } };
  },
  verdict: ({ first }) => (first === undefined ? { kind: 'kept' } : { kind: 'broken', ...first }),
};
