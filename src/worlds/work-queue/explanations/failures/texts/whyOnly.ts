import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import type { WorkQueue } from '../../../model/types.ts';

/** These only explain a run, and have no page. */
export const whyOnly = {
  'dispatch-rate-too-low': {
    name: 'Dispatch rate too low',
    example: { untilMs: 30_000, parameters: { arrivalRatePerSecond: 1, dispatchRatePerSecond: 0.5 } },
  },
  'waiting-for-recovery': {
    name: 'Retries wait for recovery',
    example: 'exponential',
  },
  'slow-dependency': {
    name: 'Slow dependency',
    example: {
      untilMs: 40_000,
      parameters: {
        dependencyConcurrency: 8,
        dependencyMs: 300,
        arrivalRatePerSecond: 0.5,
        maxAttempts: 2,
        visibilityTimeoutMs: 60_000,
      },
      script: [{ atMs: 5_000, do: 'slow', target: 'photo-store', factor: 40 }],
    },
  },
  'large-jobs': {
    name: 'A few large jobs',
    example: {
      untilMs: 40_000,
      parameters: { itemSize: 'exponential', processingMs: 3_000, workers: 8, visibilityTimeoutMs: 60_000 },
    },
  },
} as const satisfies FailureTexts<WorkQueue>['failures'];
