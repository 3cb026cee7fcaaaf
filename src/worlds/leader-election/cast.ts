import { resultStore } from '../../jobs/resultStore.machine.ts';
import { describeStates } from '../../machines/machineProcess.ts';
import type { CastDescription } from '../../scenarios/types.ts';
import {
  assignedWorker,
  coordinatorMachine,
  coordinatorUnder,
  hasLockService,
  jobBoard,
  jobProducer,
  lockService,
  lockServiceMachine,
  type StrategyId,
  storage,
  strategyOf,
} from './protocol/index.ts';

/** What a coordinator does in each state, the same for all strategies. */
const OF_COORDINATORS: ReadonlyMap<string, string> = new Map([
  ...describeStates(coordinatorMachine(strategyOf('lease'))),
  ['standingBy', 'It is on standby: it doesn’t lead, and is ready to take over.'],
  ['campaigning', 'It has asked to become the leader, and waits for the answer.'],
  ['leading', 'It thinks that it leads, and assigns jobs.'],
]);

/** Producer → broker (the list of jobs) → coordinators, with the lock service → storage → workers → results. */
export const cast: readonly CastDescription[] = [
  { kind: 'producer', label: 'producer', countParameter: 'producers', process: jobProducer },
  { kind: 'broker', label: 'job board', process: jobBoard, program: 'job-board' },
  {
    kind: 'coordinator',
    label: 'coordinator',
    isMain: true,
    countParameter: 'coordinators',
    states: OF_COORDINATORS,
    processUnder: ({ strategy }) => coordinatorUnder(strategy as StrategyId),
  },
  {
    kind: 'lock-service',
    label: 'lock service',
    states: describeStates(lockServiceMachine),
    processUnder: ({ strategy }) => (hasLockService(strategy) ? lockService : undefined),
  },
  { kind: 'storage', label: 'storage', process: storage },
  { kind: 'worker', label: 'worker', countParameter: 'workers', process: assignedWorker, program: 'assigned-worker' },
  { kind: 'result-store', label: 'result store', process: resultStore },
];
