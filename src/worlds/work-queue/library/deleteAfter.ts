import { unlimitedJobsFrom } from '#engine/simulation/scenarios/preset.ts';
import { workQueueScenario } from './define.ts';
import { naive, naiveParameters } from './naive.ts';

const { itemCount, failureProbability } = naiveParameters;
const settledAtMs = 22_000;

export const deleteAfter = workQueueScenario('delete-after', {
  title: 'Work first, then delete',
  seed: naive.seed,
  watch: 'Watch job 1.',
  parameters: { ...naiveParameters, retryStrategy: 'requeue' },
  script: [
    // With their retries, the workers can't keep up with the first jobs' rate for long.
    { atMs: settledAtMs, do: 'set', parameter: 'arrivalRatePerSecond', value: 1 },
    unlimitedJobsFrom(settledAtMs),
  ],
  shownWhen: { figure: 'completions', min: itemCount },
  question: `${100 * failureProbability}% of the attempts fail and are retried. How many deliveries do ${itemCount} jobs need?`,
  answers: [
    { text: `Exactly ${itemCount}.` },
    {
      text: 'About 30.',
      right: true,
      because:
        'A job stays in the queue until a worker has finished and deleted it. Each failed attempt costs one more delivery, and a retry can fail too.',
    },
    { text: 'About 60.' },
  ],
  expects: [
    { promise: 'noJobLost', is: 'kept' },
    { figure: 'completions', atMs: settledAtMs, min: itemCount, max: itemCount },
    { figure: 'deliveries', atMs: settledAtMs, min: itemCount + 1, max: 2 * itemCount },
  ],
});
