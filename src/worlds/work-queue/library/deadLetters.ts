import { inWords } from '#common/format/inWords.ts';
import { capitalize } from '#common/utils/text.ts';
import { unlimitedJobsFrom } from '#engine/simulation/scenarios/preset.ts';
import { workQueueScenario } from './define.ts';

const poisonItems = [1, 3];
const itemCount = 14;
const countInWords = inWords(poisonItems.length);

export const deadLetters = workQueueScenario('dead-letters', {
  title: 'Redriving dead letters',
  watch: 'Watch the dead-letter queue.',
  parameters: { itemCount, processingMs: 1_000, failAfterMs: 300, maxReceiveCount: 3, poisonItems },
  script: [
    { atMs: 9_000, do: 'redrive' },
    { atMs: 17_000, do: 'set', parameter: 'poisonMended', value: true },
    { atMs: 18_000, do: 'redrive' },
    unlimitedJobsFrom(24_500),
  ],
  stops: [
    {
      when: { atMs: 8_500 },
      why: 'Two jobs are in the dead-letter queue. Someone is about to redrive them.',
    },
    {
      when: { atMs: 16_500 },
      why: 'The same two jobs are dead letters again. Someone is about to fix the cause and redrive them once more.',
    },
  ],
  headline: 'letters',
  actions: ['redrive', 'kill-worker', 'fails'],
  // By then, both jobs have arrived in the dead-letter queue again.
  shownWhen: { after: 'redrive', figure: 'completions', min: 14 },
  question: `${capitalize(countInWords)} jobs kept failing and are now in the dead-letter queue. What happens if you just send them back to the main queue?`,
  answers: [
    {
      text: 'They fail again.',
      right: true,
      because:
        'The first time you send them back, the cause hasn’t been fixed, so they become dead letters again. The second redrive works because it comes after the fix.',
    },
    { text: 'They succeed, because time has passed.' },
    { text: 'They are lost for good.' },
  ],
  expects: [
    { figure: 'deadLetters', atMs: 8_500, min: poisonItems.length, max: poisonItems.length },
    { figure: 'deadLetters', atMs: 16_500, min: poisonItems.length, max: poisonItems.length },
    { figure: 'deadLetters', atMs: 24_000, max: 0 },
    { figure: 'completions', atMs: 24_000, min: itemCount, max: itemCount },
    { promise: 'noJobLost', is: 'kept' },
  ],
});
