import type { ProcessDescription } from '#engine/simulation/scenarios/types.ts';
import { balancer } from './protocol/balancer.machine.ts';
import { cache } from './protocol/cache.machine.ts';
import { database } from './protocol/database.machine.ts';
import { payments } from './protocol/payments.machine.ts';
import { queue } from './protocol/queue.machine.ts';
import { server } from './protocol/server.machine.ts';
import { users } from './protocol/users.machine.ts';
import { workers } from './protocol/workers.machine.ts';
import type { WebApp } from './types.ts';

/** Users → load balancer → app servers → cache, database, payments and job queue → workers → the same database. */
export const processes: readonly ProcessDescription<WebApp>[] = [
  { kind: 'users', label: 'users', process: users },
  { kind: 'balancer', label: 'load balancer', synonyms: ['balancer'], process: balancer },
  {
    kind: 'server',
    label: 'app server',
    synonyms: ['server'],
    isMain: true,
    countParameter: 'servers',
    process: server,
  },
  { kind: 'cache', label: 'cache', process: cache },
  { kind: 'database', label: 'database', process: database },
  { kind: 'payments', label: 'payment provider', synonyms: ['payments'], process: payments },
  { kind: 'queue', label: 'job queue', process: queue },
  { kind: 'workers', label: 'worker pool', synonyms: ['workers'], process: workers },
];
