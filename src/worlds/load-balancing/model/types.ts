import type { JobLostFact } from '#engine/narration/runHistory.ts';
import type { PoolCommand } from '#engine/simulation/kernel/kernelCommand.ts';
import type { DefineWorld, EntryKind, EntryOf, TraceEntry, WorldView } from '#engine/simulation/kernel/types.ts';
import type { Params } from './parameters.ts';
import type { ClientsSpec } from './protocol/clients.ts';
import type { DispatcherSpec } from './protocol/dispatcher.ts';
import type { DistributionFact } from './protocol/facts.ts';
import type { DistributionCommand, DistributionMessage } from './protocol/messages.ts';
import type { ResultsSpec } from './protocol/results.machine.ts';
import type { WorkerSpec } from './protocol/worker.ts';

export type Distribution = DefineWorld<{
  params: Params;
  messages: DistributionMessage;
  facts: DistributionFact | JobLostFact;
  commands: DistributionCommand | PoolCommand;
  processes: { clients: ClientsSpec; dispatcher: DispatcherSpec; worker: WorkerSpec; results: ResultsSpec };
}>;

export type Kind = EntryKind<Distribution>;
export type AnyEntry = TraceEntry<Distribution>;
export type Entry<K extends Kind> = EntryOf<Distribution, K>;
export type View = WorldView<Distribution>;

/** The entries that are about one job. */
export type JobEntry = Extract<AnyEntry, { data: { itemId: number } }>;
