import { formatMsInWords } from '#common/format/duration.ts';
import { inWords, timesInWords } from '#common/format/inWords.ts';
import { capitalize } from '#common/utils/text.ts';
import { type DistributionPreset, distributionScenario, SETTLED_MS } from './define.ts';

const [BEGINS_MS, ENDS_MS] = [4_000, 9_000];
export const ATTEMPTS = 3;

export const SLOW_SPELL = [
  { atMs: BEGINS_MS, do: 'set', parameter: 'processingMs', value: 4_000 },
  { atMs: ENDS_MS, do: 'set', parameter: 'processingMs', value: 1_000 },
] as const;

/** All workers are slow for five seconds, and clients time out. */
export const SLOW_SPELL_SETUP: Partial<DistributionPreset> = {
  parameters: { dispatchPolicy: 'leastBusy', clientTimeoutMs: 3_000 },
  script: SLOW_SPELL,
  headline: 'calls',
};

export const slowSpell = distributionScenario('slow-spell', {
  ...SLOW_SPELL_SETUP,
  title: 'Five slow seconds',
  watch: 'Watch the requests per second after 9 s.',
  compare: {
    first: { label: 'No retries', parameters: {} },
    second: { label: `${capitalize(inWords(ATTEMPTS))} attempts`, parameters: { maxAttempts: ATTEMPTS } },
  },
  actions: ['jobs', 'limit', 'budget'],
  shownWhen: { figure: 'arrivals', min: 36 },
  question: `All workers are slow for ${formatMsInWords(ENDS_MS - BEGINS_MS)}, and clients retry ${timesInWords(ATTEMPTS - 1)}. What happens to the service afterwards?`,
  answers: [
    { text: 'It recovers in a few seconds.' },
    { text: 'It recovers, but later than without retries.' },
    {
      text: 'It stays down.',
      right: true,
      because: `Each job is sent ${timesInWords(ATTEMPTS)}, which is more than the workers can handle. Answers come too late, so clients keep retrying. That’s called a metastable failure.`,
    },
  ],
  expects: [
    { side: 'first', figure: 'inTime', atMs: SETTLED_MS, min: 20 },
    { side: 'second', figure: 'inTime', atMs: SETTLED_MS, max: 10 },
    { side: 'second', figure: 'inTime', atMs: 60_000, max: 10 },
  ],
});
