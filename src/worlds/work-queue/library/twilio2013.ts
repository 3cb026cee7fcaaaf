import { formatMsInWords } from '#common/format/duration.ts';
import { workQueueScenario } from './define.ts';

const wrongAtMs = 8_000;
const rightAtMs = 24_000;
const hiddenMs = 1_000;
const processingMs = 1_500;

export const twilio2013 = workQueueScenario('twilio-2013', {
  title: 'Twilio 2013: a wrong setting',
  watch: 'Watch the album.',
  parameters: { arrivalRatePerSecond: 0.5, workers: 4, processingMs, linkMs: 100, storeLinkMs: 50 },
  script: [
    { atMs: wrongAtMs, do: 'set', parameter: 'visibilityTimeoutMs', value: hiddenMs },
    { atMs: rightAtMs, do: 'set', parameter: 'visibilityTimeoutMs', value: 10_000 },
  ],
  untilMs: 45_000,
  headline: 'duplicates',
  shownWhen: { figure: 'duplicates', min: 2 },
  question: 'Workers finish their jobs, but the queue stops recording them as done. What happens to those jobs?',
  answers: [
    {
      text: 'They’re done again and again.',
      right: true,
      because: `The visibility timeout is only ${formatMsInWords(hiddenMs)}, and the work takes ${formatMsInWords(processingMs)}. So the worker reports too late, and another worker gets the same job. At Twilio, each repeat charged a customer’s credit card.`,
    },
    { text: 'They wait until the queue records them.' },
    { text: 'They’re lost, although they were done.' },
  ],
  expects: [
    { figure: 'duplicates', atMs: wrongAtMs, max: 0 },
    { figure: 'duplicates', atMs: 45_000, min: 20 },
    { promise: 'noJobLost', is: 'kept' },
    { promise: 'eachJobTakesEffectOnce', is: 'broken', byMs: 14_000 },
  ],
});
