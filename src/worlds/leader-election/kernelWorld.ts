import { microsOfMs } from '../../kernel/time.ts';
import type { Address, KernelWorld, LinkConditions } from '../../kernel/types.ts';
import { membersUnder } from '../../scenarios/cast.ts';
import { cast } from './cast.ts';
import type { Params } from './parameters.ts';
import { leaderElectionParameters } from './parameters.ts';
import { performInLeaderElection } from './perform.ts';
import { LOCK_SERVICE, STORAGE } from './protocol/index.ts';
import { resolveRoleOfLeaderElection } from './roles.ts';
import type { LeaderElection } from './types.ts';

const hearers = new Map(leaderElectionParameters.map(({ name, hearers: told }) => [name, told ?? []]));

/** What the kernel needs to know about the leader-election world. */
export const leaderElectionKernelWorld: KernelWorld<LeaderElection> = {
  id: 'leader-election',
  cast: membersUnder(cast),
  link,
  diskSyncMicros,
  parameterHearers: (name) => hearers.get(name) ?? [],
  resolveRole: resolveRoleOfLeaderElection,
  perform: performInLeaderElection,
};

function link(_: Address, __: Address, parameters: Params): LinkConditions {
  const minMicros = microsOfMs(parameters.linkMs);
  const jitterMicros = microsOfMs(parameters.linkJitterMs);
  return {
    latency:
      jitterMicros === 0
        ? { kind: 'constant', micros: minMicros }
        : { kind: 'uniform', minMicros, maxMicros: minMicros + jitterMicros },
    lossProbability: parameters.messageLossProbability,
    duplicationProbability: 0,
  };
}

/** Only the disks of the lock service and of storage take time. */
function diskSyncMicros(address: Address, parameters: Params): number {
  if (address === LOCK_SERVICE) return microsOfMs(parameters.lockServiceDiskSyncMs);
  return address === STORAGE ? microsOfMs(parameters.storageDiskSyncMs) : 0;
}
