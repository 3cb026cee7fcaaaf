import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { StageAction } from '#engine/simulation/scenarios/types.ts';
import { deployAction } from '../../common/model/plannedStop.ts';
import { distributionKernelWorld } from './kernelWorld.ts';
import { getParameter } from './parameters.ts';
import { getWorkerNumber } from './protocol/index.ts';
import type { Distribution, View } from './types.ts';

const workers = getParameter('workers');
const MAX_WORKERS = workers.kind === 'number' ? workers.max : 0;

/**
 * A fault is most visible on this worker. Returns an address, not a role, so that both sides of a comparison target the
 * same one.
 */
const getBusiestWorker = (view: View): string | undefined =>
  distributionKernelWorld.resolveRole('longest-queue', view, () => 0);

/** The buttons and sliders on the stage. */
export const distributionActions: readonly StageAction<Distribution>[] = [
  {
    id: 'slow-worker',
    kind: 'press',
    label: 'Slow down a worker',
    icon: 'pause',
    sentence: 'Makes the worker with the longest queue take four times as long for each job.',
    getDisabledReason: (view) =>
      getBusiestWorker(view) === undefined ? 'No worker is running.' : 'The busiest worker is already slow.',
    command(view) {
      const target = getBusiestWorker(view);
      return target === undefined || view.process(target)!.slowFactor > 1
        ? undefined
        : { do: 'slow', target, factor: 4 };
    },
  },
  {
    id: 'kill-worker',
    kind: 'press',
    label: 'Kill a worker',
    icon: 'kill',
    sentence: 'Takes down the machine of the worker with the longest queue. Its jobs are lost.',
    key: 'K',
    getDisabledReason: () => 'No worker is running.',
    command(view) {
      const target = getBusiestWorker(view);
      return target === undefined ? undefined : { do: 'crash', target };
    },
  },
  {
    id: 'break-worker',
    kind: 'press',
    label: 'Break a worker',
    icon: 'fail',
    sentence: 'Makes a worker fail every job from now on.',
    getDisabledReason: () => 'This button spares worker 1, and no other worker is left to break.',
    command(view) {
      const broken = view.parameters.brokenWorkers;
      const next = getProcesses(view, 'worker')
        .map(({ address }) => getWorkerNumber(address))
        .find((number) => number > 1 && !broken.includes(number));
      return next === undefined
        ? undefined
        : { do: 'set', parameter: 'brokenWorkers', value: [...broken, next].toSorted((a, b) => a - b) };
    },
  },
  deployAction,
  {
    id: 'jobs',
    kind: 'parameter',
    label: 'Load',
    icon: 'add',
    sentence: 'How many jobs are uploaded each second.',
    parameter: 'arrivalRatePerSecond',
  },
  {
    id: 'limit',
    kind: 'parameter',
    label: 'Concurrency limit',
    icon: 'lose',
    sentence: 'The load balancer accepts a job only while fewer than this many are unfinished.',
    parameter: 'openJobsLimit',
    max: 20,
  },
  {
    id: 'budget',
    kind: 'parameter',
    label: 'Retry budget',
    icon: 'redrive',
    sentence: 'Limits the clients’ retries to this share of their answered jobs.',
    parameter: 'retryBudget',
  },
  {
    id: 'add-worker',
    kind: 'press',
    label: 'Add a worker',
    icon: 'add',
    sentence: 'One more worker joins.',
    getDisabledReason: () => `You can’t have more than ${MAX_WORKERS} workers.`,
    command({ parameters }) {
      const value = parameters.workers + 1;
      return value > MAX_WORKERS ? undefined : { do: 'set', parameter: 'workers', value };
    },
  },
  {
    id: 'video-every',
    kind: 'parameter',
    label: 'One video in',
    icon: 'add',
    sentence: 'One job in this many is a video.',
    parameter: 'bigJobEvery',
  },
  {
    id: 'check-interval',
    kind: 'parameter',
    label: 'Check every',
    icon: 'pause',
    sentence: 'How often the load balancer asks each worker whether it’s healthy.',
    parameter: 'healthCheckMs',
  },
  {
    id: 'check-threshold',
    kind: 'parameter',
    label: 'Failures in a row',
    icon: 'fail',
    sentence: 'After this many failed checks in a row, a worker gets no more jobs.',
    parameter: 'unhealthyAfter',
  },
  {
    id: 'send-job',
    kind: 'press',
    label: 'Send a job',
    icon: 'add',
    sentence: 'A client sends one more job.',
    command: () => ({ do: 'submit', inSequence: true }),
  },
];
