import { capitalize } from '#common/utils/text.ts';
import type { StreamsMessage } from '../model/protocol/messages.ts';
import { formatOffsets, formatPartitions, formatRecords } from './wording.ts';

export const FORWARD_TARGETS = { retryTopic: 'the retry topic', deadLetters: 'the dead-letter topic' } as const;

/** What a message says, for use within a sentence. */
export function describeMessage(message: StreamsMessage): string {
  switch (message.kind) {
    case 'submit':
      return `upload of record ${message.item.id}`;
    case 'submitted':
      return `record ${message.itemId} is in the log`;
    case 'submissionRefused':
      return `record ${message.itemId} is refused`;
    case 'fetch':
      return `fetch from ${formatOffsets(message.positions)}`;
    case 'records':
      return message.records.length === 0
        ? 'no new records'
        : `a batch with ${formatRecords(message.records.map(({ itemId }) => itemId))}`;
    case 'outOfRange':
      return `offset out of range in ${formatPartitions(message.ranges.map(({ partition }) => partition))}`;
    case 'forward':
      return `copy record ${message.record.itemId} to ${FORWARD_TARGETS[message.to]}`;
    case 'forwarded':
      return `record ${message.itemId} is copied`;
    case 'store':
      return `result of record ${message.itemId}${message.position ? ', with its offset' : ''}`;
    case 'stored':
      return `result of record ${message.itemId} confirmed`;
    case 'join':
      return message.generation === undefined ? 'request to join the group' : 'request to rejoin the group';
    case 'joined':
      return `you get ${formatPartitions(message.offsets.map(({ partition }) => partition))} in generation ${message.generation}`;
    case 'renewLeases':
      return 'renew my leases, and take my share';
    case 'releaseLeases':
      return 'release my leases';
    case 'leases':
      return `you hold ${formatPartitions(message.offsets.map(({ partition }) => partition))}`;
    case 'leaseLost':
      return 'commit refused: lease lost';
    case 'heartbeat':
      return 'heartbeat';
    case 'commit':
      return `commit of ${formatOffsets(message.offsets) || 'no offsets'}`;
    case 'leave':
      return message.reason === 'closed' ? 'leaving the group' : 'leaving the group: max poll interval exceeded';
    case 'ok':
      return `${message.request} accepted`;
    case 'rebalanceInProgress':
      return 'a rebalance has begun: rejoin';
    case 'unknownMember':
      return `${message.request} refused: not a member`;
    case 'illegalGeneration':
      return `${message.request} refused: old generation`;
  }
}

/** A message's summary in the Messages view and the stage's menu. */
export const formatStreamsMessage = (message: StreamsMessage): string => capitalize(describeMessage(message));
