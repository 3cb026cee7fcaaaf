import { formatExactMs } from '#common/format/duration.ts';
import type { Challenge, Check } from '#engine/curriculum/challenge.ts';
import { getRunMetric } from '../../registry/runMetric.ts';
import type { DistributionPresetId } from '../library/index.ts';
import type { Distribution } from '../model/types.ts';

const untilMs = 20_000;

const waitsAtMost = (maxMs: number): Check => ({
  sentence: `No job waits more than ${formatExactMs(maxMs)}.`,
  met: (result) => (getRunMetric(result, 'longestWaitMs') ?? 0) <= maxMs,
});
const noRejections: Check = {
  sentence: 'No job is rejected.',
  met: (result) => getRunMetric(result, 'refused') === 0,
};
const MIN_IN_TIME = 28;

export const challenge: Challenge = {
  lesson: '02-sharing-work',
  choices: ['dispatchPolicy', 'openJobsLimit'],
  start: { dispatchPolicy: 'roundRobin', openJobsLimit: 0 },
  goals: [
    { preset: 'one-slow-worker', title: 'A slow worker', untilMs, checks: [waitsAtMost(4_000), noRejections] },
    {
      preset: 'every-fourth-a-video',
      title: 'Videos among the photos',
      untilMs,
      checks: [waitsAtMost(5_000), noRejections],
    },
    {
      preset: 'more-than-they-can-do',
      title: 'More jobs than capacity',
      untilMs,
      checks: [
        {
          sentence: `At least ${MIN_IN_TIME} jobs are done in time.`,
          met: (result) => (getRunMetric(result, 'inTime') ?? 0) >= MIN_IN_TIME,
        },
      ],
    },
  ],
  // Jobs arrive at random.
  roughConditions: { arrivals: 'poisson' },
  runCount: 100,
} satisfies Challenge<Distribution, DistributionPresetId>;
