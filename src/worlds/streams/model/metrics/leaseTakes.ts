import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { Metric } from '#engine/simulation/metrics/metric.ts';
import type { Partition } from '../protocol/records.ts';
import type { Streams } from '../types.ts';

/** `isTakeover`: another consumer had the lease before. */
type LeaseTake = Readonly<{ consumer: Address; atMicros: Micros; isTakeover: boolean }>;

export type LeaseTakes = { readonly [P in Partition]?: LeaseTake };

/** When each partition's lease was last taken. The lease store itself doesn't tell a new lease from a renewed one. */
export const leaseTakesMetric: Metric<LeaseTakes, Streams> = {
  id: 'streams-lease-takes',
  entryKinds: ['leaseTaken'],
  start: {},
  step(takes, { kind, data, atMicros }) {
    if (kind !== 'leaseTaken') return takes;
    const { partition, consumer } = data;
    const previous = takes[partition];
    const isTakeover = previous !== undefined && previous.consumer !== consumer;
    return { ...takes, [partition]: { consumer, atMicros, isTakeover } };
  },
  getValues: () => [],
};
