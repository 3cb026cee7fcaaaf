import type { DistributionPresetId } from '../library/index.ts';
import type { DistributionMetricId } from '../model/metrics/index.ts';

/** A "day" in the lesson's policy table: a preset, and the metric by which policies are compared. */
export type PolicyBenchmark = {
  readonly preset: DistributionPresetId;
  readonly title: string;
  readonly metricId: DistributionMetricId;
  readonly metricLabel: string;
  readonly isHigherBetter?: true;
};

const wait = { metricId: 'longestWaitMs', metricLabel: 'longest wait, in seconds' } as const;

/** The duration of each run. */
export const POLICY_BENCHMARK_MS = 20_000;

/** Chosen so that no policy wins them all. */
export const policyBenchmarks: readonly PolicyBenchmark[] = [
  { preset: 'one-slow-worker', title: 'One worker is slow', ...wait },
  { preset: 'every-fourth-a-video', title: 'Every fourth job is a video', ...wait },
  { preset: 'one-queue-or-four', title: 'Every sixth job is a long video', ...wait },
  { preset: 'broken-worker', title: 'One worker fails everything', metricId: 'failures', metricLabel: 'failed jobs' },
  {
    preset: 'more-than-they-can-do',
    title: 'More jobs than capacity, no limit',
    metricId: 'inTime',
    metricLabel: 'jobs in time',
    isHigherBetter: true,
  },
];
