import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import type { LeaderElection } from '../../../model/types.ts';

/** These only explain a run, and have no page. */
export const whyOnly = {
  'answer-timeout-too-short': {
    name: 'Election timeout shorter than a round trip',
    example: {
      untilMs: 15_000,
      parameters: { strategy: 'bully', answerTimeoutMs: 100, linkMs: 400 },
      script: [{ atMs: 3_000, do: 'crash', target: 'leader' }],
    },
  },
  'all-coordinators-down': {
    name: 'Leader and standbys all down',
    example: {
      untilMs: 25_000,
      parameters: { coordinators: 2 },
      script: [
        { atMs: 2_000, do: 'crash', target: 'coordinator-2' },
        { atMs: 5_000, do: 'crash', target: 'coordinator-1' },
        { atMs: 18_000, do: 'restart', target: 'coordinator-2' },
      ],
    },
  },
  'slow-network': {
    name: 'Slow network',
    example: {
      untilMs: 30_000,
      parameters: {
        workers: 6,
        arrivalRatePerSecond: 1.5,
        prepareMs: 1_000,
        linkMs: 100,
        leaderStopsAtDeadline: false,
      },
      script: [{ atMs: 8_000, do: 'set', parameter: 'linkMs', value: 1_200 }],
    },
  },
  'workers-down': {
    name: 'Jobs assigned to a failed worker',
    example: {
      untilMs: 30_000,
      speed: 2,
      parameters: { workers: 2 },
      script: [{ atMs: 3_000, do: 'crash', target: 'worker-1' }],
    },
  },
} as const satisfies FailureTexts<LeaderElection>['failures'];
