import { distributionScenario } from './define.ts';

const END_MS = 40_000;

/** Job 2 is the only video. */
const ONE_VIDEO = [{ atMs: 4_500, do: 'set', parameter: 'bigJobEvery', value: 0 }] as const;

const compareThresholds = (tolerant: number) => ({
  first: { label: 'Threshold 3', parameters: { unhealthyAfter: 3 } },
  second: { label: `Threshold ${tolerant}`, parameters: { unhealthyAfter: tolerant } },
});

export const hungWorker = distributionScenario('hung-worker', {
  title: 'One worker hangs',
  watch: 'Watch worker 2, and the queue of worker 1.',
  untilMs: END_MS,
  parameters: {
    workers: 2,
    dispatchPolicy: 'leastBusy',
    arrivalRatePerSecond: 1.5,
    healthCheckMs: 2_000,
    workerStartMs: 3_000,
    maxAttempts: 2,
  },
  script: [{ atMs: 3_000, do: 'pause', target: 'worker-2' }],
  compare: {
    first: { label: 'Out of rotation', parameters: { whenUnhealthy: 'takeOut' } },
    second: { label: 'Restarted', parameters: { whenUnhealthy: 'restart' } },
  },
  actions: ['jobs', 'add-worker', 'kill-worker'],
  shownWhen: { figure: 'longestWaitMs', min: 18_000 },
  question: 'One of two busy workers hangs, and health checks take it out of rotation. Is that enough?',
  answers: [
    { text: 'Yes: new jobs go to the healthy worker.' },
    {
      text: 'No: more and more jobs pile up.',
      right: true,
      because:
        'Taking a worker out of rotation doesn’t replace it. The healthy worker can’t keep up alone, and the hung worker’s jobs never finish.',
    },
    { text: 'After a while: it comes back once it has no load.' },
  ],
  expects: [
    { side: 'first', figure: 'openJobs', atMs: END_MS, min: 21, max: 21 },
    { side: 'second', figure: 'openJobs', atMs: END_MS, max: 2 },
    { side: 'second', figure: 'restarts', atMs: END_MS, min: 1, max: 1 },
    { side: 'second', promise: 'stopFailsNoJob', is: 'kept' },
  ],
});

export const livenessKillsBusy = distributionScenario('liveness-kills-busy', {
  title: 'A video and liveness probes',
  watch: 'Watch job 2, the video.',
  untilMs: END_MS,
  parameters: {
    workers: 3,
    dispatchPolicy: 'leastBusy',
    arrivalRatePerSecond: 0.5,
    bigJobEvery: 2,
    bigJobFactor: 9,
    healthCheckMs: 2_000,
    healthTimeoutMs: 1_000,
    workerStartMs: 3_000,
    whenUnhealthy: 'restart',
    maxAttempts: 3,
  },
  script: ONE_VIDEO,
  compare: compareThresholds(6),
  headline: 'restarts',
  actions: ['jobs', 'add-worker', 'kill-worker'],
  shownWhen: { figure: 'restarts', min: 3 },
  question:
    'After 3 missed liveness checks, a worker gets SIGTERM and exits immediately. A video blocks 3 checks and gets 3 attempts. What happens?',
  answers: [
    { text: 'One restart, and then the second attempt succeeds.' },
    { text: 'Nothing: the restart waits for the video.' },
    {
      text: 'Three restarts, and the video is never done.',
      right: true,
      because:
        'To the probe, a busy worker looks like one that hangs. These workers don’t finish the video after SIGTERM, so each retry gets another worker killed.',
    },
  ],
  expects: [
    { side: 'first', figure: 'restarts', atMs: END_MS, min: 3, max: 3 },
    { side: 'first', figure: 'failures', atMs: END_MS, min: 3, max: 3 },
    { side: 'first', figure: 'stopErrors', atMs: END_MS, max: 0 },
    { side: 'second', figure: 'restarts', atMs: END_MS, max: 0 },
  ],
});

export const noReadyWorker = distributionScenario('no-ready-worker', {
  title: 'The only worker is busy',
  watch: 'Watch the jobs that arrive during the video.',
  untilMs: END_MS,
  parameters: {
    workers: 1,
    arrivalRatePerSecond: 0.5,
    processingMs: 450,
    bigJobEvery: 2,
    bigJobFactor: 20,
    healthCheckMs: 2_000,
    healthTimeoutMs: 1_000,
    healthyAfter: 1,
    whenNoWorker: 'fail',
  },
  script: ONE_VIDEO,
  compare: compareThresholds(8),
  headline: 'refused',
  actions: ['jobs', 'add-worker', 'kill-worker'],
  shownWhen: { figure: 'refused', min: 2 },
  question: 'The only worker is busy, so health checks take it out of rotation. What happens to new jobs?',
  answers: [
    {
      text: 'They fail immediately.',
      right: true,
      because:
        'This load balancer has nowhere to send them, so it answers with 503. Without the checks, they would only have waited.',
    },
    { text: 'They wait at the load balancer.' },
    { text: 'They go to the worker anyway.' },
  ],
  expects: [
    { side: 'first', figure: 'refused', atMs: END_MS, min: 2, max: 2 },
    { side: 'second', figure: 'refused', atMs: END_MS, max: 0 },
  ],
});
