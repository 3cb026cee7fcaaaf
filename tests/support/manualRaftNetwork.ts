import type { Address } from '#engine/simulation/kernel/types.ts';
import type { RaftMessage, RaftMessageOf } from '#worlds/raft/model/protocol/index.ts';
import { MANUAL_ELECTIONS, type RaftServer, type RaftServerOptions, raftServer } from './raftServer.ts';

/*
 * Several Raft servers on a manually driven network: each message stays pending until the test delivers or drops it,
 * and time advances only on request. For schedules that random testing is unlikely to find.
 */

/** A message that has been sent, but not yet delivered or dropped. */
export type PendingRaftMessage = { readonly from: Address; readonly to: Address; readonly message: RaftMessage };

/** Selects messages. An absent field matches everything. Servers are given by number. */
export type RaftMessageFilter = {
  readonly from?: number;
  readonly to?: number;
  readonly kind?: RaftMessage['kind'];
};

export type ManualRaftNetworkOptions = {
  readonly servers: number;
  /** By server number. */
  readonly logs?: Readonly<Record<number, string>>;
  readonly terms?: number | Readonly<Record<number, number>>;
  readonly votedFor?: Readonly<Record<number, number>>;
  readonly parameters?: RaftServerOptions['parameters'];
  /** The numbers of the servers whose disk writes wait for `sync`. */
  readonly slowDisks?: readonly number[];
};

export function createManualRaftNetwork(options: ManualRaftNetworkOptions): ManualRaftNetwork {
  return new ManualRaftNetwork(options);
}

export class ManualRaftNetwork {
  pending: PendingRaftMessage[] = [];
  private readonly servers = new Map<number, RaftServer>();
  private readonly cutOff = new Set<string>();

  constructor(options: ManualRaftNetworkOptions) {
    const { servers, logs = {}, terms, votedFor = {}, parameters, slowDisks = [] } = options;
    const spare = (parameters?.spareServers as number | undefined) ?? 0;
    for (let n = 1; n <= servers + spare; n++) {
      const log = logs[n] ?? '';
      const self = toServerAddress(n);
      const vote = votedFor[n];
      this.servers.set(
        n,
        raftServer({
          self,
          log,
          term: (typeof terms === 'number' ? terms : terms?.[n]) ?? Number(log.split(' ').at(-1)),
          ...(vote !== undefined && { votedFor: toServerAddress(vote) }),
          parameters: { ...MANUAL_ELECTIONS, servers, ...parameters },
          diskIsSlow: slowDisks.includes(n),
          onSend: ({ to, message }) => this.enqueue({ from: self, to, message }),
        }),
      );
    }
  }

  private enqueue(one: PendingRaftMessage): void {
    if (!one.to.startsWith('server-') || this.cutOff.has(toLinkKey(one.from, one.to))) return;
    this.pending.push(one);
  }

  server(n: number): RaftServer {
    return this.servers.get(n)!;
  }

  // Messages

  /** Delivers the matching pending messages, in order. Replies stay pending. */
  deliver(filter: RaftMessageFilter = {}): this {
    const due = this.pending.filter((one) => matches(one, filter));
    this.pending = this.pending.filter((one) => !due.includes(one));
    for (const one of due) this.deliverMessage(one);
    return this;
  }

  /** Drops the matching pending messages. */
  drop(filter: RaftMessageFilter = {}): this {
    this.pending = this.pending.filter((one) => !matches(one, filter));
    return this;
  }

  /** Removes and returns the matching pending messages, for later delivery with `deliverMessage`. */
  hold(filter: RaftMessageFilter): readonly PendingRaftMessage[] {
    const held = this.pending.filter((one) => matches(one, filter));
    this.pending = this.pending.filter((one) => !held.includes(one));
    return held;
  }

  deliverMessage({ from, to, message }: PendingRaftMessage): this {
    this.server(toServerNumber(to)).hear(from, message as never);
    return this;
  }

  /** Delivers messages among these servers (all by default) until none are pending. */
  settle(...among: readonly number[]): this {
    const isIn = (address: Address) => among.length === 0 || among.includes(toServerNumber(address));
    for (let rounds = 0; ; rounds++) {
      const due = this.pending.filter(({ from, to }) => isIn(from) && isIn(to));
      if (due.length === 0) return this;
      if (rounds === 200) throw new Error('they talk without end');
      this.pending = this.pending.filter((one) => !due.includes(one));
      for (const one of due) this.deliverMessage(one);
    }
  }

  /** Drops all future messages between these two servers. */
  cut(a: number, b: number): this {
    this.cutOff
      .add(toLinkKey(toServerAddress(a), toServerAddress(b)))
      .add(toLinkKey(toServerAddress(b), toServerAddress(a)));
    return this;
  }

  /** Cuts one server off from all the others. */
  isolate(n: number): this {
    for (const other of this.servers.keys()) if (other !== n) this.cut(n, other);
    return this;
  }

  heal(): this {
    this.cutOff.clear();
    return this;
  }

  // Actions

  /** Fires a server's election timer and delivers all resulting messages. */
  campaign(n: number): this {
    this.server(n).timeOut();
    return this.settle();
  }

  /** Fires a leader's heartbeat timer and delivers all resulting messages. */
  heartbeat(n: number): this {
    this.server(n).timer('heartbeat');
    return this.settle();
  }

  advanceMs(ms: number): this {
    for (const one of this.servers.values()) one.advanceMs(ms);
    return this;
  }

  /** Restarts a server from its disk. Messages pending for it are lost. */
  restart(n: number): this {
    this.drop({ to: n });
    this.server(n).boot();
    return this;
  }

  // Queries

  logs(): Readonly<Record<number, string>> {
    return Object.fromEntries([...this.servers].map(([n, one]) => [n, one.log]));
  }

  roles(): readonly string[] {
    return [...this.servers.values()].map((one) => one.role);
  }

  terms(): readonly number[] {
    return [...this.servers.values()].map((one) => one.term);
  }

  commits(): readonly number[] {
    return [...this.servers.values()].map((one) => one.commitIndex);
  }

  /** The numbers of the servers that consider themselves leader. */
  leaders(): readonly number[] {
    return [...this.servers].filter(([, one]) => one.role === 'leader').map(([n]) => n);
  }

  on<K extends RaftMessage['kind']>(
    kind: K,
    filter: Omit<RaftMessageFilter, 'kind'> = {},
  ): readonly RaftMessageOf<K>[] {
    return this.pending
      .filter((one) => matches(one, { ...filter, kind }))
      .map(({ from, message }) => ({ ...message, from }) as never);
  }
}

export const toServerAddress = (n: number): Address => `server-${n}`;
const toServerNumber = (address: Address): number => Number(address.slice('server-'.length));
const toLinkKey = (from: Address, to: Address): string => `${from}>${to}`;

function matches({ from, to, message }: PendingRaftMessage, filter: RaftMessageFilter): boolean {
  return (
    (filter.from === undefined || from === toServerAddress(filter.from)) &&
    (filter.to === undefined || to === toServerAddress(filter.to)) &&
    (filter.kind === undefined || message.kind === filter.kind)
  );
}
