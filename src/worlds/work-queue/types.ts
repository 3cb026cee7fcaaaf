import type { SubmitCommand } from '../../jobs/messages.ts';
import type { ProducerSpec } from '../../jobs/producer.ts';
import type { ResultStoreSpec } from '../../jobs/resultStore.ts';
import type { JobFact } from '../../jobs/world.ts';
import type { DefineWorld } from '../../kernel/types.ts';
import type { JobLostFact } from '../../telling/runHistory.ts';
import type { Params } from './parameters.ts';
import type { BrokerSpec } from './protocol/broker.ts';
import type { DeadLetterQueueSpec } from './protocol/deadLetterQueue.ts';
import type { BrokerFact, DeadLetterFact, PhotoStoreFact, WorkerFact } from './protocol/facts.ts';
import type { PhotoStoreCommand, RedriveCommand, WorkQueueMessage } from './protocol/messages.ts';
import type { PhotoStoreSpec } from './protocol/photoStore.ts';
import type { WorkerSpec } from './protocol/worker.ts';

export type WorkQueue = DefineWorld<{
  params: Params;
  messages: WorkQueueMessage;
  facts: JobFact | BrokerFact | DeadLetterFact | WorkerFact | PhotoStoreFact | JobLostFact;
  commands: SubmitCommand | RedriveCommand | PhotoStoreCommand;
  processes: {
    producer: ProducerSpec;
    broker: BrokerSpec;
    'dead-letter-queue': DeadLetterQueueSpec;
    worker: WorkerSpec;
    'photo-store': PhotoStoreSpec;
    'result-store': ResultStoreSpec;
  };
}>;
