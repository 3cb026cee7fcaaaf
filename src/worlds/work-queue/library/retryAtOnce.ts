import { formatMsInWords } from '#common/format/duration.ts';
import { inWords } from '#common/format/inWords.ts';
import { capitalize } from '#common/utils/text.ts';
import type { ParamOverrides } from '#engine/simulation/kernel/types.ts';
import { unlimitedJobsFrom } from '#engine/simulation/scenarios/preset.ts';
import { getFirstCommandMs } from '#engine/simulation/scenarios/scenario.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import type { WorkQueue } from '../model/types.ts';
import { workQueueScenario } from './define.ts';

/** Shared with `requeue` and `exponential`: the photo store is down from 4 to 10 seconds. */
export const outageParameters = {
  workers: 4,
  arrivalRatePerSecond: 1.5,
  itemCount: 24,
  processingMs: 0,
  dependencyConcurrency: 20,
  dependencyMs: 1_000,
  dependencyRefuseMs: 300,
  linkMs: 150,
  storeLinkMs: 50,
  maxAttempts: 5,
} as const satisfies ParamOverrides<WorkQueue>;

export const outageScript = [
  { atMs: 4_000, do: 'outage' },
  { atMs: 10_000, do: 'recover' },
  unlimitedJobsFrom(26_000),
] as const satisfies readonly ScenarioEntry<WorkQueue>[];

const outageStartMs = getFirstCommandMs(outageScript, 'outage');
export const outageDurationMs = getFirstCommandMs(outageScript, 'recover') - outageStartMs;
const { maxAttempts, dependencyRefuseMs, storeLinkMs } = outageParameters;
const attempts = inWords(maxAttempts);
/** In each attempt the worker calls the store and waits for the refusal. */
const attemptsMs = maxAttempts * (dependencyRefuseMs + 2 * storeLinkMs);

export const retryAtOnce = workQueueScenario('retry-at-once', {
  title: 'Retry immediately',
  watch: 'Watch the calls to the photo store.',
  parameters: { ...outageParameters, retryStrategy: 'immediate' },
  script: outageScript,
  headline: 'calls',
  pair: ['requeue', 'exponential'],
  actions: ['outage', 'fails', 'kill-worker'],
  shownWhen: { after: 'recover', promise: 'noJobLost', is: 'broken' },
  question: `The photo store is down for ${formatMsInWords(outageDurationMs)}. Do ${attempts} attempts in a row save the jobs?`,
  answers: [
    { text: 'Yes, all of them.' },
    {
      text: 'Only those near the end of the outage.',
      right: true,
      because: `${capitalize(attempts)} attempts in a row take about ${inWords(attemptsMs / 1_000)} seconds, but the outage lasts ${inWords(outageDurationMs / 1_000)}. Most jobs run out of attempts, and the store gets far more calls than usual.`,
    },
    { text: 'No: all jobs fail, even after the outage.' },
  ],
  expects: [
    { promise: 'noJobLost', is: 'broken', byMs: 12_000 },
    { figure: 'lost', atMs: 25_000, min: 6, max: 10 },
  ],
});
