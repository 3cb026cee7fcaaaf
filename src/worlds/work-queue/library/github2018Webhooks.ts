import { formatMsInWords } from '#common/format/duration.ts';
import { workQueueScenario } from './define.ts';

const stopAtMs = 8_000;
const resumeAtMs = 38_000;
const retentionMs = 20_000;
const workers = 3;

export const github2018Webhooks = workQueueScenario('github-2018-webhooks', {
  title: 'GitHub 2018: webhooks on hold',
  watch: 'Watch the oldest jobs in the queue.',
  parameters: { workers, processingMs: 1_000, retentionMs, linkMs: 100, storeLinkMs: 50 },
  script: [
    { atMs: stopAtMs, do: 'set', parameter: 'workers', value: 0 },
    { atMs: resumeAtMs, do: 'set', parameter: 'workers', value: workers },
  ],
  untilMs: 60_000,
  shownWhen: { promise: 'noJobLost', is: 'broken' },
  question: `All workers stop for ${formatMsInWords(resumeAtMs - stopAtMs)}, while the queue keeps accepting jobs. Does every job get done in the end?`,
  answers: [
    {
      text: 'No: the oldest are thrown away.',
      right: true,
      because: `The queue throws a job away after ${formatMsInWords(retentionMs)}. GitHub lost about 200,000 webhooks this way before it raised that limit.`,
    },
    { text: 'No: there’s no room for the newest.' },
    { text: 'Yes, just later.' },
  ],
  expects: [
    { figure: 'lost', atMs: resumeAtMs, min: 8, max: 12 },
    { figure: 'inQueue', atMs: 60_000, max: 3 },
    { promise: 'noJobLost', is: 'broken', byMs: stopAtMs + retentionMs + 2_000 },
    { promise: 'eachJobTakesEffectOnce', is: 'kept' },
  ],
});
