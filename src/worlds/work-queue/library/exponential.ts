import { inWords } from '../../../format/inWords.ts';
import { capitalize } from '../../../utils/text.ts';
import { workQueueScenario } from './define.ts';
import { outageDurationMs, outageParameters, outageScript } from './retryAtOnce.ts';

export const exponential = workQueueScenario('exponential', {
  title: 'Retry with backoff',
  watch: 'Watch the jobs that wait for their retry.',
  parameters: { ...outageParameters, retryStrategy: 'exponential' },
  script: outageScript,
  headline: 'calls',
  pair: ['retry-at-once', 'requeue'],
  panels: ['charts', 'promises'],
  actions: ['outage', 'fails', 'kill-worker'],
  shownWhen: { figure: 'completions', min: outageParameters.itemCount },
  question: `${capitalize(inWords(outageParameters.maxAttempts))} attempts with exponential backoff meet a ${outageDurationMs / 1_000}-second outage. How many jobs are lost?`,
  answers: [
    {
      text: 'None.',
      right: true,
      because:
        'Together, the waits are longer than the outage. So every job still has an attempt left when the store is back.',
    },
    { text: 'About three.' },
    { text: 'About half of them.' },
  ],
  expects: [
    { promise: 'noJobLost', is: 'kept' },
    { figure: 'completions', atMs: 25_000, min: outageParameters.itemCount, max: outageParameters.itemCount },
  ],
});
