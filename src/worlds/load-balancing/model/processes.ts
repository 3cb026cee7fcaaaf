import type { ProcessDescription } from '#engine/simulation/scenarios/types.ts';
import { clients, dispatcher, results, worker } from './protocol/index.ts';
import type { Distribution } from './types.ts';

/** Clients → dispatcher → workers, each with its own queue → album. */
export const processes: readonly ProcessDescription<Distribution>[] = [
  { kind: 'clients', label: 'clients', process: clients },
  { kind: 'dispatcher', label: 'load balancer', synonyms: ['balancer'], process: dispatcher },
  { kind: 'worker', label: 'worker', isMain: true, countParameter: 'workers', process: worker },
  { kind: 'results', label: 'album', process: results },
];
