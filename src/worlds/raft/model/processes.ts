import type { ProcessDescription } from '#engine/simulation/scenarios/types.ts';
import { client, raftWorker, server } from './protocol/index.ts';
import type { ReplicatedQueue } from './types.ts';

/** Clients, servers and workers. Spare servers are running, but belong to no cluster until they are added. */
export const processes: readonly ProcessDescription<ReplicatedQueue>[] = [
  { kind: 'client', label: 'client', countParameter: 'clients', process: client },
  {
    kind: 'server',
    label: 'server',
    isMain: true,
    countParameter: 'servers',
    spareParameter: 'spareServers',
    process: server,
  },
  { kind: 'worker', label: 'worker', countParameter: 'workers', process: raftWorker },
];
