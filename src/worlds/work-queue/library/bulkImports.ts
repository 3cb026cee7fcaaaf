import { workQueueScenario } from './define.ts';

const END_MS = 30_000;
const SHARED = { arrivalRatePerSecond: 0.5, linkMs: 100, storeLinkMs: 50 } as const;

export const cloudTasksRate = workQueueScenario('cloud-tasks-rate', {
  title: 'A Cloud Tasks rate limit',
  watch: 'Watch the calls to the photo store and its quota.',
  untilMs: END_MS,
  parameters: {
    ...SHARED,
    workers: 6,
    processingMs: 0,
    dependencyConcurrency: 6,
    dependencyRefuseMs: 100,
    dependencyRatePerSecond: 2,
    retryStrategy: 'exponential',
    backoffBaseMs: 50,
    maxAttempts: 3,
  },
  script: [{ atMs: 3_000, do: 'bulkImport', count: 20 }],
  compare: {
    first: { label: 'No limit', parameters: { dispatchRatePerSecond: 0 } },
    second: { label: 'Dispatch rate 2/s', parameters: { dispatchRatePerSecond: 2 } },
  },
  headline: 'callsRefused',
  actions: ['bulk-import', 'burst', 'kill-worker'],
  shownWhen: { figure: 'completions', min: 16 },
  question: 'A store allows 2 calls/s. What happens if 20 jobs arrive together and each gets 3 attempts?',
  answers: [
    { text: 'All succeed: the backoff slows them down enough.' },
    {
      text: 'More than half are lost.',
      right: true,
      because:
        'Each refused call uses up an attempt, so most jobs run out of attempts before the store has room for them.',
    },
    { text: 'All succeed: the store makes the calls wait.' },
  ],
  expects: [
    { side: 'first', figure: 'callsRefused', atMs: END_MS, min: 44, max: 44 },
    { side: 'first', figure: 'lost', atMs: END_MS, min: 12, max: 12 },
    { side: 'second', figure: 'callsRefused', atMs: END_MS, max: 0 },
    { side: 'second', figure: 'completions', atMs: END_MS, min: 34, max: 34 },
  ],
});

export const noisyTenant = workQueueScenario('noisy-tenant', {
  title: 'One tenant’s bulk import',
  watch: 'Watch the photos between the grey cards of the import.',
  untilMs: END_MS,
  parameters: { ...SHARED, workers: 3, processingMs: 1_000 },
  script: [{ atMs: 3_000, do: 'bulkImport', count: 30 }],
  compare: {
    first: { label: 'In order of arrival', parameters: { fairQueue: false } },
    second: { label: 'Fair queue', parameters: { fairQueue: true } },
  },
  headline: 'quietWaitMs',
  actions: ['bulk-import', 'add-worker', 'kill-worker'],
  shownWhen: { figure: 'completions', min: 36 },
  question:
    'One tenant (a customer) adds 30 jobs to a shared queue. What cuts the other tenants’ waiting time the most?',
  answers: [
    { text: 'Running six workers instead of three.' },
    { text: 'A shorter visibility timeout for their jobs.' },
    {
      text: 'Delivering their jobs first.',
      right: true,
      because:
        'Doubling the workers only halves the wait. In a fair queue, another tenant’s job just waits for the next free worker, however large the import is.',
    },
  ],
  expects: [
    { side: 'first', figure: 'quietWaitMs', atMs: END_MS, min: 12_100, max: 12_100 },
    { side: 'second', figure: 'quietWaitMs', atMs: END_MS, min: 1_000, max: 1_000 },
  ],
});
