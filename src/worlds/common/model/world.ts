import type { WorldWith } from '#engine/simulation/kernel/types.ts';
import type { ItemRefusedFact, ProducerFact, ResultStoreFact } from './messages.ts';
import type { ProducerSpec } from './producer.ts';
import type { ResultStoreSpec } from './resultStore.ts';

export type JobFact = ProducerFact | ItemRefusedFact | ResultStoreFact;

/** Any world with producers and a result store. */
export type JobsWorld = WorldWith<JobFact, { producer: ProducerSpec; 'result-store': ResultStoreSpec }>;
