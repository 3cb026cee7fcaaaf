import { formatCounted } from '#common/format/format.ts';
import type { StepContext, StepRules } from '#engine/narration/stepRules.ts';
import { SHARED_BOOKKEEPING_FIELDS, SHARED_COUNTERS } from '../../common/explanations/steps.ts';
import { CHOOSE_WORKER } from '../model/protocol/rules.ts';
import type { Distribution, Entry } from '../model/types.ts';

type Context = StepContext<Distribution>;

function getDispatchReason(
  { policy, to, had, looked, connection }: Entry<'jobDispatched'>['data'],
  { name }: Context,
): string {
  switch (policy) {
    case 'leastBusy':
      return `no worker in rotation has fewer unfinished jobs (it has ${had})`;
    case 'sharedQueue':
      return `${name(to)} is free and this job is next in the queue`;
    case 'twoChoices': {
      if (looked === undefined) return 'no other worker is in rotation';
      const picks = looked.map(
        ({ worker, unfinished }) => `worker ${worker} has ${formatCounted(unfinished, 'unfinished job')}`,
      );
      return `of two random picks, ${picks.join(' and ')}`;
    }
    case 'leastAllocated':
    case 'mostAllocated':
      return `no node with room for it has ${policy === 'leastAllocated' ? 'more' : 'fewer'} free CPUs`;
    case 'connection':
      return `connection ${connection} is still open and leads there`;
    case 'random':
      return `${name(to)} was picked at random`;
    case 'byHand':
      return `you picked ${name(to)}`;
    case 'roundRobin':
    case 'workStealing':
      return `it’s ${name(to)}’s turn`;
    case CHOOSE_WORKER.name:
      return `this run’s rule picked ${name(to)}`;
  }
}

function getAdmissionReason({ open, limit }: Entry<'jobHeldBack'>['data'], { hasCustomRule }: Context): string {
  const load = `it has ${formatCounted(open, 'unfinished job')}`;
  // A learner's rule may replace the limit.
  return hasCustomRule || limit === 0 ? load : `${load} and its limit is ${limit}`;
}

export const stepRules: StepRules<Distribution> = {
  describe({ kind, address, data }, context) {
    const { name, entries, view } = context;
    switch (kind) {
      case 'jobDispatched':
        return `job ${data.itemId} goes to ${name(data.to)}, because ${getDispatchReason(data, context)}`;
      case 'jobRefused':
        return `${name(address)} rejects job ${data.itemId}, because ${data.hasNoWorker ? 'no worker is ready' : getAdmissionReason(data, context)}`;
      case 'jobHeldBack':
        return `${name(address)} makes job ${data.itemId} wait outside, because ${getAdmissionReason(data, context)}`;
      case 'breakerOpened': {
        const limit = formatCounted(view.parameters.breakerFailures, 'failure');
        const reason = data.isAgain ? 'its test job has failed' : `it has reached the limit of ${limit} in a row`;
        return `the circuit breaker takes ${name(data.worker)} out of rotation, because ${reason}`;
      }
      case 'breakerClosed':
        return `the circuit breaker of ${name(data.worker)} closes, because its test job has succeeded`;
      case 'clientGaveUp':
        return data.isOverBudget
          ? undefined
          : `the client of job ${data.itemId} gives up, because no answer came in time. Nobody tells the workers`;
      case 'workFinished':
        return `${name(address)} finishes job ${data.itemId}`;
      case 'messageDelivered': {
        // A worker that starts or refuses the job records that in further entries.
        if (data.message.kind !== 'job' || entries.length > 1) return undefined;
        const activity = view.process(address)!.state === 'starting' ? 'still starting' : 'busy';
        return `job ${data.message.job.id} has to wait, because ${name(address)} is ${activity}`;
      }
      default:
        return undefined;
    }
  },
  findReason: ({ kind }) => (kind === 'workFailed' ? 'it was broken when it started on that job' : undefined),
  // The worker's step has already said that the job is finished.
  isRoutine: ({ kind, data }) => kind === 'effectApplied' && data.times === 1,
  isPassive: ({ kind }) => ['connectionFailed', 'checkFailed', 'replyTimedOut', 'workerRegistered'].includes(kind),
  counters: [...SHARED_COUNTERS, 'Uploaded'],
  bookkeepingFields: [...SHARED_BOOKKEEPING_FIELDS, 'check'],
};
