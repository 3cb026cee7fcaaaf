import { type Challenge, type Check, invariantHeld } from '#engine/curriculum/challenge.ts';
import { getRunMetric } from '../../registry/runMetric.ts';
import type { WorkQueuePresetId } from '../library/index.ts';
import type { WorkQueue } from '../model/types.ts';
import { describeTotalWait } from './addedWaits.ts';

/** Long enough for the longest delays that still meet every goal. */
const untilMs = 60_000;

const noJobIsLost: Check = { sentence: 'No job is lost.', met: (result) => invariantHeld(result, 'noJobLost') };

export const challenge: Challenge = {
  lesson: '01-work-queues',
  choices: [
    'retryStrategy',
    'maxAttempts',
    'backoffBaseMs',
    'backoffFactor',
    'backoffCapMs',
    'jitter',
    'maxReceiveCount',
  ],
  readout: describeTotalWait,
  goals: [
    {
      preset: 'retry-at-once',
      title: 'The outage',
      untilMs,
      // Limit the jobs, so that all can finish before the run ends.
      changes: { itemCount: 24 },
      checks: [
        noJobIsLost,
        { sentence: 'There are no dead letters.', met: (result) => getRunMetric(result, 'deadLettered') === 0 },
        {
          sentence: 'All jobs are done.',
          met: (result) => getRunMetric(result, 'completions') === getRunMetric(result, 'arrivals'),
        },
      ],
    },
    {
      preset: 'poison',
      title: 'The poison message',
      untilMs,
      changes: { itemCount: 20 },
      checks: [
        noJobIsLost,
        {
          sentence: 'Only the poison message is a dead letter, with its reason.',
          met: (result) => getRunMetric(result, 'deadLettered') === 1 && invariantHeld(result, 'deadLetterKeepsReason'),
        },
        {
          sentence: 'All other jobs are done.',
          met: (result) => getRunMetric(result, 'completions') === getRunMetric(result, 'arrivals') - 1,
        },
      ],
    },
  ],
  // Jobs arrive at random, and some attempts meet transient failures.
  roughConditions: { arrivals: 'poisson', failureProbability: 0.1 },
  runCount: 100,
} satisfies Challenge<WorkQueue, WorkQueuePresetId>;
