import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { NOW } from '../../../common/explanations/faultExplanations.ts';
import { describeFaults } from '../../../common/explanations/jobImpediments.ts';
import { usesLeases } from '../../model/parameters.ts';
import { COORDINATOR } from '../../model/protocol/constants.ts';
import { findOffset, formatPartition, type Partition } from '../../model/protocol/records.ts';
import type { Entry } from '../../model/types.ts';
import { formatPartitions } from '../wording.ts';
import {
  findAssignment,
  findOffsetChange,
  isAt,
  joinSentences,
  type Moment,
  type StreamsHistory,
  type StreamsReason,
} from './history.ts';
import { findCommitImpediments } from './impediments.ts';
import { describeTakeover, findLeaseEnd } from './leases.ts';
import { explainOverrun } from './pollLimit.ts';
import { describeFailedCommit, describeRefusal, explainRemoval } from './removals.ts';

/* How a partition passed from one consumer to the next, and where the next one began. */

export type AssignmentEntry = Entry<'partitionsAssigned'>;

const findLease = ({ data }: AssignmentEntry, partition: Partition) =>
  data.offsets.find((held) => held.partition === partition)?.lease;

/** The first crash, removal or loss of the lease after a consumer was given a partition. */
export function findEndOfMembership(
  assignment: AssignmentEntry,
  partition: Partition,
  run: StreamsHistory,
  beforeId = NOW,
) {
  const { address, id, data } = assignment;
  const lease = findLease(assignment, partition);
  if (lease !== undefined) {
    const end = findLeaseEnd(partition, lease, run, beforeId);
    return run.first('crashed', isAt(address, id, end?.id ?? beforeId)) ?? end;
  }
  // A paused consumer may be removed before it hears of its assignment.
  const granted = run.last('rebalanceCompleted', (entry) => entry.id < id && entry.data.generation === data.generation);
  return run.first(['crashed', 'memberRemoved'], (entry) =>
    entry.kind === 'crashed'
      ? isAt(address, id, beforeId)(entry)
      : entry.data.consumer === address && isAt(COORDINATOR, granted?.id ?? id, beforeId)(entry),
  );
}

/** Why the holder of `assignment` didn't commit before `next`, or else until now. */
export function explainHandover(
  assignment: AssignmentEntry,
  partition: Partition,
  run: StreamsHistory,
  next?: Moment,
): ExplanationSentence | undefined {
  const { address } = assignment;
  const end = findEndOfMembership(assignment, partition, run, next?.id);
  const until = end ?? next ?? { id: NOW, atMicros: run.recorded.end.nowMicros };
  const lastCommit = run.last(
    'messageSent',
    (sent) => isAt(address, assignment.id, until.id)(sent) && sent.data.message.kind === 'commit',
  );
  const accepted = run.last(
    'offsetsCommitted',
    ({ id, data }) => id > assignment.id && id < until.id && data.consumer === address,
  );
  const isUnheard = lastCommit !== undefined && lastCommit.id > (accepted?.id ?? 0);
  const lostCommit = isUnheard
    ? describeFaults(findCommitImpediments(address, run, (accepted ?? assignment).id, until.id), run)
    : undefined;
  const lease = findLease(assignment, partition);
  if (lease !== undefined) {
    const leaseEnd = findLeaseEnd(partition, lease, run, next?.id);
    const crash = end?.kind === 'crashed' ? run.explainFault(end) : undefined;
    const takeover = leaseEnd && describeTakeover(leaseEnd, partition, run, next?.id);
    const cause = takeover?.text.includes(crash?.text ?? '')
      ? takeover
      : (crash ?? takeover) && joinSentences(crash, takeover);
    return (lostCommit ?? cause) && joinSentences(lostCommit, cause);
  }
  if (end?.kind === 'crashed') {
    const missed = run.last(['commitRefused', 'commitFailed'], (entry) =>
      entry.kind === 'commitFailed'
        ? isAt(address, (accepted ?? assignment).id, end.id)(entry)
        : entry.data.consumer === address && isAt(COORDINATOR, (accepted ?? assignment).id, next?.id)(entry),
    );
    const why =
      missed?.kind === 'commitFailed' ? describeFailedCommit(missed, run) : missed && describeRefusal(missed, run);
    return joinSentences(lostCommit, why, run.explainFault(end));
  }
  const nextId = run.first('partitionsAssigned', isAt(address, Math.max(assignment.id, end?.id ?? 0)))?.id ?? NOW;
  const refusal = run.first(
    'commitRefused',
    ({ id, data }) => id > (end ?? assignment).id && id < nextId && data.consumer === address,
  );
  const failure = run.last('commitFailed', isAt(address, lastCommit?.id ?? assignment.id, until.id));
  const failed = failure && describeFailedCommit(failure, run);
  if (end?.kind === 'memberRemoved') return joinSentences(failed, explainRemoval(end, run));
  const overrun = run.first('pollIntervalExceeded', isAt(address, assignment.id, until.id));
  const cause = overrun ? explainOverrun(overrun, run) : (lostCommit ?? failed);
  return cause ?? (refusal && describeRefusal(refusal, run));
}

/** Where a partition's committed offset came from. */
export function explainCommittedOffset(
  partition: Partition,
  offset: number,
  run: StreamsHistory,
  beforeId = NOW,
): ExplanationSentence {
  const change = findOffsetChange(partition, run, beforeId, offset);
  const log = formatPartition(partition);
  if (change === undefined) return cite(`No commit for ${log} had been accepted.`);
  if (change.kind === 'diskWiped') return run.explainFault(change);
  return change.kind === 'offsetsReset'
    ? cite(`The offset of ${log} was reset to ${offset} ${timeLink(change)}.`, change)
    : cite(`The last accepted commit for ${log} was offset ${offset}, ${timeLink(change)}.`, change);
}

/** Where a new owner began, and why there. */
function explainStart(assignment: AssignmentEntry, partition: Partition, run: StreamsHistory): ExplanationSentence {
  const offset = findOffset(assignment.data.offsets, partition)!;
  return joinSentences(
    explainCommittedOffset(partition, offset, run, assignment.id),
    cite(`So ${run.name(assignment.address)} began at offset ${offset} ${timeLink(assignment)}.`, assignment),
  );
}

export function explainAssignment(assignment: AssignmentEntry, run: StreamsHistory): StreamsReason | undefined {
  const partitions = assignment.data.offsets.map(({ partition }) => partition);
  if (partitions.length === 0) return undefined;
  return {
    kind: 'neutral',
    question: `Where did ${run.name(assignment.address)} begin in ${formatPartitions(partitions)}?`,
    sentences: partitions.map((partition) => explainStart(assignment, partition, run)),
  };
}

/** Why a consumer worked on a partition that another one had taken over. */
export function explainZombie(
  work: Entry<'workStarted' | 'workFinished'>,
  run: StreamsHistory,
): StreamsReason['sentences'] {
  const { partition, itemId } = work.data;
  const other = run.last(
    'workStarted',
    ({ id, address, data }) => id < work.id && address !== work.address && data.partition === partition,
  );
  const works = [work, other].flatMap((entry) => entry ?? []);
  const [older, newer] = sortByAssignment(works, run);
  const overlap = `${run.capitalisedName(work.address)} worked on record ${itemId} ${timeLink(work)}, although ${run.name(other?.address)} had taken over ${formatPartition(partition)}.`;
  return [
    older?.assignment && explainHandover(older.assignment, partition, run, newer?.assignment),
    other && cite(overlap, work, other),
    cite(
      usesLeases(run.recorded.end.parameters)
        ? 'Losing a lease stops a consumer’s checkpoints, but not its work.'
        : 'Removing a consumer stops its commits, but not its work.',
    ),
  ];
}

/** Pairs each piece of work with the assignment that it was done under, the earliest owner first. */
export const sortByAssignment = <Work extends Entry<'workStarted' | 'workFinished'>>(
  works: readonly Work[],
  run: StreamsHistory,
) =>
  works
    .map((work) => ({ work, assignment: findAssignment(work.address, work.data.partition, run, work.id)! }))
    .sort(({ assignment: a, work }, { assignment: b }) => {
      const leaseOrder = (findLease(a, work.data.partition) ?? 0) - (findLease(b, work.data.partition) ?? 0);
      // Generations begin again after a wipe.
      const isWiped = run.first('diskWiped', isAt(COORDINATOR, Math.min(a.id, b.id), Math.max(a.id, b.id)));
      return leaseOrder || (isWiped ? 0 : a.data.generation - b.data.generation) || a.id - b.id;
    });
