import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { fixSwitch } from '#engine/simulation/scenarios/fixRows.ts';
import type { PlaygroundSlider } from '#engine/simulation/scenarios/sliders.ts';
import { withRareHarms } from '../../../common/picture/outcome.ts';
import { findButton, jobTimeSlider, loadSlider } from '../../../common/picture/playgroundControls.ts';
import type { PlaygroundButton, Setup } from '../../../common/picture/setup.ts';
import type { DistributionMetricId } from '../../model/metrics/index.ts';
import type { Params } from '../../model/parameters.ts';
import { getWorkerNumber } from '../../model/protocol/addresses.ts';
import type { Distribution, View } from '../../model/types.ts';
import { distributionActions } from '../../model/userActions.ts';
import { CONCURRENCY_LIMIT, clientOutcomes, failed, HARMS, lost, workersSlider } from './common.ts';
import { unevenWorkersDares } from './dares.ts';

/** The two differ, so that the faults can be told apart. */
const FIRST_SLOW_WORKER = 3;
const BROKEN_WORKER = 2;

/** The slowest worker that hasn't crashed, so that the slider also shows what the Slow tool did. */
function findSlowWorker(view: View) {
  const workers = getProcesses(view, 'worker').filter(({ status }) => status !== 'crashed');
  const usual = workers.find(({ address }) => getWorkerNumber(address) === FIRST_SLOW_WORKER) ?? workers.at(-1);
  return (
    usual && workers.reduce((slowest, worker) => (worker.slowFactor > slowest.slowFactor ? worker : slowest), usual)
  );
}

const slowWorkerSlider: PlaygroundSlider<Distribution> = {
  id: 'slow',
  label: 'Slow worker',
  read: (view) => ({ value: findSlowWorker(view)?.slowFactor ?? 1, min: 1, max: 8, step: 1 }),
  format: (factor) => (factor === 1 ? 'none' : `${factor}×`),
  commands(factor, view) {
    const target = findSlowWorker(view)?.address;
    return target === undefined ? [] : [{ do: 'slow', target, factor }];
  },
};

const hasBrokenWorker = ({ parameters }: View): boolean => parameters.brokenWorkers.length > 0;

const BREAK_LABEL = `Break worker ${BROKEN_WORKER}`;

/** A link or a scenario may have broken any workers. */
function getBreakLabel({ parameters: { brokenWorkers } }: View): string {
  if (brokenWorkers.length === 0) return BREAK_LABEL;
  return brokenWorkers.length === 1 ? `Repair worker ${brokenWorkers[0]}` : `Repair ${brokenWorkers.length} workers`;
}

const breakButton: PlaygroundButton<Distribution> = {
  id: 'break-worker-2',
  kind: 'press',
  label: BREAK_LABEL,
  icon: 'fail',
  sentence: 'A broken worker fails every job immediately.',
  isOn: hasBrokenWorker,
  getCurrentLabel: getBreakLabel,
  getDisabledReason: () => `There is no worker ${BROKEN_WORKER}.`,
  command(view) {
    if (hasBrokenWorker(view)) return { do: 'set', parameter: 'brokenWorkers', value: [] };
    if (view.parameters.workers < BROKEN_WORKER) return undefined;
    return { do: 'set', parameter: 'brokenWorkers', value: [BROKEN_WORKER] };
  },
};

/** The client timeout of `sandbox-balancer`, whose released links switch load shedding on and off. */
const SHORT_TIMEOUT_MS = 3_000;

/** Load shedding is the topic of *Overload*. Here it is shown only if it is on, or if the clients are as impatient as there. */
function showsLoadShedding({ whenFull, openJobsLimit, clientTimeoutMs }: Params): boolean {
  const hasShortTimeout = clientTimeoutMs > 0 && clientTimeoutMs <= SHORT_TIMEOUT_MS;
  return whenFull === 'refuse' && (openJobsLimit > 0 || hasShortTimeout);
}

export const unevenWorkers: Setup<Distribution, DistributionMetricId> = {
  preset: 'sandbox-uneven',
  mainSliderId: 'slow',
  summary: 'A load balancer spreads the incoming jobs over several workers.',
  system: 'A load balancer shares the clients’ jobs among several workers.',
  matchesSummary: ({ workers }) => workers > 1,
  normalDay: ['arrivalRatePerSecond', 'workers', 'processingMs', 'clientTimeoutMs', 'maxAttempts'],
  buttons: [findButton(distributionActions, 'kill-worker'), breakButton],
  sliders: [
    loadSlider({ min: 0, max: 8, step: 0.5 }),
    slowWorkerSlider,
    workersSlider(3),
    jobTimeSlider({ min: 500, max: 4_000, step: 250 }),
  ],
  fixes: [
    {
      id: 'policy',
      label: 'Policy',
      against: 'slow workers',
      about: 'The policy decides which worker gets each job.',
      options: [
        { id: 'round-robin', label: 'Round robin', values: { dispatchPolicy: 'roundRobin' } },
        {
          id: 'least',
          label: 'Least outstanding requests',
          subject: 'Routing by least outstanding requests',
          purpose: 'Least outstanding requests avoids a slow worker. It can’t avoid one that fails fast.',
          values: { dispatchPolicy: 'leastBusy' },
          improves: ['gaveUp', 'oldestWaitMs'],
          worsens: ['failures'],
          fixIds: ['least-outstanding'],
        },
        {
          id: 'stealing',
          label: 'Work stealing',
          purpose:
            'Work stealing lets idle workers take jobs from a busy one. It can’t avoid a worker that fails fast.',
          values: { dispatchPolicy: 'workStealing' },
          improves: ['gaveUp', 'oldestWaitMs'],
          worsens: ['failures'],
          fixIds: ['work-stealing'],
        },
        {
          id: 'shared',
          label: 'Shared queue',
          subject: 'The shared queue',
          purpose: 'A shared queue keeps new jobs from waiting behind a slow worker. It can’t avoid a failing one.',
          values: { dispatchPolicy: 'sharedQueue' },
          improves: ['gaveUp', 'oldestWaitMs'],
          worsens: ['failures'],
          fixIds: ['shared-queue'],
        },
      ],
    },
    fixSwitch({
      id: 'health',
      label: 'Health checks',
      isPlural: true,
      purpose: 'Health checks find a worker that doesn’t answer in time. They miss one that only fails its jobs.',
      against: 'a crashed worker',
      values: { healthCheckMs: [0, 1_000] },
      improves: ['lost', 'gaveUp', 'failures'],
      fixIds: ['health-checks', 'health-checks-and-retries'],
    }),
    {
      id: 'breaker',
      label: 'Circuit breaker',
      against: 'errors, timeouts',
      options: [
        { id: 'off', label: 'Off', values: { breakerFailures: 0 } },
        {
          id: 'on',
          label: 'On',
          subject: 'The circuit breaker',
          strength: 2,
          purpose: 'A circuit breaker keeps new jobs away from a failing worker. Jobs already queued there stay.',
          values: { breakerFailures: 2, breakerTimeoutMs: 3_000 },
          onLeave: { breakerTimeoutMs: 0 },
          improves: ['failures', 'lost', 'gaveUp'],
          // Under overload, it opens for busy workers too.
          worsens: ['oldestWaitMs', 'gaveUp'],
          fixIds: ['circuit-breaker'],
        },
        {
          id: 'errors-only',
          label: 'Errors only',
          subject: 'The circuit breaker',
          purpose: 'With “Errors only”, the circuit breaker avoids a worker that returns errors. It ignores timeouts.',
          values: { breakerFailures: 2, breakerTimeoutMs: 0 },
          improves: ['failures'],
          fixIds: ['circuit-breaker'],
          isUnlisted: true,
        },
      ],
    },
    fixSwitch({
      id: 'limit',
      label: 'Load shedding',
      purpose: 'Load shedding rejects new jobs when too many are in flight. It doesn’t add capacity.',
      against: 'overload',
      values: { openJobsLimit: [0, CONCURRENCY_LIMIT] },
      improves: ['gaveUp'],
      worsens: ['turnedAway'],
      fixIds: ['shed-load'],
      appliesTo: showsLoadShedding,
    }),
  ],
  outcomes: withRareHarms([...clientOutcomes, failed, lost], HARMS),
  dares: unevenWorkersDares,
};
