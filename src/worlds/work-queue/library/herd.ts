import { inWords } from '#common/format/inWords.ts';
import { capitalize } from '#common/utils/text.ts';
import type { ParamOverrides } from '#engine/simulation/kernel/types.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import type { WorkQueue } from '../model/types.ts';
import { workQueueScenario } from './define.ts';

/** Shared with `herd-with-jitter`: twelve workers, twelve jobs at once, a photo store that serves three at a time. */
export const herdParameters = {
  workers: 12,
  arrivals: 'bursts',
  burstSize: 12,
  arrivalRatePerSecond: 12,
  itemCount: 12,
  processingMs: 0,
  dependencyConcurrency: 3,
  dependencyMs: 500,
  dependencyRefuseMs: 300,
  linkMs: 100,
  storeLinkMs: 50,
  retryStrategy: 'exponential',
  backoffCapMs: 4_000,
  maxAttempts: 12,
  visibilityTimeoutMs: 30_000,
} as const satisfies ParamOverrides<WorkQueue>;

export const herdScript = [
  { atMs: 0, do: 'outage' },
  { atMs: 3_500, do: 'recover' },
] as const satisfies readonly ScenarioEntry<WorkQueue>[];

const all = inWords(herdParameters.itemCount);
const served = inWords(herdParameters.dependencyConcurrency);

export const herd = workQueueScenario('herd', {
  title: 'Everyone at the same moment',
  watch: 'Watch the waiting retries and the photo store.',
  parameters: { ...herdParameters, jitter: 'none' },
  script: herdScript,
  headline: 'calls',
  pair: ['herd-with-jitter'],
  actions: ['outage', 'add-worker'],
  shownWhen: { figure: 'completions', min: herdParameters.itemCount },
  question: `${capitalize(all)} jobs failed together and use the same backoff. How do their retries arrive?`,
  answers: [
    { text: 'Evenly spread out over time.' },
    { text: 'More spread out with each retry.' },
    {
      text: 'In waves, all together.',
      right: true,
      because: `Jobs that failed together all have the same delay, so they retry together. The photo store serves ${served} of them and refuses the rest, which all wait again.`,
    },
  ],
  expects: [
    { figure: 'completions', atMs: 14_000, max: herdParameters.itemCount - 1 },
    { figure: 'completions', atMs: 24_000, min: herdParameters.itemCount },
  ],
});
