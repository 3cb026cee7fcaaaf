import { formatExactMs } from '#common/format/duration.ts';
import { sumBy } from '#common/utils/math.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { fixSwitch } from '#engine/simulation/scenarios/fixRows.ts';
import { parameterSlider } from '#engine/simulation/scenarios/sliders.ts';
import { withRareHarms } from '../../../common/picture/outcome.ts';
import { findButton, jobTimeSlider, loadSlider } from '../../../common/picture/playgroundControls.ts';
import type { PlaygroundButton, Setup } from '../../../common/picture/setup.ts';
import type { DistributionMetricId } from '../../model/metrics/index.ts';
import type { Distribution } from '../../model/types.ts';
import { distributionActions } from '../../model/userActions.ts';
import { CONCURRENCY_LIMIT, clientOutcomes, HARMS, rejected, workersSlider } from './common.ts';
import { overloadDares } from './dares.ts';

const STALL_MS = 4_000;
const MAX_ATTEMPTS = 3;

const RETRY_FIX = {
  improves: ['gaveUp', 'turnedAway'],
  worsens: ['duplicates', 'turnedAway', 'inTime'],
  mayOnlyDelayHarm: true,
  fixIds: ['client-retries'],
} as const;

const stallButton: PlaygroundButton<Distribution> = {
  id: 'stall',
  kind: 'press',
  label: `Stall for ${formatExactMs(STALL_MS)}`,
  icon: 'pause',
  sentence: `Freezes the load balancer for ${formatExactMs(STALL_MS)}.`,
  getDisabledReason: (view) =>
    `The load balancer is ${view.process('dispatcher')?.status === 'paused' ? 'already frozen' : 'down'}.`,
  command: (view) =>
    view.process('dispatcher')?.status === 'up' ? { do: 'pause', target: 'dispatcher', forMs: STALL_MS } : undefined,
};

export const overload: Setup<Distribution, DistributionMetricId> = {
  preset: 'sandbox-overload',
  summary: 'Workers do jobs for clients, who give up if they wait too long.',
  system: 'A load balancer passes jobs to workers, and clients won’t wait for long.',
  matchesSummary: ({ workers, clientTimeoutMs }) => workers > 0 && clientTimeoutMs > 0,
  suits: ({ openJobsLimit, maxAttempts, scaleEveryMs }) => openJobsLimit > 0 || maxAttempts !== 1 || scaleEveryMs > 0,
  normalDay: ['arrivalRatePerSecond', 'workers', 'processingMs', 'clientTimeoutMs', 'maxAttempts'],
  buttons: [stallButton, findButton(distributionActions, 'kill-worker')],
  sliders: [
    loadSlider({ min: 0, max: 8, step: 0.5 }),
    jobTimeSlider({ min: 500, max: 2_000, step: 250 }),
    workersSlider(2),
    parameterSlider(
      {
        id: 'timeout',
        label: 'Client timeout',
        parameter: 'clientTimeoutMs',
        format: (ms) => (ms === 0 ? 'none' : formatExactMs(ms)),
        isWorseIfLower: true,
      },
      { min: 1_000, max: 10_000, step: 1_000 },
    ),
  ],
  fixes: [
    {
      id: 'limit',
      label: 'When full',
      against: 'overload',
      about: 'This decides what happens to a new job when too many are in flight.',
      options: [
        { id: 'off', label: 'Accept all', subject: 'Accepting every job', values: { openJobsLimit: 0 } },
        {
          id: 'shed',
          label: 'Load shedding',
          strength: 2,
          purpose: 'Load shedding rejects new jobs when too many are in flight. It doesn’t add capacity.',
          values: { whenFull: 'refuse', openJobsLimit: CONCURRENCY_LIMIT },
          improves: ['gaveUp', 'inTime'],
          worsens: ['turnedAway'],
          fixIds: ['shed-load'],
        },
        {
          id: 'hold',
          label: 'Backpressure',
          purpose: 'Backpressure keeps the workers’ queues short, but the jobs wait at the load balancer instead.',
          values: { whenFull: 'wait', openJobsLimit: CONCURRENCY_LIMIT },
          improves: ['queuedAtWorkers', 'lost'],
          worsens: ['oldestWaitMs'],
          fixIds: ['backpressure'],
        },
      ],
    },
    fixSwitch({
      id: 'scale',
      label: 'Autoscaling',
      purpose: 'Autoscaling adds workers during a lasting overload. New workers take time to start.',
      against: 'a lasting overload',
      values: { scaleEveryMs: [0, 2_000] },
      improves: ['gaveUp', 'oldestWaitMs', 'turnedAway', 'inTime'],
      worsens: ['workersUp'],
      caveat: 'You pay for the extra workers.',
      fixIds: ['more-workers'],
    }),
    {
      id: 'retry',
      label: 'Client retries',
      against: 'timeouts',
      about: 'This decides whether a client sends a failed request again, and how soon.',
      options: [
        { id: 'none', label: 'None', subject: 'Not retrying', values: { maxAttempts: 1 } },
        {
          id: 'immediate',
          label: 'Immediate',
          subject: 'Immediate retries',
          isPlural: true,
          purpose: 'Retries help after a brief fault. During an overload, they only add more work.',
          values: { backoffBaseMs: 0, jitter: 'none', maxAttempts: MAX_ATTEMPTS },
          ...RETRY_FIX,
        },
        {
          id: 'backoff',
          label: 'Backoff',
          subject: 'Retrying with backoff',
          strength: 2,
          purpose: 'Retries help after a brief fault. During an overload they add work, even with backoff.',
          values: { backoffBaseMs: 500, jitter: 'full', maxAttempts: MAX_ATTEMPTS },
          ...RETRY_FIX,
        },
      ],
    },
    fixSwitch({
      id: 'budget',
      label: 'Retry budget',
      subject: 'The retry budget',
      purpose: 'A retry budget limits how many times clients retry. It doesn’t reduce their first attempts.',
      against: 'a retry storm',
      values: { retryBudget: [0, 0.1] },
      improves: ['oldestWaitMs', 'duplicates', 'inTime'],
      worsens: ['gaveUp'],
      fixIds: ['retry-budget'],
    }),
  ],
  outcomes: [
    ...withRareHarms([...clientOutcomes, rejected], HARMS),
    {
      id: 'queuedAtWorkers',
      label: 'Queued at workers',
      kind: 'internal',
      limit: 5,
      // The metric also has the jobs that are still on their way to a worker.
      read: ({ view }) => sumBy(getProcesses(view, 'worker'), ({ data }) => data?.queue.size ?? 0),
      noun: 'queued job',
      isOverload: true,
    },
    {
      id: 'workersUp',
      label: 'Workers',
      noun: 'worker',
      kind: 'internal',
      limit: 5,
      step: 0.5,
    },
  ],
  dares: overloadDares,
};
