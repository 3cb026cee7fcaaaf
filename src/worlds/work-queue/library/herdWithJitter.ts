import { inWords } from '#common/format/inWords.ts';
import { capitalize } from '#common/utils/text.ts';
import { workQueueScenario } from './define.ts';
import { herdParameters, herdScript } from './herd.ts';

export const herdWithJitter = workQueueScenario('herd-with-jitter', {
  title: 'Backoff with jitter',
  watch: 'Watch the waiting retries and the photo store.',
  parameters: { ...herdParameters, jitter: 'full' },
  script: herdScript,
  headline: 'calls',
  pair: ['herd'],
  actions: ['outage', 'add-worker'],
  shownWhen: { figure: 'completions', min: herdParameters.itemCount },
  question: `${capitalize(inWords(herdParameters.itemCount))} jobs failed together. What changes if each job waits a random time before it retries?`,
  answers: [
    {
      text: 'They finish in half the time.',
      right: true,
      because:
        'The jobs no longer retry together, so the photo store refuses fewer calls and fewer jobs have to wait again.',
    },
    { text: 'They finish later: random delays cost time.' },
    { text: 'Nothing: the average delay is the same.' },
  ],
  expects: [{ figure: 'completions', atMs: 12_000, min: herdParameters.itemCount }],
});
