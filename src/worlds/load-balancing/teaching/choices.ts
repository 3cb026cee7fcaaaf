import type { Choice } from '#engine/curriculum/choice.ts';
import type { DistributionPresetId } from '../library/index.ts';
import { showAnswers, showFailures } from './evidence.ts';

/** Each option stops at its last failure, so that the side without a change has the same number beside all of them. */
const stopAtFailure = (min: number) => ({ figure: 'failures', min });
const failed = '{metric.second.failures} failed';

export const avoidABrokenWorker: Choice<DistributionPresetId> = {
  problem: 'broken-worker',
  question: 'Worker 2 is up, but fails every job. Which change keeps jobs away from it?',
  say: 'Skip a worker after three errors',
  result: failed,
  rightAt: 2,
  wrong: [
    {
      say: 'Ask each worker if it is up',
      set: { healthCheckMs: 2_000 },
      failsWhen: stopAtFailure(13),
      result: failed,
      concept: 'Shallow health check',
      because: 'Worker 2 is up, so it passes every health check. Only its jobs fail, and this check never runs a job.',
      rightWhen: 'It would help if the check ran the code that’s broken.',
      evidence: showFailures('The checks pass, but jobs keep failing.'),
    },
    {
      say: 'Take the less busy of two workers',
      set: { dispatchPolicy: 'twoChoices' },
      failsWhen: stopAtFailure(14),
      result: failed,
      concept: 'Power of two choices',
      because:
        'This policy also prefers idle workers, so worker 2 looks like the better choice whenever it’s one of the two.',
      rightWhen: 'The policy helps when workers differ in speed.',
      evidence: showFailures('Jobs keep failing.'),
    },
  ],
};

const stillDown = { figure: 'gaveUp', min: 20 } as const;

export const endARetryStorm: Choice<DistributionPresetId> = {
  problem: 'slow-spell',
  question: 'Retries keep the workers overloaded. Which change lets the service recover?',
  say: 'Allow one retry per ten answers',
  result: 'Recovers',
  rightAt: 1,
  wrong: [
    {
      say: 'Wait longer before each new retry',
      set: { backoffBaseMs: 500, jitter: 'full' },
      failsWhen: stillDown,
      result: 'Still down',
      concept: 'Backoff with jitter',
      because:
        'Backoff only postpones the retries. Each job is still sent {maxAttempts} times, which is more than the workers can handle.',
      rightWhen: 'Keep backoff anyway, because it helps in short outages.',
      evidence: showAnswers('Clients keep timing out.'),
    },
    {
      say: 'Add a fifth worker',
      set: { workers: 5 },
      failsWhen: stillDown,
      result: 'Still down',
      because: 'The retries have multiplied the load by {maxAttempts}, so one more worker isn’t enough.',
      rightWhen: 'Adding workers helps if they can handle all the retries too.',
      evidence: showAnswers('Clients keep timing out.'),
    },
  ],
};
