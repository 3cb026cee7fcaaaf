import { capitalize } from '#common/utils/text.ts';
import type { CheckFailure } from '#engine/narration/entries.ts';
import { formatEntryTime, getEntriesOfKind } from '#engine/narration/entries.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Exercise, ExerciseCheck } from '../../../common/exercises/exercise.ts';
import type { RaftRun, ReplicatedQueue } from '../../model/types.ts';

/** Finds the first committed entry that a server deleted because a leader did not have it. */
export function committedEntryLost(run: RaftRun): CheckFailure | undefined {
  const broken = run.broken.find(({ id }) => id === 'committedNeverRewritten');
  if (broken === undefined) return undefined;
  // A server deletes entries only in response to a leader's message.
  const delivery = getEntriesOfKind(run, 'messageDelivered').find(({ id }) => id === broken.entryId)!;
  const deleted = getEntriesOfKind(run, 'entriesDiscarded').find(({ causeId }) => causeId === delivery.id)!;
  const index = deleted.data.from;
  const committed = getEntriesOfKind(run, 'committed').find(({ data }) => data.to >= index)!;
  const [leader, server] = [delivery.data.from, delivery.address].map(formatAddress);
  const because = `Entry ${index} was committed ${formatEntryTime(committed)}. ${capitalize(leader!)} was elected without it, and ${server} truncated it ${formatEntryTime(deleted)}.`;
  return { atMicros: broken.atMicros, because };
}

/** The random-faults test of an exercise: a fault every 100 ms on average, and no committed entry may be lost. */
export const createRandomFaultsCheck = (
  findFailure: ExerciseCheck<ReplicatedQueue>['findFailure'],
): Exercise<ReplicatedQueue>['randomFaults'] => ({
  testCase: {
    id: 'random-faults',
    label: 'Random faults',
    preset: 'kill-the-leader-scripted',
    untilMs: 5_000,
    parameters: { preVote: false, faultIntervalMs: 100, faultsUntilMs: 4_000 },
    script: [],
  },
  check: {
    id: 'random-faults',
    title: 'Random faults: committed entries stay',
    testCases: ['random-faults'],
    findFailure,
  },
});
