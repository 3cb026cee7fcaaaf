import type { JobLostFact } from '#engine/narration/runHistory.ts';
import type { PoolCommand } from '#engine/simulation/kernel/kernelCommand.ts';
import type { DefineWorld, EntryKind, EntryOf } from '#engine/simulation/kernel/types.ts';
import type { SubmitCommand } from '../../common/model/messages.ts';
import type { ProducerSpec } from '../../common/model/producer.ts';
import type { ResultStoreSpec } from '../../common/model/resultStore.ts';
import type { JobFact } from '../../common/model/world.ts';
import type { Params } from './parameters.ts';
import type { BrokerSpec } from './protocol/broker.ts';
import type { DeadLetterQueueSpec } from './protocol/deadLetterQueue.ts';
import type { BrokerFact, DeadLetterFact, PhotoStoreFact, WorkerFact } from './protocol/facts.ts';
import type { BulkImportCommand, PhotoStoreCommand, RedriveCommand, WorkQueueMessage } from './protocol/messages.ts';
import type { PhotoStoreSpec } from './protocol/photoStore.ts';
import type { WorkerSpec } from './protocol/worker.ts';

export type WorkQueue = DefineWorld<{
  params: Params;
  messages: WorkQueueMessage;
  facts: JobFact | BrokerFact | DeadLetterFact | WorkerFact | PhotoStoreFact | JobLostFact;
  commands: SubmitCommand | BulkImportCommand | RedriveCommand | PhotoStoreCommand | PoolCommand;
  processes: {
    producer: ProducerSpec;
    broker: BrokerSpec;
    'dead-letter-queue': DeadLetterQueueSpec;
    worker: WorkerSpec;
    'photo-store': PhotoStoreSpec;
    'result-store': ResultStoreSpec;
  };
}>;

/** The kinds of this world's trace entries. */
export type Kind = EntryKind<WorkQueue>;

/** A trace entry of this world, optionally narrowed to the given kinds. */
export type Entry<K extends Kind = Kind> = EntryOf<WorkQueue, K>;
