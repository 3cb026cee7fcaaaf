import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, KernelWorld, LinkConditions } from '#engine/simulation/kernel/types.ts';
import { createProcessResolver } from '#engine/simulation/scenarios/processes.ts';
import { getBaseLatencyMs } from './geography.ts';
import type { Params } from './parameters.ts';
import { replicatedQueueParameters } from './parameters.ts';
import { performReplicatedQueueCommand } from './perform.ts';
import { processes } from './processes.ts';
import { resolveReplicatedQueueRole } from './roles.ts';
import { createReplicatedQueueStartDisks } from './start.ts';
import type { ReplicatedQueue } from './types.ts';

const listenersByParameter = new Map(
  replicatedQueueParameters.map(({ name, hearers: listeners }) => [name, listeners ?? []]),
);

/** The kernel's configuration for the replicated-queue world. */
export const replicatedQueueKernelWorld: KernelWorld<ReplicatedQueue> = {
  id: 'replicated-queue',
  processes: createProcessResolver(processes),
  link,
  diskSyncMicros,
  startDisks: createReplicatedQueueStartDisks,
  parameterSubscribers: (name) => listenersByParameter.get(name) ?? [],
  resolveRole: resolveReplicatedQueueRole,
  perform: performReplicatedQueueCommand,
};

function link(from: Address, to: Address, parameters: Params): LinkConditions {
  const minMicros = msToMicros(getBaseLatencyMs(from, to, parameters));
  const jitterMicros = msToMicros(parameters.linkJitterMs);
  return {
    latency:
      jitterMicros === 0
        ? { kind: 'constant', micros: minMicros }
        : { kind: 'uniform', minMicros, maxMicros: minMicros + jitterMicros },
    lossProbability: parameters.messageLossProbability,
    duplicationProbability: parameters.messageDuplicationProbability,
  };
}

/** Only servers have disk latency. Clients and workers write instantly, because this world is not about their disks. */
function diskSyncMicros(address: Address, parameters: Params, random: () => number): number {
  if (!address.startsWith('server')) return 0;
  const jitterMs = parameters.diskSyncJitterMs;
  return msToMicros(parameters.diskSyncMs + (jitterMs === 0 ? 0 : random() * jitterMs));
}
