import { type CheckFailure, formatEntryTime, getEntriesOfKind } from '#engine/narration/entries.ts';
import type { RecordedRun } from '#engine/narration/runHistory.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import { getCallsUntil, withMistake } from '../../../../common/exercises/ruleCall.ts';
import { findOffset, formatPartition } from '../../../model/protocol/records.ts';
import type { Streams } from '../../../model/types.ts';
import { type CommitCall, describeCommit } from './mistakes.ts';

type RecordedStreamsRun = RecordedRun<Streams>;

/** Where a record is in the log, and the words for that: "Record 8 (offset 2 of partition 1)". */
function locateRecord(run: RecordedStreamsRun, itemId: number) {
  const { partition, offset } = getEntriesOfKind(run, 'recordAppended').find(
    ({ data }) => data.itemId === itemId,
  )!.data;
  return { partition, recordName: `Record ${itemId} (offset ${offset} of ${formatPartition(partition)})` };
}

/** Finds the first record that reached the album twice, and the offset at which its second reader began. */
export function findRepeatedRecord(run: RecordedStreamsRun, calls: readonly CommitCall[]): CheckFailure | undefined {
  const repeat = getEntriesOfKind(run, 'effectApplied').find(({ data }) => data.times > 1);
  if (repeat === undefined) return undefined;
  const { itemId } = repeat.data;
  const { partition, recordName } = locateRecord(run, itemId);
  const work = getEntriesOfKind(run, 'workStarted').findLast(
    ({ id, data }) => id < repeat.id && data.itemId === itemId,
  )!;
  const handover = getEntriesOfKind(run, 'partitionsAssigned').findLast(
    ({ id, data }) => id < work.id && findOffset(data.offsets, partition) !== undefined,
  )!;
  const offset = findOffset(handover.data.offsets, partition);
  const because = `${recordName} was done, but the committed offset was ${offset}. After a rebalance, ${formatAddress(handover.address)} began there ${formatEntryTime(handover)}, and processed the record again.`;
  const mistake = describeCommit(getCallsUntil(calls, handover.atMicros), offset);
  return withMistake({ atMicros: repeat.atMicros, because }, mistake);
}

/** Finds the first lost record, and the commit that passed it. */
export function findLostRecord(run: RecordedStreamsRun, calls: readonly CommitCall[]): CheckFailure | undefined {
  const [loss] = getEntriesOfKind(run, 'jobLost');
  if (loss === undefined) return undefined;
  const { itemId } = loss.data;
  const { partition, recordName } = locateRecord(run, itemId);
  const commit = getEntriesOfKind(run, 'offsetsCommitted').findLast(
    ({ id, data }) => id < loss.id && findOffset(data.offsets, partition) !== undefined,
  )!;
  const hasFailed = getEntriesOfKind(run, 'workFailed').some(
    ({ id, data }) => id < commit.id && data.itemId === itemId,
  );
  const offset = findOffset(commit.data.offsets, partition);
  const because = `${recordName} ${hasFailed ? 'had failed' : 'was not done'}, but ${formatAddress(commit.data.consumer)} committed offset ${offset} ${formatEntryTime(commit)}. The next owner begins there, so the record is lost.`;
  const ownCalls = getCallsUntil(calls, commit.atMicros).filter(({ address }) => address === commit.data.consumer);
  return withMistake({ atMicros: loss.atMicros, because }, describeCommit(ownCalls, offset));
}
