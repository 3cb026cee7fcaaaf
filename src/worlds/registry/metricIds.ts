import type { LeaderElectionMetricId } from '../leader-election/model/metrics/index.ts';
import type { DistributionMetricId } from '../load-balancing/model/metrics/index.ts';
import type { ReplicatedQueueMetricId } from '../raft/model/metrics/index.ts';
import type { SharedStateMetricId } from '../shared-state/model/metrics/index.ts';
import type { StreamsMetricId } from '../streams/model/metrics/index.ts';
import type { WebAppMetricId } from '../web-app/model/metrics.ts';
import type { WorkQueueMetricId } from '../work-queue/model/metrics/index.ts';

/** The id of any world's metric, for code outside the worlds that names one. */
export type MetricId =
  | DistributionMetricId
  | LeaderElectionMetricId
  | ReplicatedQueueMetricId
  | SharedStateMetricId
  | StreamsMetricId
  | WebAppMetricId
  | WorkQueueMetricId;
