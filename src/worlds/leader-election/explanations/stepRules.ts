import type { StepContext, StepRules } from '#engine/narration/stepRules.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { SHARED_BOOKKEEPING_FIELDS, SHARED_COUNTERS } from '../../common/explanations/steps.ts';
import { isJudgedByService } from '../model/protocol/timing.ts';
import type { LeaderElection } from '../model/types.ts';

/** This world is about who may assign a job, so the rest of a job's way is routine. */
const ROUTINE_KINDS = [
  'itemCreated',
  'itemAcknowledged',
  'jobAdded',
  'jobAssigned',
  'workStarted',
  'workSucceeded',
  'leaseRenewed',
];

function getDenialReason(holder: Address | null, to: Address, { name, view }: StepContext<LeaderElection>): string {
  // This is a compare-and-set, which succeeds even while another coordinator holds the lease.
  if (!isJudgedByService(view.parameters))
    return `the lease has changed since ${name(to)} read it${holder ? `. Now ${name(holder)} holds it` : ''}`;
  return holder ? `${name(holder)} holds it` : 'the lock delay isn’t over';
}

export const stepRules: StepRules<LeaderElection> = {
  describe({ kind, address, data }, context) {
    const { name } = context;
    if (kind !== 'messageSent') return undefined;
    const { message, to } = data;
    switch (message.kind) {
      case 'denied':
        return `${name(address)} refuses ${name(to)} the lease, because ${getDenialReason(message.holder, to, context)}`;
      case 'renewed':
        return `${name(address)} renews the lease of ${name(to)} (revision ${message.revision})`;
      case 'lost':
        return `${name(address)} refuses to renew the lease, because ${message.holder === to ? `token ${message.token} is from an earlier grant` : `${name(to)} no longer holds it`}`;
      case 'checked':
        return `${name(address)} tells ${name(to)} that it ${message.holds ? 'still' : 'no longer'} holds the lease`;
      case 'answer':
        return `${name(address)} tells ${name(to)} to stop its election, because ${name(address)} has the higher number`;
      default:
        return undefined;
    }
  },
  findReason({ kind, data }, { name, entries, hasCustomRule, view: { parameters } }) {
    if (kind === 'leaderSuspected')
      return entries.some((entry) => entry.kind === 'leaseExpired')
        ? 'it has seen no renewal for a whole lease'
        : `it hasn’t heard from ${name(data.who)} in time`;
    if (kind === 'writeAccepted' && !hasCustomRule) {
      if (parameters.storageComparesRevision) return 'the write was made under the latest grant that it knows of';
      return parameters.storageChecksTokens ? 'it knew of no higher token' : 'it doesn’t check tokens';
    }
    if (kind !== 'leaseGranted') return undefined;
    if (parameters.strategy === 'session') return `${name(data.holder)} has the lowest sequence number`;
    return isJudgedByService(parameters)
      ? 'nobody else holds it'
      : `nobody has renewed or taken the lease since ${name(data.holder)} last checked`;
  },
  isRoutine: ({ kind, data }) => (kind === 'effectApplied' ? data.times === 1 : ROUTINE_KINDS.includes(kind)),
  isPassive: ({ kind }) => kind === 'suspicionWrong',
  findRequester: ({ kind, data }) => (kind === 'leaseReleased' ? data.holder : undefined),
  counters: [...SHARED_COUNTERS, 'Writes accepted', 'Writes refused', 'Submitted', 'Assigned'],
  bookkeepingFields: [...SHARED_BOOKKEEPING_FIELDS, 'number', 'sentAt'],
};
