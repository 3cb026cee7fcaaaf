import { formatMsInWords } from '#common/format/duration.ts';
import { inWords } from '#common/format/inWords.ts';
import { workQueueScenario } from './define.ts';

const slowAtMs = 10_000;
const fastAtMs = 20_000;
const maxAttempts = 50;
const dependencyRefuseMs = 50;
const storeLinkMs = 20;
/** In each attempt the worker calls the store and waits for the refusal. */
const attemptsMs = maxAttempts * (dependencyRefuseMs + 2 * storeLinkMs);

export const square2017 = workQueueScenario('square-2017', {
  title: 'Square 2017: a slow store',
  watch: 'Watch the calls to the photo store.',
  parameters: {
    retryStrategy: 'immediate',
    maxAttempts,
    processingMs: 0,
    arrivalRatePerSecond: 2.5,
    workers: 6,
    dependencyConcurrency: 3,
    dependencyMs: 1_000,
    dependencyRefuseMs,
    linkMs: 50,
    storeLinkMs,
  },
  script: [
    { atMs: slowAtMs, do: 'set', parameter: 'dependencyMs', value: 3_000 },
    { atMs: fastAtMs, do: 'set', parameter: 'dependencyMs', value: 1_000 },
  ],
  seed: 3,
  untilMs: 60_000,
  headline: 'calls',
  actions: ['outage', 'fails', 'kill-worker'],
  shownWhen: { promise: 'noJobLost', is: 'broken' },
  question: `The photo store is slow for ${formatMsInWords(fastAtMs - slowAtMs)}. Do ${maxAttempts} back-to-back attempts per job save every job?`,
  answers: [
    { text: 'Yes: the store is never down.' },
    {
      text: 'No: some jobs are lost.',
      right: true,
      because: `The store serves ${inWords(3)} calls at a time and refuses the rest. Without delays, a job uses up its ${maxAttempts} attempts in just ${formatMsInWords(attemptsMs)}, and the store gets hundreds of useless calls.`,
    },
    { text: 'No: every job is lost from then on.' },
  ],
  expects: [
    { promise: 'noJobLost', is: 'broken', byMs: 22_000 },
    { figure: 'lost', atMs: 60_000, min: 1, max: 20 },
    { figure: 'calls', atMs: 60_000, min: 1_000 },
  ],
});
