import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import type { Streams } from '../../../model/types.ts';

/** These only explain a run, and have no page. */
export const whyOnly = {
  'consumer-away': {
    name: 'Partitions wait for an absent member',
    example: {
      untilMs: 30_000,
      parameters: { sessionTimeoutMs: 15_000, maxPollIntervalMs: 30_000 },
      script: [{ atMs: 5_000, do: 'pause', target: 'consumer-1', forMs: 8_000 }],
    },
  },
  'rare-heartbeats': {
    name: 'Members hear of a rebalance late',
    example: {
      untilMs: 30_000,
      parameters: { consumers: 3, heartbeatMs: 15_000, sessionTimeoutMs: 45_000, maxPollIntervalMs: 60_000 },
      script: [{ atMs: 3_000, do: 'set', parameter: 'consumers', value: 2 }],
    },
  },
  'partitions-moved': {
    name: 'Partitions move to a new member',
    example: 'cooperative-rebalance',
  },
  'retry-delay': {
    name: 'A record waits in the retry topic',
    example: {
      untilMs: 25_000,
      parameters: { itemCount: 12, poisonItems: [8], poisonFailures: 2, onFailure: 'retryTopic' },
    },
  },
  'slow-handler': {
    name: 'One record takes too long',
    example: {
      untilMs: 30_000,
      parameters: { consumers: 3, arrivalRatePerSecond: 0.3, processingMs: 4_000, maxWaitMs: 3_000 },
    },
  },
} as const satisfies FailureTexts<Streams>['failures'];
