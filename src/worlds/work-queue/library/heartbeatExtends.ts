import { formatMsInWords } from '#common/format/duration.ts';
import { workQueueScenario } from './define.ts';
import { shortVisibilityParameters } from './visibilityTooShort.ts';

const { processingMs, visibilityTimeoutMs } = shortVisibilityParameters;
const heartbeatMs = 1_000;
const crashAtMs = 12_000;

export const heartbeatExtends = workQueueScenario('heartbeat-extends', {
  title: 'A short timeout with heartbeats',
  watch: 'Watch the ring around a job.',
  parameters: { ...shortVisibilityParameters, heartbeatMs },
  script: [{ atMs: crashAtMs, do: 'crash', target: 'busy-worker' }],
  headline: 'duplicates',
  shownWhen: { after: 'crash', figure: 'retries', min: 1 },
  question: `A worker keeps renewing its job’s ${visibilityTimeoutMs / 1_000}-second timeout, then crashes. When does another worker get the job?`,
  answers: [
    { text: 'As soon as the worker crashes.' },
    { text: `After the ${formatMsInWords(processingMs)} that the work takes.` },
    {
      text: `About ${formatMsInWords(visibilityTimeoutMs)} later.`,
      right: true,
      because: `The last heartbeat restarted the timeout of ${formatMsInWords(visibilityTimeoutMs)}. A crashed worker sends no more heartbeats, so the timeout runs out and the queue delivers the job again.`,
    },
  ],
  expects: [
    { figure: 'duplicates', atMs: 40_000, max: 0 },
    { figure: 'retries', atMs: crashAtMs, max: 0 },
    { figure: 'retries', atMs: 15_500, min: 1, max: 1 },
    { promise: 'noJobLost', is: 'kept' },
  ],
});
