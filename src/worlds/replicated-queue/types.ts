import type { DefineWorld } from '../../kernel/types.ts';
import type { Params } from './parameters.ts';
import type { ClientSpec } from './protocol/client.ts';
import type { RaftFact } from './protocol/facts.ts';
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
