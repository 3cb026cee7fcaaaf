import { inWords } from '../../../format/inWords.ts';
import { capitalize } from '../../../utils/text.ts';
import { workQueueScenario } from './define.ts';
import { herdParameters, herdScript } from './herd.ts';

export const herdWithJitter = workQueueScenario('herd-with-jitter', {
  title: 'Backoff with jitter',
  watch: 'Watch the waiting retries, and the photo store.',
  parameters: { ...herdParameters, jitter: 'full' },
  script: herdScript,
  headline: 'calls',
  pair: ['herd'],
  panels: ['charts'],
  actions: ['outage', 'add-worker'],
  shownWhen: { figure: 'completions', min: herdParameters.itemCount },
  question: `${capitalize(inWords(herdParameters.itemCount))} jobs failed together. Each one waits for a random time. What does that change?`,
  answers: [
    {
      text: 'They are done in half the time.',
      right: true,
      because:
        'The jobs no longer come back all together. The store refuses fewer of them, so fewer have to wait again.',
    },
    { text: 'They are done later: random waits cost time.' },
    { text: 'Nothing: they wait as long on average.' },
  ],
  expects: [{ figure: 'completions', atMs: 12_000, min: herdParameters.itemCount }],
});
