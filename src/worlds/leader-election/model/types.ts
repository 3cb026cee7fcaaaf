import type { JobLostFact, RunHistory } from '#engine/narration/runHistory.ts';
import type { DefineWorld, EntryKind, EntryOf, WorldView } from '#engine/simulation/kernel/types.ts';
import type { ProducerSpec } from '../../common/model/producer.ts';
import type { ResultStoreSpec } from '../../common/model/resultStore.ts';
import type { Params } from './parameters.ts';
import type { ElectionFact } from './protocol/facts.ts';
import type { ElectionCommand, ElectionMessage } from './protocol/messages.ts';
import type { CoordinatorSpec, JobBoardSpec, LockServiceSpec, StorageSpec, WorkerSpec } from './protocol/specs.ts';

export type LeaderElection = DefineWorld<{
  params: Params;
  messages: ElectionMessage;
  facts: ElectionFact | JobLostFact;
  commands: ElectionCommand;
  processes: {
    producer: ProducerSpec;
    broker: JobBoardSpec;
    coordinator: CoordinatorSpec;
    'lock-service': LockServiceSpec;
    storage: StorageSpec;
    worker: WorkerSpec;
    'result-store': ResultStoreSpec;
  };
}>;

/** The kinds of this world's trace entries. */
export type Kind = EntryKind<LeaderElection>;

/** A trace entry of this world, optionally narrowed to the given kinds. */
export type Entry<K extends Kind = Kind> = EntryOf<LeaderElection, K>;

export type View = WorldView<LeaderElection>;

/** A recorded run that explanations can query. */
export type ElectionHistory = RunHistory<LeaderElection>;
