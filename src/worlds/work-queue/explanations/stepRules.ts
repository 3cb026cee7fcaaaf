import type { StepContext, StepRules } from '#engine/narration/stepRules.ts';
import type { EntryOf, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { SHARED_BOOKKEEPING_FIELDS, SHARED_COUNTERS } from '../../common/explanations/steps.ts';
import type { DeleteReason, WorkQueueMessage } from '../model/protocol/messages.ts';
import type { WorkQueue } from '../model/types.ts';

type Context = StepContext<WorkQueue>;

const ACKNOWLEDGED_WHEN: Readonly<Record<DeleteReason, string>> = {
  done: '',
  beforeWork: ' before starting the work',
  givenUp: ' after its last attempt failed',
};

/** What the sender does, as a sentence's predicate. */
function describeSend(message: WorkQueueMessage, to: string): string | undefined {
  if (message.kind === 'call') return `calls ${to} for job ${message.itemId}`;
  if (message.kind === 'store') return `sends the result of job ${message.itemId} to ${to}`;
  return message.kind === 'delete' && message.why === 'done' ? `acknowledges job ${message.itemId}` : undefined;
}

function getRefusalReason({ address, data }: EntryOf<WorkQueue, 'callArrived'>, { view }: Context): string {
  if (data.isOverRate) return 'the call exceeds its rate limit';
  return view.process(address)!.state === 'outage'
    ? 'it has an outage'
    : 'it is already serving as many calls as it can';
}

/** The photo store decides when a call arrives, and only sends its refusal when the timer fires. */
const isDelayedRefusal = ({ kind }: TraceEntry<WorkQueue>, { entries }: Context): boolean =>
  kind === 'callRefused' && entries[0]!.kind === 'timerFired';

export const stepRules: StepRules<WorkQueue> = {
  describe(entry, context) {
    const { kind, address, data } = entry;
    const { name } = context;
    switch (kind) {
      case 'messageSent': {
        const action = describeSend(data.message, name(data.to));
        return action && `${name(address)} ${action}`;
      }
      case 'itemDeleted':
        return `${name(address)} removes job ${data.itemId}, because ${name(data.by)} has acknowledged it${ACKNOWLEDGED_WHEN[data.why]}`;
      case 'itemEnqueued':
        return data.redriven ? `job ${data.itemId} is back in the queue, because it was redriven` : undefined;
      case 'workFinished':
        return (
          data.awaitsBatch &&
          `${name(address)} finishes job ${data.itemId}, but will acknowledge it with the rest of its batch`
        );
      case 'deliveryAbandoned':
        return `${name(address)} drops job ${data.itemId}, because the queue didn’t confirm the acknowledgement`;
      case 'staleReceiptRefused':
        if (data.operation !== 'delete') return undefined;
        return `${name(address)} doesn’t let ${name(data.from)} acknowledge job ${data.itemId}, because ${name(data.from)}’s receipt is no longer valid`;
      case 'visibilityExpired':
        return `${name(address)} makes job ${data.itemId} visible again, because its visibility timeout ran out without an acknowledgement from ${name(data.holder)}`;
      case 'callArrived':
        if (data.serves) return `${name(address)} accepts ${name(data.from)}’s call for job ${data.itemId}`;
        return `${name(address)} refuses ${name(data.from)}’s call for job ${data.itemId}, because ${getRefusalReason(entry, context)}`;
      default:
        return undefined;
    }
  },
  findReason: ({ kind, data }, { name }) => (kind === 'itemReleased' ? `${name(data.by)} has released it` : undefined),
  isRoutine: (entry, context) =>
    entry.kind === 'callArrived'
      ? entry.data.serves
      : entry.kind === 'itemAcknowledged' || isDelayedRefusal(entry, context),
  isPassive: (entry, context) =>
    ['outageBegan', 'outageEnded', 'signalIgnored'].includes(entry.kind) || isDelayedRefusal(entry, context),
  findRequester: ({ kind, data }) => (kind === 'visibilityChanged' ? data.by : undefined),
  counters: [...SHARED_COUNTERS, 'Deleted', 'Failures', 'Calls', 'Refused'],
  bookkeepingFields: [...SHARED_BOOKKEEPING_FIELDS, 'requestId', 'messageId', 'lastDelayMs', 'beat', 'letterId'],
};
