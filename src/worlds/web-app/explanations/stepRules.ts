import type { StepRules } from '#engine/narration/stepRules.ts';
import { BALANCER, listRequestIds, USERS, WORKERS } from '../model/protocol/messages.ts';
import type { Kind, WebApp } from '../model/types.ts';

/** A healthy request has a dozen entries. *Step* stops only where it begins, calls another part and ends. */
const ROUTINE_KINDS: readonly Kind[] = [
  'messageSent',
  'cacheRead',
  'queryStarted',
  'queryFinished',
  'paymentFinished',
  'requestHandled',
];

const PASSIVE_KINDS: readonly Kind[] = ['requestAnswered', 'jobsImported'];

export const stepRules: StepRules<WebApp> = {
  describe({ kind, address, data }, { name, entries }) {
    // A user who is still waiting records the response in a further entry.
    if (kind === 'messageDelivered' && address === USERS && data.message.kind === 'response' && entries.length === 1)
      return `a response to request ${data.message.request.id} arrives, but its user has stopped waiting for it`;
    if (kind !== 'messageSent') return undefined;
    const { message, to } = data;
    if (message.kind === 'request' && address === BALANCER)
      return `request ${message.request.id} goes to ${name(to)}, because it’s that server’s turn`;
    if (message.kind === 'job') return `${name(address)} gives job ${message.jobId} to ${name(to)}`;
    if (message.kind === 'call' && address === WORKERS)
      return `${name(address)} asks ${name(to)} to save job ${message.request.id}`;
    return undefined;
  },
  findReason: ({ kind }) => (kind === 'callTimedOut' ? 'the call has timed out' : undefined),
  isRoutine: ({ kind, data }) => ROUTINE_KINDS.includes(kind) && !('isWasted' in data && data.isWasted),
  isPassive: ({ kind }) => PASSIVE_KINDS.includes(kind),
  listJobIds: listRequestIds,
  counters: ['Requests', 'Requests passed on', 'Calls received'],
  bookkeepingFields: ['thread'],
};
