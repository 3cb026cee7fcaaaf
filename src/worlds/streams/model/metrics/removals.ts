import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Metric } from '#engine/simulation/metrics/metric.ts';
import type { RemovalReason } from '../protocol/facts.ts';
import type { Partition } from '../protocol/records.ts';
import type { Streams } from '../types.ts';

export type RemovedConsumer = Readonly<{ consumer: Address; reason: RemovalReason; partitions: readonly Partition[] }>;

/** Each consumer's latest removal from the group, the newest last. `partitions` are those still without a new owner. */
export const removalsMetric: Metric<readonly RemovedConsumer[], Streams> = {
  id: 'streams-removals',
  entryKinds: ['memberRemoved', 'rebalanceCompleted'],
  start: [],
  step(removals, { kind, data }) {
    if (kind === 'memberRemoved') return [...removals.filter(({ consumer }) => consumer !== data.consumer), data];
    if (kind === 'rebalanceCompleted' && data.assignment.length === 0) return removals;
    return removals.map((removal) => ({ ...removal, partitions: [] }));
  },
  getValues: () => [],
};
