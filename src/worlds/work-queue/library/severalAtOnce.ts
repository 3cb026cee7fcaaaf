import { formatMsInWords } from '#common/format/duration.ts';
import { workQueueScenario } from './define.ts';

const processingMs = 2_000;
const visibilityTimeoutMs = 6_000;
const fetchCount = 5;
const itemCount = 12;

export const severalAtOnce = workQueueScenario('several-at-once', {
  title: 'Several jobs at a time',
  watch: 'Watch the rings around the jobs waiting beside a worker.',
  untilMs: 32_000,
  parameters: {
    workers: 2,
    fetchCount,
    processingMs,
    visibilityTimeoutMs,
    arrivals: 'bursts',
    burstSize: itemCount,
    itemCount,
    arrivalRatePerSecond: 6,
    linkMs: 200,
    storeLinkMs: 100,
  },
  headline: 'duplicates',
  shownWhen: { promise: 'eachJobTakesEffectOnce', is: 'broken' },
  question: `Workers take ${fetchCount} jobs at a time, and each job needs ${formatMsInWords(processingMs)}. Is a ${visibilityTimeoutMs / 1_000}-second visibility timeout enough?`,
  answers: [
    { text: 'Yes: that’s three times as long as a job.' },
    { text: 'Yes: a job’s timeout starts when its work does.' },
    {
      text: 'No: the last jobs are done twice.',
      right: true,
      because: `The timeouts of all ${fetchCount} jobs start when the worker fetches them. The last jobs wait longer than ${formatMsInWords(visibilityTimeoutMs)}, so the queue delivers them again.`,
    },
  ],
  expects: [
    { promise: 'eachJobTakesEffectOnce', is: 'broken', byMs: 20_000 },
    { figure: 'duplicates', atMs: 32_000, min: 3 },
    { promise: 'noJobLost', is: 'kept' },
  ],
});
