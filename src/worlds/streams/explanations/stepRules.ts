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
  isRoutine: ({ kind }) => kind === 'itemCreated' || kind === 'itemAcknowledged',
  counters: [...SHARED_COUNTERS, 'Appended', 'Still in the logs', 'Retries'],
  bookkeepingFields: [...SHARED_BOOKKEEPING_FIELDS, 'readMicros'],
};
