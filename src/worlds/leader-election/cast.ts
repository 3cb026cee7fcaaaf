import { resultStore } from '../../jobs/resultStore.machine.ts';
import { describeStates } from '../../machines/machineProcess.ts';
import type { CastDescription } from '../../scenarios/types.ts';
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

/** What a coordinator does in each state, in words that fit all strategies. */
const COORDINATOR_STATES: ReadonlyMap<string, string> = new Map([
  ...describeStates(getCoordinatorProcess('lease').machine),
  ['standingBy', 'It is on standby: it doesn’t lead, and is ready to take over.'],
  ['campaigning', 'It has asked to become the leader, and waits for the answer.'],
  ['leading', 'It thinks that it leads, and assigns jobs.'],
]);

/** Producer → broker (the list of jobs) → coordinators, with the lock service → storage → workers → results. */
export const cast: readonly CastDescription<LeaderElection>[] = [
  { kind: 'producer', label: 'producer', countParameter: 'producers', process: jobProducer },
  { kind: 'broker', label: 'job board', process: jobBoard, program: 'job-board' },
  {
    kind: 'coordinator',
    label: 'coordinator',
    isMain: true,
    countParameter: 'coordinators',
    states: COORDINATOR_STATES,
    processUnder: ({ strategy }) => getCoordinatorProcess(strategy),
  },
  {
    kind: 'lock-service',
    label: 'lock service',
    states: describeStates(lockService.machine),
    processUnder: ({ strategy }) => (hasLockService(strategy) ? lockService : undefined),
  },
  { kind: 'storage', label: 'storage', process: storage },
  { kind: 'worker', label: 'worker', countParameter: 'workers', process: assignedWorker, program: 'assigned-worker' },
  { kind: 'result-store', label: 'result store', process: resultStore },
];
