import { formatSecondsInWords } from '../../../format/inWords.ts';
import { workQueueScenario } from './define.ts';

const visibilityTimeoutMs = 2_500;

export const race = workQueueScenario('race', {
  title: 'A race against the timeout',
  seed: 1,
  watch: 'Watch the ring around the job.',
  parameters: {
    workers: 2,
    itemCount: 1,
    visibilityTimeoutMs,
    itemSize: 'exponential',
    lateDeleteAccepted: true,
  },
  untilMs: 20_000,
  headline: 'duplicates',
  panels: ['jobs', 'promises'],
  shownWhen: { figure: 'completions', min: 1 },
  question: `A queue delivers a job, then hides it for ${formatSecondsInWords(visibilityTimeoutMs)}. Is the job done once or twice?`,
  answers: [
    {
      text: 'It depends on the photo.',
      right: true,
      because: 'A small photo is done in time. A large one takes longer, so the queue delivers the job a second time.',
    },
    { text: 'Once, because there is only one job.' },
    { text: 'Twice, because there are two workers.' },
  ],
  expects: [{ figure: 'completions', atMs: 20_000, min: 1, max: 1 }],
});
