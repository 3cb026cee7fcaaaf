import type { Scenario, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import type { WorkQueuePresetId } from '../library/index.ts';
import type { WorkQueueMetricId } from '../model/metrics/index.ts';
import type { Params } from '../model/parameters.ts';
import type { WorkQueue } from '../model/types.ts';

/** One failure-handling strategy. All rungs use the same jobs and seed. */
export type Rung = {
  readonly id: string;
  readonly title: string;
  /** What it fixes and what it leaves open, in one sentence. */
  readonly sentence: string;
  /** Changes from the previous rung. */
  readonly changes: Partial<Params>;
};

/**
 * Seven cumulative strategies on one seed, facing a store outage, one poison message, and a worker that is paused for
 * longer than the visibility timeout.
 */
export const ladder: {
  readonly preset: WorkQueuePresetId;
  /** Overrides that make the preset hard enough for all seven rungs. */
  readonly baseParameters: Partial<Params>;
  readonly baseScript: readonly ScenarioEntry<WorkQueue>[];
  readonly untilMs: number;
  readonly rungs: readonly Rung[];
  /** The table's columns: metrics at the end of each run. */
  readonly columns: readonly { readonly figure: WorkQueueMetricId; readonly title: string }[];
} = {
  preset: 'retry-at-once',
  baseParameters: { poisonItems: [5], visibilityTimeoutMs: 5000 },
  baseScript: [{ atMs: 14_000, do: 'pause', target: 'busy-worker', forMs: 8000 }],
  untilMs: 60_000,
  columns: [
    { figure: 'lost', title: 'Lost' },
    { figure: 'duplicates', title: 'Duplicates' },
    { figure: 'deadLetters', title: 'Dead letters' },
    { figure: 'timeInSystemMeanMs', title: 'Average latency' },
  ],
  rungs: [
    {
      id: 'naive',
      title: 'No retry',
      sentence: 'At-most-once: there are no duplicates, and every job that fails is lost.',
      changes: { retryStrategy: 'none' },
    },
    {
      id: 'immediate',
      title: 'Retry immediately',
      sentence: 'This fixes brief transient failures, but in the outage, all attempts are used up within seconds.',
      changes: { retryStrategy: 'immediate' },
    },
    {
      id: 'requeue',
      title: 'Requeue',
      sentence: 'Another worker may have better luck, but the same store is down for all of them.',
      changes: { retryStrategy: 'requeue' },
    },
    {
      id: 'backoff',
      title: 'Backoff',
      sentence: 'The attempts outlast the outage. Only the poison message is still lost.',
      changes: { retryStrategy: 'exponential' },
    },
    {
      id: 'jitter',
      title: 'Jitter',
      sentence:
        'This is backoff without the thundering herd. Delays are shorter on average, so each job gets a few more attempts.',
      changes: { jitter: 'full', maxAttempts: 7 },
    },
    {
      id: 'dead-letters',
      title: 'Dead letters',
      sentence: 'The poison message goes to the dead-letter queue with the reason it failed, so nothing is lost.',
      changes: { maxReceiveCount: 7 },
    },
    {
      id: 'idempotent',
      title: 'Idempotent',
      sentence: 'A job can still be delivered twice, but the second result changes nothing.',
      changes: { idempotent: true },
    },
  ],
};

/** With a learner's rule, only the rule may end the attempts. */
const CUSTOM_RULE_PARAMETERS: Partial<Params> = { retryStrategy: 'immediate', maxReceiveCount: 1_000 };

/** The same scenario for a learner's rule. */
export function createCustomRuleScenario(preset: Scenario): Scenario {
  const first = createRungScenario(preset, 0);
  return {
    ...first,
    title: `${preset.title}: your rule`,
    parameters: { ...first.parameters, ...CUSTOM_RULE_PARAMETERS },
  };
}

/** Builds a rung's scenario from the preset that `ladder.preset` names. */
export function createRungScenario(preset: Scenario, index: number): Scenario {
  const changes = ladder.rungs.slice(0, index + 1).map((rung) => rung.changes);
  const rung = ladder.rungs[index];
  return {
    ...preset,
    title: `${preset.title}: ${rung?.title ?? ''}`,
    untilMs: ladder.untilMs,
    parameters: Object.assign({}, preset.parameters, ladder.baseParameters, ...changes),
    // Keep the job count fixed, so that all rungs get the same jobs.
    script: [...preset.script.filter(({ parameter }) => parameter !== 'itemCount'), ...ladder.baseScript].sort(
      (a, b) => a.atMs - b.atMs,
    ),
  };
}
