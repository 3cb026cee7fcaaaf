import type { ParamOverrides } from '#engine/simulation/kernel/types.ts';
import { unlimitedJobsFrom } from '#engine/simulation/scenarios/preset.ts';
import type { WorkQueue } from '../model/types.ts';
import { workQueueScenario } from './define.ts';

const itemCount = 20;
const failureProbability = 0.3;
/** How many jobs are done on average. With the scenario's seed it is exactly this many (a test checks it). */
const done = Math.round(itemCount * (1 - failureProbability));

/** Shared with `delete-after`. */
export const naiveParameters = {
  workers: 4,
  arrivalRatePerSecond: 2,
  itemCount,
  processingMs: 1_200,
  linkMs: 200,
  storeLinkMs: 100,
  failureProbability,
  retryStrategy: 'none',
} as const satisfies ParamOverrides<WorkQueue>;

export const naive = workQueueScenario('naive', {
  title: 'Where is wedding-1.jpg?',
  seed: 3,
  watch: 'Watch job 1.',
  parameters: naiveParameters,
  script: [unlimitedJobsFrom(14_500)],
  shownWhen: { after: 'set', figure: 'arrivals', min: itemCount },
  question: `${100 * failureProbability}% of the attempts fail. How many of the first ${itemCount} jobs get done?`,
  answers: [
    { text: `All ${itemCount}, a bit later.` },
    {
      text: `About ${done}, and nobody knows which.`,
      right: true,
      because: `A worker deletes each job from the queue before starting on it, so if the attempt fails, the job is gone. The run continues after these ${itemCount} jobs, so its numbers keep growing.`,
    },
    { text: `About ${done}, and the rest stay queued.` },
  ],
  expects: [
    { promise: 'noJobLost', is: 'broken', byMs: 6_000 },
    { figure: 'open', atMs: 14_000, max: 0 },
    { figure: 'lost', atMs: 14_000, min: 2, max: 11 },
    { figure: 'arrivals', atMs: 30_000, min: itemCount + 20 },
  ],
});
