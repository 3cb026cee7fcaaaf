import { findProcessFault, getEntryIdAt } from '#engine/narration/activeFaults.ts';
import { formatDownQuestion } from '#engine/narration/plannedStops.ts';
import { cite, type RecordedViolation } from '#engine/narration/runHistory.ts';
import { explainEntry, type Reasons } from '#engine/narration/why.ts';
import { explainDown } from '../../../common/explanations/faultExplanations.ts';
import { explainIgnoredRepeat } from '../../../common/explanations/noDuplicates.ts';
import type { AnyEntry, Entry, Streams } from '../../model/types.ts';
import { explainDeferral } from './deferrals.ts';
import { explainDelay } from './delays.ts';
import { explainComingDuplicate, explainDuplicate, findWorkToRepeat } from './duplicates.ts';
import { describeExpiry, describeFailures, explainBlock, explainForward, explainJump } from './failures.ts';
import { explainAssignment, explainCommittedOffset, explainZombie, findEndOfMembership } from './handovers.ts';
import {
  findAppend,
  findAssignment,
  findForward,
  findMessageBehind,
  findResult,
  isAboutRecord,
  joinSentences,
  type StreamsHistory,
  type StreamsReason,
} from './history.ts';
import { explainLeaseEnd, explainLeaseStore, explainRefusedCheckpoint, explainTaking } from './leases.ts';
import { explainLoss, explainLosses } from './losses.ts';
import { explainBatch, explainCommit, explainDropped, explainFetch, explainHeartbeat } from './messages.ts';
import { describePlace, explainOvertaking, explainPartition, findOvertaking } from './places.ts';
import { explainInactive, explainProcess } from './processes.ts';
import { explainRebalance, findRebalance } from './rebalances.ts';
import { explainFailedCommit, explainMissedPoll, explainRefusal, explainRemoved, findRemoval } from './removals.ts';
import { getBacklog } from './waitGroups.ts';
import { explainPastWait, explainUnsent, explainWait } from './waits.ts';

/** Explains the most significant thing that has happened to a record, or is about to. */
function explainRecord(itemId: number, run: StreamsHistory): StreamsReason | undefined {
  const isThisRecord = isAboutRecord(itemId);
  const append = findAppend(itemId, run);
  if (append === undefined) return explainUnsent(itemId, run);
  const result = findResult(itemId, run);
  const loss = run.last('jobLost', isThisRecord);
  if (loss !== undefined && result === undefined) return explainLoss(loss, run);
  const deadLetter = findForward(itemId, 'deadLetters', run);
  if (deadLetter !== undefined) return explainForward(deadLetter, run);
  const repeat =
    run.last('effectApplied', (entry) => isThisRecord(entry) && entry.data.times > 1) ??
    run.last('duplicateRecognised', isThisRecord);
  const duplicate = repeat && explainDuplicate(repeat, run);
  if (duplicate !== undefined) return duplicate;
  if (result === undefined) return explainWait(append, run);
  const work = findWorkToRepeat(itemId, run);
  if (work !== undefined) return explainComingDuplicate(work, run);
  const overtaking = findOvertaking(itemId, run);
  if (overtaking !== undefined) return explainOvertaking(overtaking, run);
  return explainPastWait(append, result, run) ?? explainPartition(append);
}

const explainItsRecord = ({ data }: { readonly data: { readonly itemId: number } }, run: StreamsHistory) =>
  explainRecord(data.itemId, run);

const explainItsRebalance = ({ id }: { readonly id: number }, run: StreamsHistory) =>
  // A join is noted just before the rebalance that it begins.
  explainRebalance(
    run.first('rebalanceStarted', (start) => start.causeId === run.get(id)?.causeId) ?? findRebalance(run, id),
    run,
  );

function explainMessage(sent: Entry<'messageSent'>, run: StreamsHistory): StreamsReason | undefined {
  const { message } = sent.data;
  const isEffect = (entry: AnyEntry) => entry.id > sent.id && findMessageBehind(entry, run) === sent;
  switch (message.kind) {
    case 'submit':
      return explainRecord(message.item.id, run);
    case 'forward':
      return explainRecord(message.record.itemId, run);
    case 'submitted':
    case 'store':
    case 'stored':
    case 'forwarded':
      return explainRecord(message.itemId, run);
    case 'fetch':
    case 'records':
    case 'outOfRange':
      return explainFetch();
    case 'renewLeases':
    case 'releaseLeases':
    case 'leases':
      return explainLeaseStore(run);
    case 'leaseLost':
      return explainRefusedCheckpoint(run.last('checkpointRefused', ({ id }) => id < sent.id)!, run);
    case 'heartbeat':
      return explainHeartbeat();
    case 'rebalanceInProgress':
    case 'joined':
      return explainRebalance(findRebalance(run, sent.id), run);
    case 'join':
    case 'leave':
    case 'commit': {
      const answer = run.first(
        ['offsetsCommitted', 'commitRefused', 'checkpointRefused', 'memberRemoved', 'memberJoined', 'memberReturned'],
        isEffect,
      );
      return answer && explainEntry(answer, run, reasons);
    }
    case 'unknownMember':
    case 'illegalGeneration': {
      const removal = message.request === 'commit' ? undefined : findRemoval(sent.data.to, run, 0, sent.id);
      return removal && explainRemoved(removal, run);
    }
    default:
      return undefined;
  }
}

const explainStop = (down: Entry<'crashed'>, run: StreamsHistory): StreamsReason => ({
  kind: 'trouble',
  question: formatDownQuestion(down, run.name(down.address)),
  sentences: explainDown(down, run),
  // The consequences are read from the present state.
  ...(findProcessFault(down.address, run) === down && explainInactive(down, run)),
});

function explainViolation(
  { id, entryId, atMicros }: RecordedViolation,
  run: StreamsHistory,
): Pick<StreamsReason, 'sentences'> | undefined {
  const entry = run.get(entryId);
  if (id === 'noJobLost') {
    return { sentences: explainLosses(run) };
  }
  if (entry?.kind === 'workStarted' || entry?.kind === 'workFinished') return { sentences: explainZombie(entry, run) };
  if (entry?.kind === 'recordAppended')
    return {
      sentences: [explainDelay(entry, { id: getEntryIdAt(run, atMicros), atMicros }, run), describePlace(entry)],
    };
  if (entry?.kind !== 'effectApplied') return undefined;
  if (id !== 'customerOrderKept') return explainDuplicate(entry, run);
  const overtaking = findOvertaking(entry.data.itemId, run);
  return overtaking && explainOvertaking(overtaking, run);
}

/** The streams world's answers to "Why?". */
export const reasons: Reasons<Streams> = {
  entry: {
    jobLost: explainLoss,
    effectApplied: (result, run) =>
      result.data.times > 1 ? explainDuplicate(result, run) : explainItsRecord(result, run),
    duplicateRecognised: explainDuplicate,
    resultIgnored: explainItsRecord,
    pollIntervalExceeded: explainMissedPoll,
    commitRefused: explainRefusal,
    checkpointRefused: explainRefusedCheckpoint,
    leaseTaken: explainTaking,
    leasesFreed: (end, run) => explainLeaseEnd(end.data.consumer, end, run),
    commitFailed: explainFailedCommit,
    assignmentDeferred: explainDeferral,
    memberRemoved: explainRemoved,
    positionReset: explainJump,
    pollFailed: explainJump,
    partitionBlocked: explainBlock,
    recordForwarded: explainForward,
    recordSkipped: explainItsRecord,
    workFailed: ({ id, data }, run) => ({
      kind: 'trouble',
      question: `Why did record ${data.itemId} fail?`,
      sentences: [describeFailures(data.itemId, run, id + 1)],
    }),
    recordsExpired: (expiry, run) => ({
      kind: 'trouble',
      question: 'Why were records deleted?',
      sentences: [describeExpiry(expiry, run)],
    }),
    offsetsReset: ({ id, data }, run) => ({
      kind: 'neutral',
      question: 'What did the reset do?',
      sentences: [
        joinSentences(
          ...data.offsets.map(({ partition, offset }) => explainCommittedOffset(partition, offset, run, id + 1)),
        ),
        cite('A new owner begins there.'),
      ],
    }),
    rebalanceStarted: explainRebalance,
    rebalanceCompleted: explainItsRebalance,
    memberJoined: explainItsRebalance,
    memberReturned: (returned, run) => ({
      kind: 'neutral',
      question: `Why did ${run.name(returned.data.consumer)} come back without a rebalance?`,
      sentences: [cite('A static member keeps its partitions if it is back within the session timeout.', returned)],
    }),
    partitionsRevoked: ({ id, address, data }, run) => {
      if (data.reason === 'rebalance' || data.reason === 'moved') return explainRebalance(findRebalance(run, id), run);
      if (data.reason === 'leaseLost') {
        const partition = data.partitions[0]!;
        const end = findEndOfMembership(findAssignment(address, partition, run, id)!, partition, run, id);
        return end && end.kind !== 'crashed' && end.kind !== 'memberRemoved'
          ? explainLeaseEnd(address, end, run)
          : undefined;
      }
      const removal = data.reason === 'lost' ? findRemoval(address, run, 0, id) : undefined;
      return removal && explainRemoved(removal, run);
    },
    partitionsAssigned: (assignment, run) => explainAssignment(assignment, run) ?? explainItsRebalance(assignment, run),
    offsetsCommitted: explainCommit,
    batchFetched: explainBatch,
    recordAppended: explainPartition,
    workFinished: explainItsRecord,
    workStarted: explainItsRecord,
    itemCreated: explainItsRecord,
    crashed: explainStop,
    messageDropped: explainDropped,
    messageSent: explainMessage,
  },
  job: explainRecord,
  address: explainProcess,
  inactive: explainInactive,
  promise: explainViolation,
  backlog: getBacklog,
  meters: { duplicates: (run) => explainIgnoredRepeat(run, 'record') },
};
