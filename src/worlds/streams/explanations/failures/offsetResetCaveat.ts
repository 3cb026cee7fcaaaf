import { getEntryMs } from '#engine/narration/runEvents.ts';
import { usesLeases } from '../../model/parameters.ts';
import type { Partition } from '../../model/protocol/records.ts';
import type { Entry } from '../../model/types.ts';
import { findOffsetChange } from '../why/history.ts';
import type { StreamsEvidence, StreamsFailure } from './types.ts';

/* Without a committed offset, the simulation starts at offset 0. Kafka applies `auto.offset.reset` instead. */

type Assignment = Entry<'partitionsAssigned'>;

function wouldSkipRecords(run: StreamsEvidence, assignment: Assignment, partition: Partition): boolean {
  const parameters = run.getParametersAt(getEntryMs(assignment));
  const usesGroupOffsets = !usesLeases(parameters) && parameters.commit !== 'withResult';
  if (parameters.offsetReset !== 'latest' || !usesGroupOffsets) return false;
  const change = findOffsetChange(partition, run, assignment.id);
  if (change !== undefined) return change.kind === 'diskWiped';

  // A group's first assignment has no commit either, but it interrupts nothing.
  const isEarlier = ({ id }: { readonly id: number }) => id < assignment.id;
  const wasRead = run.first('workStarted', (work) => isEarlier(work) && work.data.partition === partition);
  const crash = run.findFault('crash', { target: 'consumer', toMs: getEntryMs(assignment) });
  const crashedBeforeAnyCommit = crash !== undefined && run.first('offsetsCommitted', isEarlier) === undefined;
  return wasRead !== undefined || crashedBeforeAnyCommit;
}

const findUncommittedStart = (run: StreamsEvidence): Assignment | undefined =>
  run.first('partitionsAssigned', (assignment) =>
    assignment.data.offsets.some(
      ({ partition, offset }) => offset === 0 && wouldSkipRecords(run, assignment, partition),
    ),
  );

/** Adds to a failure's cause where Kafka would have skipped the records that this run read. */
export const withOffsetResetCaveat = (failure: StreamsFailure): StreamsFailure => ({
  ...failure,
  detect(run, harmId) {
    const detection = failure.detect(run, harmId);
    if (detection === undefined) return undefined;
    const start = findUncommittedStart(run);
    if (start === undefined) return detection;
    const caveat = `Here the simulation differs from Kafka: ${run.name(start.address)} found no committed offset, and began at offset 0. With auto.offset.reset=latest, Kafka starts at the end instead, and skips the unprocessed records. Set it to earliest to keep them.`;
    return { ...detection, cause: `${detection.cause} ${caveat}` };
  },
});
