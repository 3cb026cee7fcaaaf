import { formatMsInWords } from '#common/format/duration.ts';
import type { ParamOverrides } from '#engine/simulation/kernel/types.ts';
import type { WorkQueue } from '../model/types.ts';
import { workQueueScenario } from './define.ts';

/** Shared with `idempotent` and `heartbeat-extends`: the work takes longer than the visibility timeout. */
export const shortVisibilityParameters = {
  workers: 4,
  arrivalRatePerSecond: 0.4,
  processingMs: 3_000,
  visibilityTimeoutMs: 2_000,
  lateDeleteAccepted: true,
  linkMs: 200,
  storeLinkMs: 100,
} as const satisfies ParamOverrides<WorkQueue>;

const { processingMs, visibilityTimeoutMs } = shortVisibilityParameters;

export const visibilityTooShort = workQueueScenario('visibility-too-short', {
  title: 'A short visibility timeout',
  watch: 'Watch the ring around a job.',
  parameters: shortVisibilityParameters,
  headline: 'duplicates',
  pair: ['idempotent'],
  shownWhen: { promise: 'eachJobTakesEffectOnce', is: 'broken' },
  question: `A job takes ${formatMsInWords(processingMs)}. Its visibility timeout is ${formatMsInWords(visibilityTimeoutMs)}. What happens?`,
  answers: [
    { text: 'The queue waits for the worker.' },
    {
      text: 'A second worker gets the job.',
      right: true,
      because:
        'The queue doesn’t know that the first worker is still busy. It delivers the job again, and both workers store a result.',
    },
    { text: 'The job is lost.' },
  ],
  expects: [
    { promise: 'eachJobTakesEffectOnce', is: 'broken', byMs: 10_000 },
    { promise: 'noJobLost', is: 'kept' },
  ],
});
