import type { StepRules } from '../../../narration/stepRules.ts';
import { SHARED_BOOKKEEPING_FIELDS, SHARED_COUNTERS } from '../../shared/explanations/steps.ts';
import type { WorkQueue } from '../model/types.ts';

export const stepRules: StepRules<WorkQueue> = {
  describe({ kind, address, data }, { name, entries }) {
    if (
      kind === 'itemDeleted' &&
      entries.some(
        (entry) =>
          entry.kind === 'messageDelivered' &&
          entry.data.message.kind === 'delete' &&
          entry.data.message.why === 'done',
      )
    )
      return `${name(address)} removes job ${data.itemId}, because its worker has acknowledged it`;
    if (kind !== 'messageSent') return undefined;
    const { message, to } = data;
    if (message.kind === 'call') return `${name(address)} calls ${name(to)} for job ${message.itemId}`;
    if (message.kind === 'store') return `${name(address)} sends the result of job ${message.itemId} to ${name(to)}`;
    if (message.kind === 'delete' && message.why === 'done')
      return `${name(address)} acknowledges job ${message.itemId}`;
    return undefined;
  },
  isRoutine: ({ kind }) => kind === 'itemAcknowledged',
  counters: [...SHARED_COUNTERS, 'Deleted', 'Failures', 'Calls', 'Refused'],
  bookkeepingFields: [...SHARED_BOOKKEEPING_FIELDS, 'requestId', 'messageId', 'lastDelayMs', 'beat', 'letterId'],
};
