import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import type { Distribution } from '../../../model/types.ts';

/** These only explain a run, and have no page. */
export const whyOnly = {
  'ack-before-store': {
    name: 'Success reported before the write',
    example: {
      untilMs: 20_000,
      parameters: {},
      script: [
        { atMs: 5_000, do: 'crash', target: 'results' },
        { atMs: 9_000, do: 'restart', target: 'results' },
      ],
    },
  },
  'lost-answers': {
    name: 'Answers don’t reach the clients',
    example: {
      untilMs: 20_000,
      parameters: { clientTimeoutMs: 5_000 },
      script: [{ atMs: 5_000, do: 'cut', from: 'worker-2', to: 'clients' }],
    },
  },
  'passing-errors': {
    name: 'Transient errors',
    example: {
      untilMs: 20_000,
      parameters: { workers: 1, processingMs: 50, arrivalRatePerSecond: 4 },
      script: [
        { atMs: 10_000, do: 'set', parameter: 'brokenWorkers', value: [1] },
        { atMs: 11_000, do: 'set', parameter: 'brokenWorkers', value: [] },
      ],
    },
  },
} as const satisfies FailureTexts<Distribution>['failures'];
