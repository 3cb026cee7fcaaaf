import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, KernelWorld, LinkConditions } from '#engine/simulation/kernel/types.ts';
import { createProcessResolver } from '#engine/simulation/scenarios/processes.ts';
import type { Params } from './parameters.ts';
import { leaderElectionParameters } from './parameters.ts';
import { performLeaderElectionCommand } from './perform.ts';
import { processes } from './processes.ts';
import { LOCK_SERVICE, STORAGE } from './protocol/index.ts';
import { resolveLeaderElectionRole } from './roles.ts';
import type { LeaderElection } from './types.ts';

const listenersByParameter = new Map(
  leaderElectionParameters.map(({ name, hearers: listeners }) => [name, listeners ?? []]),
);

/** The kernel's configuration for the leader-election world. */
export const leaderElectionKernelWorld: KernelWorld<LeaderElection> = {
  id: 'leader-election',
  processes: createProcessResolver(processes),
  link,
  diskSyncMicros,
  parameterSubscribers: (name) => listenersByParameter.get(name) ?? [],
  resolveRole: resolveLeaderElectionRole,
  perform: performLeaderElectionCommand,
};

function link(_: Address, __: Address, parameters: Params): LinkConditions {
  const minMicros = msToMicros(parameters.linkMs);
  const jitterMicros = msToMicros(parameters.linkJitterMs);
  return {
    latency:
      jitterMicros === 0
        ? { kind: 'constant', micros: minMicros }
        : { kind: 'uniform', minMicros, maxMicros: minMicros + jitterMicros },
    lossProbability: parameters.messageLossProbability,
    duplicationProbability: 0,
  };
}

/** Only the lock service and storage have disk latency. */
function diskSyncMicros(address: Address, parameters: Params): number {
  if (address === LOCK_SERVICE) return msToMicros(parameters.lockServiceDiskSyncMs);
  return address === STORAGE ? msToMicros(parameters.storageDiskSyncMs) : 0;
}
