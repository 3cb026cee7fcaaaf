import type { ProcessDescription } from '#engine/simulation/scenarios/types.ts';
import { getStoreName } from '../../common/model/plainJobs.ts';
import { resultStore } from '../../common/model/resultStore.machine.ts';
import {
  assignedWorker,
  getCoordinatorProcess,
  hasLockService,
  jobBoard,
  jobProducer,
  lockService,
  storage,
} from './protocol/index.ts';
import type { LeaderElection } from './types.ts';

/** Producer → broker (the list of jobs) → coordinators, with the lock service → storage → workers → results. */
export const processes: readonly ProcessDescription<LeaderElection>[] = [
  { kind: 'producer', label: 'producer', countParameter: 'producers', process: jobProducer },
  { kind: 'broker', label: 'job board', process: jobBoard, program: 'job-board' },
  {
    kind: 'coordinator',
    label: 'coordinator',
    isMain: true,
    countParameter: 'coordinators',
    selectProcess: ({ strategy }) => getCoordinatorProcess(strategy),
  },
  {
    kind: 'lock-service',
    label: 'lock service',
    selectProcess: ({ strategy }) => (hasLockService(strategy) ? lockService : undefined),
  },
  { kind: 'storage', label: 'storage', process: storage },
  { kind: 'worker', label: 'worker', countParameter: 'workers', process: assignedWorker, program: 'assigned-worker' },
  {
    kind: 'result-store',
    label: 'album',
    getTitle: (parameters) => getStoreName({ parameters }),
    process: resultStore,
  },
];
