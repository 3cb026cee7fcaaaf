import { formatMsInWords } from '#common/format/duration.ts';
import { timesInWords } from '#common/format/inWords.ts';
import { distributionScenario, SETTLED_MS } from './define.ts';

const slowJobMs = 3_000;
const [SHORT_TIMEOUT_MS, LONG_TIMEOUT_MS] = [2_000, 8_000];
const maxAttempts = 3;

const side = (clientTimeoutMs: number) => ({
  label: `Timeout of ${clientTimeoutMs / 1_000} s`,
  parameters: { clientTimeoutMs },
});

/** The workers have room for every retry, so no job waits: only the timeout is wrong. */
export const clientTimeout = distributionScenario('client-timeout', {
  title: 'Slow jobs, impatient clients',
  watch: 'Watch job 2 and the workers that get it.',
  parameters: { dispatchPolicy: 'leastBusy', workers: 5, arrivalRatePerSecond: 0.4, maxAttempts },
  script: [{ atMs: 4_000, do: 'set', parameter: 'processingMs', value: slowJobMs }],
  compare: { first: side(SHORT_TIMEOUT_MS), second: side(LONG_TIMEOUT_MS) },
  headline: 'inTime',
  actions: ['add-worker', 'jobs', 'budget'],
  shownWhen: { figure: 'gaveUp', min: 3 },
  question: `A job takes ${slowJobMs / 1_000} s, but its client times out after ${SHORT_TIMEOUT_MS / 1_000} s and tries ${timesInWords(maxAttempts)}. What happens to the job?`,
  answers: [
    {
      text: `It’s done ${timesInWords(maxAttempts)}, but its client gives up.`,
      right: true,
      because: `After a timeout the client stops waiting, but the worker carries on. Each retry starts from scratch, so it takes ${formatMsInWords(slowJobMs)} again.`,
    },
    { text: 'It’s done once, and the second attempt gets the result.' },
    { text: 'It’s never done, because each timeout cancels it.' },
  ],
  expects: [
    { side: 'first', figure: 'inTime', atMs: SETTLED_MS, max: 1 },
    { side: 'first', figure: 'completions', atMs: SETTLED_MS, min: 13 },
    { side: 'first', figure: 'longestWaitMs', atMs: SETTLED_MS, max: 400 },
    { side: 'first', promise: 'answeredInTime', is: 'broken', byMs: 12_000 },
    { side: 'second', figure: 'inTime', atMs: SETTLED_MS, min: 6 },
    { side: 'second', promise: 'answeredInTime', is: 'kept' },
  ],
});
