import type { StepRules } from '../../../narration/stepRules.ts';
import { SHARED_BOOKKEEPING_FIELDS, SHARED_COUNTERS } from '../../shared/explanations/steps.ts';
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
  counters: [...SHARED_COUNTERS, 'Appended', 'Still in the logs', 'Retries'],
  bookkeepingFields: [...SHARED_BOOKKEEPING_FIELDS, 'readMicros'],
};
