import type { DropReason } from '#engine/simulation/kernel/trace.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Metric } from '#engine/simulation/metrics/metric.ts';
import type { ReplicatedQueue } from '../types.ts';

export type RequestLoss = {
  readonly client: Address;
  readonly server: Address;
  readonly number: number;
  readonly kind: 'request' | 'reply';
  readonly reason: DropReason;
};

const MAX_LOSSES = 64;

/** The latest lost messages to and from clients, for the picture. Among all drops, heartbeats would crowd them out. */
export const requestLosses: Metric<readonly RequestLoss[], ReplicatedQueue, 'messageDropped'> = {
  id: 'requestLosses',
  entryKinds: ['messageDropped'],
  start: [],
  step(losses, { address, data: { from, message, reason } }) {
    if (message.kind !== 'request' && message.kind !== 'reply') return losses;
    const [client, server] = message.kind === 'request' ? [from, address] : [address, from];
    if (!client.startsWith('client')) return losses;
    return [...losses.slice(1 - MAX_LOSSES), { client, server, number: message.number, kind: message.kind, reason }];
  },
  getValues: () => [],
};
