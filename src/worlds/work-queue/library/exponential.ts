import { inWords } from '#common/format/inWords.ts';
import { workQueueScenario } from './define.ts';
import { outageDurationMs, outageParameters, outageScript } from './retryAtOnce.ts';

export const exponential = workQueueScenario('exponential', {
  title: 'Retry with backoff',
  watch: 'Watch the jobs that are waiting to retry.',
  parameters: { ...outageParameters, retryStrategy: 'exponential' },
  script: outageScript,
  headline: 'calls',
  pair: ['retry-at-once', 'requeue'],
  actions: ['outage', 'fails', 'kill-worker'],
  shownWhen: { figure: 'completions', min: outageParameters.itemCount },
  question: `Each job gets ${inWords(outageParameters.maxAttempts)} attempts with exponential backoff. How many jobs are lost in a ${outageDurationMs / 1_000}-second outage?`,
  answers: [
    {
      text: 'None.',
      right: true,
      because:
        'The delays add up to more than the outage, so every job still has an attempt left when the photo store comes back.',
    },
    { text: 'About three.' },
    { text: 'About half of them.' },
  ],
  expects: [
    { promise: 'noJobLost', is: 'kept' },
    { figure: 'completions', atMs: 25_000, min: outageParameters.itemCount, max: outageParameters.itemCount },
  ],
});
