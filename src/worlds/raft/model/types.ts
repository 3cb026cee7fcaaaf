import type { RunEvents } from '#engine/narration/runEvents.ts';
import type { RecordedRun, RunHistory } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import type {
  DefineWorld,
  EntryKind,
  EntryOf,
  ProcessKind,
  ProcessOf,
  WorldView,
} from '#engine/simulation/kernel/types.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import type { Params } from './parameters.ts';
import type { ClientSpec } from './protocol/client.ts';
import type { RaftFact, RequestFact } from './protocol/facts.ts';
import type { RaftCommand, RaftMessage } from './protocol/messages.ts';
import type { ServerSpec } from './protocol/server.ts';
import type { WorkerSpec } from './protocol/worker.ts';

export type ReplicatedQueue = DefineWorld<{
  params: Params;
  messages: RaftMessage;
  facts: RaftFact;
  commands: RaftCommand;
  processes: { server: ServerSpec; client: ClientSpec; worker: WorkerSpec };
}>;

export type RaftEntryKind = EntryKind<ReplicatedQueue>;

/** A trace entry of the given kinds. Not to be confused with `Entry`, an entry in a server's log. */
export type RaftTraceEntry<Kind extends RaftEntryKind = RaftEntryKind> = EntryOf<ReplicatedQueue, Kind>;

/** The trace entries about one request of a client or worker. */
export type RequestTraceEntry = RaftTraceEntry<RequestFact['kind']>;

export type RaftProcess<Kind extends ProcessKind<ReplicatedQueue> = ProcessKind<ReplicatedQueue>> = Kind extends unknown
  ? ProcessOf<ReplicatedQueue, Kind>
  : never;

export type RaftView = WorldView<ReplicatedQueue>;
export type RaftScriptEntry = ScenarioEntry<ReplicatedQueue>;
export type RaftRun = RecordedRun<ReplicatedQueue>;
export type RaftHistory = RunHistory<ReplicatedQueue>;
export type RaftEvents = RunEvents<ReplicatedQueue>;
export type RaftReason = Reason<ReplicatedQueue>;
