import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address, CommandOf, ParamName, WorldView } from '#engine/simulation/kernel/types.ts';
import { createSetParameterAction } from '#engine/simulation/scenarios/parameterActions.ts';
import type { StageAction } from '#engine/simulation/scenarios/types.ts';
import { deployAction } from '../../common/model/plannedStop.ts';
import { workQueueKernelWorld } from './kernelWorld.ts';
import { workQueueParameters } from './parameters.ts';
import type { WorkQueue } from './types.ts';

/** Actions target an address, not a role, so that a comparison hits the same worker on both sides. */
const resolveRole = (role: string, view: WorldView<WorkQueue>): Address | undefined =>
  workQueueKernelWorld.resolveRole(role, view, () => 0);

const workers = workQueueParameters.find(({ name }) => name === ('workers' satisfies ParamName<WorkQueue>))!;
const MAX_WORKERS = workers.kind === 'number' ? workers.max : 0;

const IMPORT_SIZE = 20;

export const isStoreDown = (view: WorldView<WorkQueue>): boolean => getProcess(view, 'photo-store')?.state === 'outage';

/** The command that brings the photo store back, however it went down. */
export function findStoreRecovery(view: WorldView<WorkQueue>): CommandOf<WorkQueue> | undefined {
  const store = getProcess(view, 'photo-store');
  if (store?.status === 'crashed') return { do: 'restart', target: store.address };
  if (store?.status === 'paused') return { do: 'resume', target: store.address };
  return isStoreDown(view) ? { do: 'recover' } : undefined;
}

/** The buttons and sliders on the stage. */
export const workQueueActions: readonly StageAction<WorkQueue>[] = [
  {
    id: 'kill-worker',
    kind: 'press',
    label: 'Kill a worker',
    icon: 'kill',
    sentence: 'Kills a worker, a busy one if possible. The worker loses everything it had in memory.',
    key: 'K',
    getDisabledReason: () => 'No worker is running.',
    command(view) {
      const target = resolveRole('busy-worker', view) ?? resolveRole('idle-worker', view);
      return target === undefined ? undefined : { do: 'crash', target };
    },
  },
  {
    id: 'add-worker',
    kind: 'press',
    label: 'Add a worker',
    icon: 'add',
    sentence: 'Adds one more worker.',
    getDisabledReason: () => `You can’t have more than ${MAX_WORKERS} workers.`,
    command({ parameters }) {
      const value = parameters.workers + 1;
      return value > MAX_WORKERS ? undefined : { do: 'set', parameter: 'workers', value };
    },
  },
  {
    id: 'fails',
    kind: 'parameter',
    label: 'Failure rate',
    icon: 'fail',
    sentence: 'How likely an attempt is to fail.',
    parameter: 'failureProbability',
  },
  {
    id: 'outage',
    kind: 'press',
    label: 'Start an outage',
    icon: 'outage',
    sentence: 'During an outage, the photo store refuses every call.',
    getCurrentLabel: (view) => (findStoreRecovery(view) ? 'End the outage' : 'Start an outage'),
    getDisabledReason: () => 'This run has no photo store.',
    command(view) {
      if (getProcess(view, 'photo-store') === undefined) return undefined;
      return findStoreRecovery(view) ?? { do: 'outage' };
    },
  },
  {
    id: 'redrive',
    kind: 'press',
    label: 'Redrive',
    icon: 'redrive',
    sentence: 'Sends all dead letters back to the queue.',
    getDisabledReason: () => 'No dead letter is waiting to be sent back.',
    command(view) {
      const command = { do: 'redrive' } as const;
      return 'missed' in workQueueKernelWorld.perform(command, view, () => 0) ? undefined : command;
    },
  },
  createSetParameterAction(
    {
      id: 'backoff',
      label: 'Use backoff',
      icon: 'redrive',
      sentence: 'From now on, a worker waits longer before each attempt.',
    },
    'retryStrategy',
    'exponential',
  ),
  createSetParameterAction(
    {
      id: 'dead-letters',
      label: 'Use dead letters',
      icon: 'add',
      sentence: 'From now on, a job that keeps failing goes to the dead-letter queue instead of being deleted.',
    },
    'maxReceiveCount',
    5,
  ),
  deployAction,
  createSetParameterAction(
    {
      id: 'longer-grace',
      label: 'Extend grace period',
      icon: 'add',
      sentence: 'From the next SIGTERM on, a worker has 90 seconds before it is killed.',
    },
    'gracePeriodMs',
    90_000,
  ),
  createSetParameterAction(
    {
      id: 'forward-signal',
      label: 'Forward SIGTERM',
      icon: 'add',
      sentence: 'From the next SIGTERM on, a worker stops fetching jobs, finishes the ones it has and exits.',
    },
    'onTerminate',
    'finish',
  ),
  createSetParameterAction(
    {
      id: 'per-job-failures',
      label: 'Fail per job',
      icon: 'add',
      sentence: 'From the next batch on, each job is deleted as soon as it is done.',
    },
    'batchFailure',
    'perJob',
  ),
  {
    id: 'job-time',
    kind: 'parameter',
    label: 'Job time',
    icon: 'pause',
    sentence: 'How long each job takes. Jobs that have already started aren’t affected.',
    parameter: 'processingMs',
    max: 5_000,
  },
  createSetParameterAction(
    {
      id: 'deploy-fix',
      label: 'Deploy the fix',
      icon: 'add',
      sentence: 'From now on, the workers run new code that can handle the poison messages.',
    },
    'poisonMended',
    true,
  ),
  {
    id: 'bulk-import',
    kind: 'press',
    label: 'Import in bulk',
    icon: 'add',
    sentence: `One tenant submits ${IMPORT_SIZE} jobs in one go.`,
    command: () => ({ do: 'bulkImport', count: IMPORT_SIZE }),
  },
  {
    id: 'burst',
    kind: 'parameter',
    label: 'Burst',
    icon: 'add',
    sentence:
      'How many jobs the queue can deliver in one burst after a quiet period. This only applies if it has a dispatch rate.',
    parameter: 'dispatchBurst',
  },
];
