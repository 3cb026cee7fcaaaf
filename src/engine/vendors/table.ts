import type { VendorRow } from './row.ts';
import { consensusRows } from './rows/consensus.ts';
import { databaseRows } from './rows/databases.ts';
import { leaderElectionRows } from './rows/leaderElection.ts';
import { loadBalancingRows } from './rows/loadBalancing.ts';
import { queueRows } from './rows/queues.ts';
import { streamRows } from './rows/streams.ts';

/** The configuration keys of real systems, and the settings that they correspond to. */
export const VENDOR_ROWS: readonly VendorRow[] = [
  ...streamRows,
  ...queueRows,
  ...loadBalancingRows,
  ...leaderElectionRows,
  ...consensusRows,
  ...databaseRows,
];
