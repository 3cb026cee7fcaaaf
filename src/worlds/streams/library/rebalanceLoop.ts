import { formatMsInWords } from '#common/format/duration.ts';
import { breaksOnly, exactly, streamsScenario } from './define.ts';

const DOWN_MS = 8_000;
const STOP_ALL = { atMs: 3_000, do: 'stopAll', forMs: DOWN_MS } as const;
const SLOW_RECORDS = { consumers: 3, processingMs: 1_200, maxPollIntervalMs: 5_000 };

export const rebalanceLoop = streamsScenario('rebalance-loop', {
  title: 'A backlog after maintenance',
  watch: 'Watch the committed offsets once the consumers are back.',
  parameters: { ...SLOW_RECORDS, maxPollRecords: 4 },
  script: [STOP_ALL],
  headline: 'rebalances',
  actions: ['add-consumer', 'jobs', 'stop-all'],
  shownWhen: { figure: 'refusedCommits', min: 6 },
  question: `Three consumers keep up easily, until they all stop for ${formatMsInWords(DOWN_MS)}. When will they clear the backlog?`,
  answers: [
    { text: 'After about as long as they were stopped.' },
    { text: 'Within a minute.' },
    {
      text: 'Never.',
      right: true,
      because:
        'A backlog fills every batch, and 4 × 1.4 seconds is over the max poll interval of 5 seconds. Each consumer drops out of the group, its commit is refused, and the batch starts again.',
    },
  ],
  expects: [
    exactly('completions', 16, 20_000),
    exactly('completions', 16, 60_000),
    { figure: 'lag', atMs: 60_000, min: 80 },
    { figure: 'rebalances', atMs: 60_000, min: 10 },
    { figure: 'refusedCommits', atMs: 60_000, min: 20 },
    ...breaksOnly('eachJobTakesEffectOnce', 'noLongWait'),
  ],
});

export const smallerBatches = streamsScenario('smaller-batches', {
  title: 'Smaller batches',
  watch: 'Watch the committed offsets once the consumers are back.',
  parameters: { ...SLOW_RECORDS, maxPollRecords: 2 },
  script: [STOP_ALL],
  opensAtMs: 10_000,
  speed: 2,
  headline: 'rebalances',
  actions: ['add-consumer', 'jobs', 'stop-all'],
  shownWhen: { figure: 'completions', min: 58 },
  question: `Consumers that fetch up to 2 records at a time are stopped for ${formatMsInWords(DOWN_MS)}. How long do they take to catch up?`,
  answers: [
    { text: 'A second or two.' },
    { text: 'About as long as they were stopped.' },
    {
      text: 'About half a minute.',
      right: true,
      because:
        'A batch now takes 2 × 1.4 seconds, so every commit is accepted. But new records keep arriving, so the consumers can only use their spare capacity to clear the backlog.',
    },
  ],
  expects: [
    { figure: 'lag', atMs: 20_000, min: 10 },
    { figure: 'lag', atMs: 30_000, min: 8 },
    { figure: 'lag', atMs: 42_000, max: 5 },
    exactly('refusedCommits', 0, 60_000),
    ...breaksOnly(),
  ],
});
