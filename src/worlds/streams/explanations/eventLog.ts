import { formatExactMs } from '#common/format/duration.ts';
import { formatCounted, formatNumber } from '#common/format/format.ts';
import { createKernelEntryFormatter, createSentence, type DroppedMessage } from '#engine/narration/kernelSentences.ts';
import { formatOrdinal } from '#engine/narration/wording.ts';
import { createNamer } from '#engine/simulation/scenarios/names.ts';
import type { Sentence } from '#engine/simulation/scenarios/types.ts';
import { streamsParameters } from '../model/parameters.ts';
import { processes } from '../model/processes.ts';
import type { RebalanceReason, RemovalReason, RevocationReason } from '../model/protocol/facts.ts';
import type { GroupError, StreamsMessage } from '../model/protocol/messages.ts';
import { formatPartition } from '../model/protocol/records.ts';
import type { AnyEntry, Entry, Streams } from '../model/types.ts';
import { describeMessage, FORWARD_TARGETS } from './messageSummaries.ts';
import { formatLeases, formatOffsets, formatPartitions, formatRecords } from './wording.ts';

const name = createNamer(processes);

const describeKernelEntry = createKernelEntryFormatter<Streams>({
  processes,
  parameters: streamsParameters,
  describeMessage: describeDropped,
  settings: {
    processingMs: (ms) => `processing a record now takes ${formatExactMs(ms)}`,
    arrivalRatePerSecond: (rate) =>
      rate === 0
        ? 'no new records arrive now'
        : `${formatNumber(rate)} ${rate === 1 ? 'record arrives' : 'records arrive'} each second now`,
  },
});

function describeDropped(message: StreamsMessage): DroppedMessage {
  const { kind } = message;
  const isRoutine =
    kind === 'records'
      ? message.records.length === 0
      : ['heartbeat', 'renewLeases', 'leases', 'fetch', 'ok'].includes(kind);
  const itemId = kind === 'submit' ? message.item.id : 'itemId' in message ? message.itemId : undefined;
  return { level: isRoutine ? 'detail' : 'trouble', words: describeMessage(message), about: '', itemId };
}

const REBALANCE_REASONS: Record<Exclude<RebalanceReason, 'retryTopicAdded'>, string> = {
  joined: 'joined',
  rejoined: 'asked to rejoin',
  closed: 'left',
  pollTimeout: 'exceeded the max poll interval',
  sessionTimeout: 'was removed',
  rebalanceTimeout: 'was removed',
};

/** "consumer 3 joined". */
export const describeRebalanceReason = ({ reason, consumer }: Entry<'rebalanceStarted'>['data']): string =>
  reason === 'retryTopicAdded' ? 'the retry topic was added' : `${name(consumer!)} ${REBALANCE_REASONS[reason]}`;

const REMOVALS: Record<RemovalReason, string> = {
  closed: 'leaves the group',
  pollTimeout: 'leaves the group, because it exceeded the max poll interval',
  sessionTimeout: 'is removed from the group: no heartbeat came within the session timeout',
  rebalanceTimeout: 'is removed from the group: it did not rejoin in time',
};

const REVOCATIONS: Record<RevocationReason, string> = {
  rebalance: 'for the rebalance',
  moved: 'for another consumer',
  lost: 'because it is no longer a member',
  leaseLost: 'after losing the lease',
  closed: 'before it stops',
};

export const REFUSALS: Record<GroupError, string> = {
  unknownMember: 'it came from outside the group',
  illegalGeneration: 'it came from an old generation',
};

/** The event log's sentence for an entry; undefined if it gets no row. */
export const describeStreamsEntry = (entry: AnyEntry): Sentence | undefined =>
  describeRecordEntry(entry) ?? describeGroupEntry(entry) ?? describeKernelEntry(entry);

function describeRecordEntry({ kind, address, data }: AnyEntry): Sentence | undefined {
  const itemId = 'itemId' in data && typeof data.itemId === 'number' ? data.itemId : undefined;
  const recordName = `record ${itemId}`;
  const say = (level: Sentence['level'], text: string) => createSentence(level, text, itemId);
  switch (kind) {
    case 'itemCreated':
      return say('detail', `${recordName} is uploaded`);
    case 'itemAcknowledged':
      return say('detail', `the broker confirms the upload of ${recordName}`);
    case 'submissionFailed':
      return say('trouble', `the producer gives up on ${recordName}`);
    case 'recordAppended':
      return say('detail', `${data.customer}’s ${recordName} gets ${formatOffsets([data])}`);
    case 'recordsExpired':
      return say(
        'detail',
        `the retention deletes ${formatRecords(data.itemIds)} from ${formatPartition(data.partition)}`,
      );
    case 'batchFetched':
      return say('detail', `${name(address)} fetches ${formatRecords(data.records.map((record) => record.itemId))}`);
    case 'workStarted':
      return say('detail', `${name(address)} starts on ${recordName}`);
    case 'workFinished':
      return say('detail', `${name(address)} finishes ${recordName}, and sends the result`);
    case 'workFailed':
      return say('trouble', `${recordName} fails on ${name(address)} for the ${formatOrdinal(data.failures)} time`);
    case 'recordSkipped':
      return say('trouble', `${name(address)} skips ${recordName}`);
    case 'partitionBlocked':
      return say(
        'trouble',
        `${name(address)} will try ${recordName} again, and ${formatPartition(data.partition)} waits`,
      );
    case 'recordForwarded':
      return say('trouble', `${name(data.by)} copies ${recordName} to ${FORWARD_TARGETS[data.to]}`);
    case 'effectApplied':
      return data.times === 1
        ? say('milestone', `${recordName} is stored, processed by ${name(data.by)}`)
        : say(
            'trouble',
            `${recordName} is processed for the ${formatOrdinal(data.times)} time, now by ${name(data.by)}`,
          );
    case 'duplicateRecognised':
      return say('milestone', `the album already has ${recordName}, and ignores the result from ${name(data.by)}`);
    case 'resultIgnored':
      return say('trouble', `the album ignores the result of ${recordName}, although it doesn’t have that record`);
    case 'jobLost':
      return say('trouble', `${recordName} is lost: ${name(data.because)}`);
    default:
      return undefined;
  }
}

function describeGroupEntry({ kind, address, data }: AnyEntry): Sentence | undefined {
  switch (kind) {
    case 'memberJoined':
      return createSentence('detail', `${name(data.consumer)} ${data.isNew ? 'joins' : 'rejoins'} the group`);
    case 'memberReturned':
      return createSentence(
        'milestone',
        `${name(data.consumer)} returns as a static member, and gets ${formatPartitions(data.partitions)} without a rebalance`,
      );
    case 'memberRemoved':
      return createSentence(
        data.reason === 'closed' ? 'milestone' : 'trouble',
        `${name(data.consumer)} ${REMOVALS[data.reason]}`,
      );
    case 'rebalanceStarted':
      return data.generation === 1
        ? createSentence('detail', 'the group begins to form')
        : createSentence('milestone', `a rebalance begins, because ${describeRebalanceReason(data)}`);
    case 'rebalanceCompleted':
      return createSentence('milestone', describeGeneration(data));
    case 'partitionsAssigned':
      return createSentence(
        'detail',
        `${name(address)} ${data.offsets.length === 0 ? 'gets no new partition' : `starts at ${formatOffsets(data.offsets)}`}`,
      );
    case 'partitionsRevoked':
      return createSentence(
        'detail',
        `${name(address)} gives up ${formatPartitions(data.partitions)} ${REVOCATIONS[data.reason]}`,
      );
    case 'assignmentDeferred':
      return createSentence('detail', `${name(address)} is in a batch, and leaves the answer to its join unread`);
    case 'commitFailed':
      return createSentence('trouble', `${name(address)} can’t commit while its join is pending`);
    case 'pollIntervalExceeded':
      return createSentence('trouble', `${name(address)} exceeds the max poll interval, ${describeProgress(data)}`);
    case 'offsetsCommitted':
      return createSentence('detail', `${name(data.consumer)} commits ${formatOffsets(data.offsets) || 'nothing new'}`);
    case 'commitRefused':
      return createSentence('trouble', `the commit of ${name(data.consumer)} is refused: ${REFUSALS[data.error]}`);
    case 'leaseTaken':
      return data.from === undefined
        ? createSentence(
            'milestone',
            `${name(data.consumer)} takes the free lease of ${formatPartition(data.partition)}`,
          )
        : createSentence(
            'trouble',
            `${name(data.consumer)} takes the lease of ${formatPartition(data.partition)} from ${name(data.from)}`,
          );
    case 'leasesFreed':
      return data.reason === 'expired'
        ? createSentence(
            'trouble',
            `${name(data.consumer)} has not renewed in time, and loses ${formatLeases(data.partitions)}`,
          )
        : createSentence('milestone', `${name(data.consumer)} releases ${formatLeases(data.partitions)}`);
    case 'checkpointRefused':
      return createSentence('trouble', `the checkpoint of ${name(data.consumer)} is refused: it has lost its lease`);
    case 'offsetsReset':
      return createSentence('action', `the group is reset to ${formatOffsets(data.offsets)}`);
    case 'positionReset':
      return createSentence(
        'trouble',
        `offset ${data.from} is not in ${formatPartition(data.partition)} any more, so ${name(address)} jumps to the ${data.to} offset, ${data.offset}`,
      );
    case 'pollFailed':
      return createSentence(
        'trouble',
        `the poll of ${name(address)} fails: ${formatOffsets([data])} is not in the log`,
      );
    default:
      return undefined;
  }
}

export const describeProgress = ({ doneCount, batchSize }: Entry<'pollIntervalExceeded'>['data']): string =>
  `with ${doneCount} of ${formatCounted(batchSize, 'record')} processed`;

function describeGeneration({ generation, assignment, withheld }: Entry<'rebalanceCompleted'>['data']): string {
  const shares = assignment.map(({ consumer, partitions }) => `${name(consumer)} has ${formatPartitions(partitions)}`);
  const rest = withheld.length === 0 ? [] : [`${formatPartitions(withheld)} must be given up first`];
  return `generation ${generation} begins: ${[...shares, ...rest].join('; ') || 'the group has no members'}`;
}
