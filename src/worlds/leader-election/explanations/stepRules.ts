import type { StepRules } from '../../../narration/stepRules.ts';
import { SHARED_BOOKKEEPING_FIELDS, SHARED_COUNTERS } from '../../shared/explanations/steps.ts';
import type { LeaderElection } from '../model/types.ts';

export const stepRules: StepRules<LeaderElection> = {
  describe({ kind, address, data }, { name }) {
    if (kind !== 'messageSent') return undefined;
    const { message, to } = data;
    switch (message.kind) {
      case 'denied':
        return `${name(address)} refuses ${name(to)} the lease${message.holder ? `, because ${name(message.holder)} holds it` : ''}`;
      case 'renewed':
        return `${name(address)} renews the lease of ${name(to)} (revision ${message.revision})`;
      case 'lost':
        return `${name(address)} refuses to renew the lease, because ${name(to)} no longer holds it`;
      case 'checked':
        return `${name(address)} tells ${name(to)} that it ${message.holds ? 'still' : 'no longer'} holds the lease`;
      case 'answer':
        return `${name(address)} tells ${name(to)} to stand back, because it has the higher number`;
      default:
        return undefined;
    }
  },
  // This world is about who may assign a job, so the rest of a job's way is routine.
  isRoutine: ({ kind, data }) =>
    kind === 'effectApplied'
      ? data.times === 1
      : ['itemCreated', 'itemAcknowledged', 'jobAssigned', 'workStarted', 'workSucceeded', 'leaseRenewed'].includes(
          kind,
        ),
  counters: [...SHARED_COUNTERS, 'Writes accepted', 'Writes refused', 'Submitted', 'Assigned'],
  bookkeepingFields: [...SHARED_BOOKKEEPING_FIELDS, 'number', 'sentAt'],
};
