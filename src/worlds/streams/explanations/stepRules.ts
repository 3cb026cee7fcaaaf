import type { StepRules } from '#engine/narration/stepRules.ts';
import { SHARED_BOOKKEEPING_FIELDS, SHARED_COUNTERS } from '../../common/explanations/steps.ts';
import { formatPartition } from '../model/protocol/records.ts';
import type { Streams } from '../model/types.ts';

export const stepRules: StepRules<Streams> = {
  describe({ kind, address, data }, { name }) {
    if (kind !== 'messageSent') return undefined;
    const { message, to } = data;
    if (message.kind === 'commit') return `${name(address)} asks to commit its offsets`;
    return message.kind === 'rebalanceInProgress'
      ? `${name(address)} tells ${name(to)} to rejoin, because a rebalance has begun`
      : undefined;
  },
  findReason({ kind, data }, { name }) {
    if (kind === 'recordAppended') return `its key “${data.recordKey}” hashes to that partition`;
    if (kind === 'recordSkipped') return 'it is set to skip records that fail';
    if (kind === 'partitionBlocked') return 'a partition’s records are processed in order';
    return kind === 'leaseTaken' && data.from ? `${name(data.from)} had at least two more leases` : undefined;
  },
  isRoutine: ({ kind }) => kind === 'itemCreated' || kind === 'itemAcknowledged',
  isPassive: ({ kind }) => ['itemAcknowledged', 'offsetsReset', 'jobLost'].includes(kind),
  findRequester({ kind, data }) {
    switch (kind) {
      case 'offsetsCommitted':
      case 'memberJoined':
      case 'memberReturned':
      case 'leaseTaken':
        return data.consumer;
      case 'memberRemoved':
        return data.reason === 'closed' || data.reason === 'pollTimeout' ? data.consumer : undefined;
      case 'leasesFreed':
        return data.reason === 'expired' ? undefined : data.consumer;
      case 'recordForwarded':
        return data.by;
      default:
        return undefined;
    }
  },
  describeResponse({ kind, address, data }, { name }) {
    if (kind === 'memberReturned')
      return `${name(address)} takes ${name(data.consumer)} back without a rebalance, because it’s a static member`;
    if (kind !== 'leaseTaken') return undefined;
    return `${name(address)} grants the lease of ${formatPartition(data.partition)} to ${name(data.consumer)}`;
  },
  counters: [...SHARED_COUNTERS, 'Appended', 'Still in the logs', 'Retries'],
  bookkeepingFields: [...SHARED_BOOKKEEPING_FIELDS, 'readMicros'],
};
