import { producer } from '../../jobs/producer.machine.ts';
import { resultStore } from '../../jobs/resultStore.machine.ts';
import { describeStates } from '../../machines/machineProcess.ts';
import type { CastDescription } from '../../scenarios/types.ts';
import { broker, deadLetterQueue, dependency, dependencyMachine, worker } from './protocol/index.ts';

/** Producers → broker (queue and dead-letter queue) → workers → result store; workers call the photo store. */
export const cast: readonly CastDescription[] = [
  { kind: 'producer', label: 'producer', countParameter: 'producers', process: producer },
  { kind: 'broker', label: 'queue', process: broker },
  { kind: 'dead-letter-queue', label: 'dead-letter queue', process: deadLetterQueue },
  { kind: 'worker', label: 'worker', isMain: true, countParameter: 'workers', process: worker },
  {
    kind: 'photo-store',
    label: 'photo store',
    states: describeStates(dependencyMachine),
    processUnder: ({ dependencyConcurrency }) => ((dependencyConcurrency as number) > 0 ? dependency : undefined),
  },
  { kind: 'result-store', label: 'result store', process: resultStore },
];
