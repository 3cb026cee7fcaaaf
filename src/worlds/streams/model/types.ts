import type { JobLostFact } from '#engine/narration/runHistory.ts';
import type { PoolCommand } from '#engine/simulation/kernel/kernelCommand.ts';
import type { DefineWorld, EntryKind, EntryOf, TraceEntry, WorldView } from '#engine/simulation/kernel/types.ts';
import type { SubmitCommand } from '../../common/model/messages.ts';
import type { ProducerSpec } from '../../common/model/producer.ts';
import type { ResultStoreSpec } from '../../common/model/resultStore.ts';
import type { JobFact } from '../../common/model/world.ts';
import type { Params } from './parameters.ts';
import type { BrokerSpec } from './protocol/broker.ts';
import type { ConsumerSpec } from './protocol/consumer.ts';
import type { CoordinatorSpec } from './protocol/coordinator.ts';
import type { BrokerFact, ConsumerFact, CoordinatorFact } from './protocol/facts.ts';
import type { ResetOffsetsCommand, StreamsMessage } from './protocol/messages.ts';

export type Streams = DefineWorld<{
  params: Params;
  messages: StreamsMessage;
  facts: JobFact | BrokerFact | CoordinatorFact | ConsumerFact | JobLostFact;
  commands:
    | SubmitCommand
    | ResetOffsetsCommand
    | PoolCommand
    | Readonly<{ do: 'stopAll'; forMs?: number } | { do: 'startAll' }>;
  processes: {
    producer: ProducerSpec;
    broker: BrokerSpec;
    coordinator: CoordinatorSpec;
    consumer: ConsumerSpec;
    'result-store': ResultStoreSpec;
  };
}>;

export type Kind = EntryKind<Streams>;
export type AnyEntry = TraceEntry<Streams>;
export type Entry<K extends Kind> = EntryOf<Streams, K>;
export type View = WorldView<Streams>;
