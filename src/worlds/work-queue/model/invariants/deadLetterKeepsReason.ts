import type { Checker } from '#engine/simulation/invariants/checker.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { DEAD_LETTER_QUEUE } from '../protocol/index.ts';
import type { WorkQueue } from '../types.ts';

type State = {
  readonly first: { readonly atMicros: Micros; readonly entryId: number; readonly because: string } | undefined;
};

/** A person has to be able to see from a dead letter what went wrong. */
export const deadLetterKeepsReason: Checker<State, WorkQueue, 'letterArrived'> = {
  id: 'deadLetterKeepsReason',
  title: 'A dead letter keeps its reason',
  sentence:
    'Each dead letter says why the job failed, how many times it was delivered, and when it failed first and last.',
  entryKinds: ['letterArrived'],
  start: { first: undefined },
  step: (state, entry, view) => {
    if (state.first !== undefined) return state;
    const queue = getProcess(view, DEAD_LETTER_QUEUE)?.data;
    const deadLetter = queue?.letters.find((candidate) => candidate.messageId === entry.data.messageId);
    const problem =
      deadLetter === undefined
        ? 'it is not in the dead-letter queue'
        : deadLetter.reason === ''
          ? 'it has no reason'
          : deadLetter.receives < 1
            ? 'it was never delivered'
            : deadLetter.firstFailureMicros > deadLetter.lastFailureMicros
              ? 'its first failure is after its last'
              : undefined;
    if (problem === undefined) return state;
    const because = `Job ${entry.data.itemId} became a dead letter, but ${problem}.`;
    return { first: { atMicros: entry.atMicros, entryId: entry.id, because } };
  },
  verdict: ({ first }) => (first === undefined ? { kind: 'kept' } : { kind: 'broken', ...first }),
};
