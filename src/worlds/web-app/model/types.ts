import type { DefineWorld, EntryKind, EntryOf, TraceEntry, WorldView } from '#engine/simulation/kernel/types.ts';
import type { Params } from './parameters.ts';
import type { BalancerSpec } from './protocol/balancer.machine.ts';
import type { CacheSpec } from './protocol/cache.machine.ts';
import type { DatabaseSpec } from './protocol/database.machine.ts';
import type { WebAppFact } from './protocol/facts.ts';
import type { WebAppCommand, WebAppMessage } from './protocol/messages.ts';
import type { PaymentsSpec } from './protocol/payments.machine.ts';
import type { QueueSpec } from './protocol/queue.machine.ts';
import type { ServerSpec } from './protocol/server.ts';
import type { UsersSpec } from './protocol/users.machine.ts';
import type { WorkersSpec } from './protocol/workers.machine.ts';

export type WebApp = DefineWorld<{
  params: Params;
  messages: WebAppMessage;
  facts: WebAppFact;
  commands: WebAppCommand;
  processes: {
    users: UsersSpec;
    balancer: BalancerSpec;
    server: ServerSpec;
    cache: CacheSpec;
    database: DatabaseSpec;
    payments: PaymentsSpec;
    queue: QueueSpec;
    workers: WorkersSpec;
  };
}>;

export type Kind = EntryKind<WebApp>;
export type AnyEntry = TraceEntry<WebApp>;
export type Entry<K extends Kind> = EntryOf<WebApp, K>;
export type View = WorldView<WebApp>;
