import { inWords } from '#common/format/inWords.ts';
import { unlimitedJobsFrom } from '#engine/simulation/scenarios/preset.ts';
import { workQueueScenario } from './define.ts';

const batchSize = 10;
const poisoned = 7;
const maxReceiveCount = 3;
const settledAtMs = 36_000;

export const wholeBatch = workQueueScenario('whole-batch', {
  title: 'One bad photo in ten',
  watch: `Watch the jobs before and after job ${poisoned}.`,
  untilMs: 40_000,
  parameters: {
    workers: 1,
    fetchCount: batchSize,
    batchFailure: 'wholeBatch',
    arrivals: 'bursts',
    burstSize: batchSize,
    itemCount: batchSize,
    arrivalRatePerSecond: batchSize,
    poisonItems: [poisoned],
    maxReceiveCount,
    processingMs: 500,
    // Longer than the whole batch takes, and short enough to watch it end three times.
    visibilityTimeoutMs: 10_000,
    // A long poll would return with the first job alone.
    longPollMs: 0,
    pollIntervalMs: 1_000,
    linkMs: 200,
    storeLinkMs: 100,
  },
  script: [
    { atMs: settledAtMs, do: 'set', parameter: 'arrivalRatePerSecond', value: 1 },
    unlimitedJobsFrom(settledAtMs),
  ],
  headline: 'letters',
  actions: ['per-job-failures', 'redrive', 'kill-worker'],
  shownWhen: { figure: 'deadLetters', min: batchSize },
  question: `One poison message fails its whole batch of ${inWords(batchSize)} jobs. How many become dead letters?`,
  answers: [
    { text: 'One: the poison message.' },
    {
      text: `All ${inWords(batchSize)}.`,
      right: true,
      because: `Nothing is deleted unless the whole batch succeeds, so all ${inWords(batchSize)} jobs return after the visibility timeout and are delivered ${inWords(maxReceiveCount)} times. The jobs before the poison message are done each time, while those after it never run. If each job’s result were reported separately, only the poison message would become a dead letter.`,
    },
    { text: 'The poison message and those after it.' },
  ],
  expects: [
    { figure: 'deadLetters', atMs: settledAtMs, min: batchSize, max: batchSize },
    { figure: 'completions', atMs: settledAtMs, min: poisoned - 1, max: poisoned - 1 },
    { figure: 'duplicates', atMs: settledAtMs, min: (poisoned - 1) * (maxReceiveCount - 1) },
    { promise: 'eachJobTakesEffectOnce', is: 'broken' },
    { promise: 'noJobLost', is: 'kept' },
  ],
});
