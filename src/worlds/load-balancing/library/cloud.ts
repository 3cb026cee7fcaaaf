import { expectBySide } from '#engine/simulation/scenarios/preset.ts';
import { distributionScenario } from './define.ts';

const NO_JOB_LOST = [
  { side: 'first', promise: 'noJobLost', is: 'kept' },
  { side: 'second', promise: 'noJobLost', is: 'kept' },
] as const;

const ONLY_FIRST_FAILS_JOBS = [
  { side: 'first', promise: 'stopFailsNoJob', is: 'broken' },
  { side: 'second', promise: 'stopFailsNoJob', is: 'kept' },
] as const;

const coldStart = distributionScenario('cold-start', {
  title: 'A request after a lull',
  watch: 'Watch the number of instances.',
  untilMs: 20_000,
  parameters: {
    service: 'cloudRun',
    dispatchPolicy: 'sharedQueue',
    workers: 1,
    arrivalRatePerSecond: 0,
    scaleEveryMs: 100,
    jobsPerWorker: 1,
    workerStartMs: 3_000,
    scaleDownAfterMs: 4_000,
    processingMs: 500,
    linkMs: 100,
    submitLinkMs: 50,
  },
  script: [0, 2_000, 10_000, 15_000].map((atMs) => ({ atMs, do: 'submit', inSequence: true })),
  compare: {
    first: { label: 'Minimum 0', parameters: { minWorkers: 0 } },
    second: { label: 'Minimum 1', parameters: { minWorkers: 1 } },
  },
  actions: ['send-job', 'jobs'],
  shownWhen: { figure: 'completions', min: 3 },
  question: 'A serverless app has had no requests for a while. What happens to the next one?',
  answers: [
    { text: 'It is fast, because nothing else is running.' },
    {
      text: 'It waits for a new instance.',
      right: true,
      because: 'By default, an idle app has no instances. The next request waits until one has started.',
    },
    { text: 'It fails with error 503.' },
  ],
  expects: [
    ...expectBySide(20_000, { coldStarts: [1, 0], longestWaitMs: [3_300, 150], workerSeconds: [17, 20] }),
    ...NO_JOB_LOST,
  ],
});

const slowStart = distributionScenario('slow-start', {
  title: 'An app that starts slowly',
  watch: 'Watch the health checks while the new task starts.',
  untilMs: 22_000,
  parameters: {
    service: 'ecs',
    dispatchPolicy: 'leastBusy',
    workers: 2,
    arrivalRatePerSecond: 2,
    processingMs: 500,
    linkMs: 100,
    healthCheckMs: 1_500,
    healthTimeoutMs: 1_000,
    unhealthyAfter: 3,
    whenUnhealthy: 'restart',
    workerStartMs: 8_000,
    checksDuringStart: true,
  },
  script: [
    { atMs: 2_000, do: 'set', parameter: 'workers', value: 3 },
    { atMs: 10_000, do: 'set', parameter: 'arrivalRatePerSecond', value: 5 },
  ],
  compare: {
    first: { label: 'No grace period', parameters: { healthGraceMs: 0 } },
    second: { label: 'Grace period of 20 s', parameters: { healthGraceMs: 20_000 } },
  },
  headline: 'failedStarts',
  actions: ['add-worker', 'kill-worker', 'jobs'],
  shownWhen: { figure: 'startsKilled', min: 3 },
  question: 'An app needs 8 s to start, but its health checks give up after 5 s. When is the app ready?',
  answers: [
    { text: 'After 8 s: the checks wait for it.' },
    { text: 'After 13 s, at its second try.' },
    {
      text: 'Never: each start is cut short.',
      right: true,
      because:
        'Without a grace period, failed checks count as soon as the app launches. Each replacement starts just as slowly, so it gets replaced too.',
    },
  ],
  expects: [...expectBySide(22_000, { startsKilled: [4, 0], longestWaitMs: [2_600, 300] }), ...NO_JOB_LOST],
});

const busyScaleIn = distributionScenario('busy-scale-in', {
  title: 'Long jobs, low load',
  watch: 'Watch the autoscaler’s load and its target.',
  untilMs: 21_000,
  headline: 'failed',
  parameters: {
    service: 'autoScalingGroup',
    dispatchPolicy: 'sharedQueue',
    workers: 3,
    minWorkers: 1,
    itemCount: 3,
    arrivalRatePerSecond: 2,
    processingMs: 12_000,
    jobsPerWorker: 2,
    scaleEveryMs: 5_000,
    scaleDownAfterMs: 0,
    gracePeriodMs: 2_000,
  },
  compare: {
    first: { label: 'Unprotected', parameters: { scaleInProtection: false } },
    second: { label: 'Protected while busy', parameters: { scaleInProtection: true } },
  },
  actions: ['send-job', 'slow-worker'],
  shownWhen: { figure: 'stopErrors', min: 2 },
  question:
    'Three instances are each running a long job, but their load is below the autoscaler’s target. Does it remove one?',
  answers: [
    {
      text: 'Yes, in the middle of its job.',
      right: true,
      because:
        'The autoscaler only sees a load metric and knows nothing about your jobs, so an instance has to protect itself while it works.',
    },
    { text: 'Yes, as soon as it has finished its job.' },
    { text: 'No: only idle ones are removed.' },
  ],
  expects: [
    ...expectBySide(21_000, { stopErrors: [2, 0], workerSeconds: [40, 52] }),
    ...NO_JOB_LOST,
    ...ONLY_FIRST_FAILS_JOBS,
  ],
});

const cachedAddress = distributionScenario('cached-address', {
  title: 'ECS tasks found by DNS',
  watch: 'Watch the requests for task 3.',
  untilMs: 16_000,
  headline: 'failed',
  parameters: {
    service: 'serviceDiscovery',
    workers: 3,
    arrivalRatePerSecond: 2,
    processingMs: 700,
    routingDelayMs: 6_000,
    gracePeriodMs: 30_000,
  },
  script: [{ atMs: 3_000, do: 'terminate', target: 'worker-3' }],
  compare: {
    first: { label: 'Exits immediately', parameters: { preStopMs: 0 } },
    second: { label: 'Serves 8 s longer', parameters: { preStopMs: 8_000 } },
  },
  actions: ['deploy', 'jobs', 'add-worker'],
  shownWhen: { figure: 'stopErrors', min: 4 },
  question:
    'Amazon ECS stops a task (an instance of your app) and removes its DNS record. Do callers still send the task requests?',
  answers: [
    { text: 'No: ECS tells every caller about the stop.' },
    {
      text: 'Yes, until the record’s TTL expires.',
      right: true,
      because:
        'Each caller caches the addresses that it has looked up, so the task has to keep serving until they expire.',
    },
    { text: 'Only one request, which fails.' },
  ],
  expects: [...expectBySide(16_000, { stopErrors: [4, 0] }), ...NO_JOB_LOST, ...ONLY_FIRST_FAILS_JOBS],
});

export const cloudScenarios = [coldStart, slowStart, busyScaleIn, cachedAddress];
