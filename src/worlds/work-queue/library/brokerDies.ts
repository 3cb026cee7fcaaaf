import { formatMsInWords } from '#common/format/duration.ts';
import { workQueueScenario } from './define.ts';

const downAtMs = 8_000;
const upAtMs = 24_000;

export const brokerDies = workQueueScenario('broker-dies', {
  title: 'The queue crashes',
  watch: `Watch the workers after ${formatMsInWords(downAtMs)}.`,
  // Short polls, so that the workers soon poll again: a crashed queue forgets its pending requests.
  parameters: { submitAttempts: 2, longPollMs: 1_000 },
  script: [
    { atMs: downAtMs, do: 'crash', target: 'broker' },
    { atMs: upAtMs, do: 'restart', target: 'broker' },
  ],
  headline: 'waiting',
  shownWhen: { after: 'crash', figure: 'submissionsFailed', min: 1 },
  question: 'The queue crashes, but the workers are healthy. Which jobs still get done?',
  answers: [
    { text: 'All the jobs in the queue.' },
    {
      text: 'Only those that workers already have.',
      right: true,
      because:
        'While the queue is down, it can’t accept or deliver jobs. Workers finish the jobs they already have but can’t delete them, so those jobs are done again later.',
    },
    { text: 'All of them: another queue takes over.' },
  ],
  expects: [
    { figure: 'completions', atMs: upAtMs, max: 8 },
    { figure: 'completions', atMs: 40_000, min: 16 },
    { figure: 'submissionsFailed', atMs: 40_000, min: 1 },
    { promise: 'noJobLost', is: 'kept' },
  ],
});
