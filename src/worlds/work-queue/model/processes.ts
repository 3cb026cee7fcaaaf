import type { ProcessDescription } from '#engine/simulation/scenarios/types.ts';
import { getStoreName } from '../../common/model/plainJobs.ts';
import { producer } from '../../common/model/producer.machine.ts';
import { resultStore } from '../../common/model/resultStore.machine.ts';
import { broker, deadLetterQueue, photoStore, worker } from './protocol/index.ts';
import type { WorkQueue } from './types.ts';

/** Producers → broker (queue and dead-letter queue) → workers → result store; workers call the photo store. */
export const processes: readonly ProcessDescription<WorkQueue>[] = [
  { kind: 'producer', label: 'producer', countParameter: 'producers', process: producer },
  { kind: 'broker', label: 'queue', process: broker },
  { kind: 'dead-letter-queue', label: 'dead-letter queue', synonyms: ['dlq'], process: deadLetterQueue },
  { kind: 'worker', label: 'worker', isMain: true, countParameter: 'workers', process: worker },
  {
    kind: 'photo-store',
    label: 'photo store',
    selectProcess: ({ dependencyConcurrency }) => (dependencyConcurrency > 0 ? photoStore : undefined),
  },
  {
    kind: 'result-store',
    label: 'album',
    getTitle: (parameters) => getStoreName({ parameters }),
    process: resultStore,
  },
];
