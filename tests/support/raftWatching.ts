import type { ProcessView, TraceEntry } from '../../src/simulation/kernel/types.ts';
import { checkRaftEvent } from '../../src/worlds/replicated-queue/invariants/checkRaftEvent.ts';
import { clusterCheckers } from '../../src/worlds/replicated-queue/invariants/cluster.ts';
import { EMPTY_RAFT_HISTORY, type RaftHistory } from '../../src/worlds/replicated-queue/invariants/history.ts';
import type { RaftDisk, RaftMessage, Server } from '../../src/worlds/replicated-queue/protocol/index.ts';
import type { RaftProcess, RaftTraceEntry, RaftView } from '../../src/worlds/replicated-queue/types.ts';
import { raftServer } from './raftServer.ts';

/*
 * The promises of a Raft cluster, shown what the test wants them to see: honest servers, and lies.
 */

type Shown = { readonly data: Server; readonly disk: RaftDisk | undefined };

/** Watches servers that the test makes up. What is not said of a server is as it was when it was last shown. */
export class RaftWatching {
  history: RaftHistory = EMPTY_RAFT_HISTORY;
  private readonly shown = new Map<string, Shown & Pick<ProcessView, 'kind' | 'status'>>();
  private id = 0;

  constructor(private readonly parameters: Readonly<Record<string, unknown>> = {}) {}

  /** A server has started, with this log. */
  starts(n: number, log = '', term?: number): this {
    const server = raftServer({ self: address(n), log, ...(term !== undefined && { term }) });
    return this.sees(n, server, 'started');
  }

  /** Something has happened to a server, and this is what it is like now. `disk`: where memory is ahead of it. */
  sees(n: number, { data, disk }: Shown, kind = 'timerFired', fields: TraceEntry['data'] = {}): this {
    this.shown.set(address(n), { kind: 'server', data, disk, status: 'up' });
    return this.hears(kind, address(n), fields);
  }

  /** The same as `sees`, by the arrival of an answer. */
  seesAnswerOf(follower: number, n: number, shown: Shown): this {
    const message = { kind: 'appendEntriesReply' };
    return this.sees(n, shown, 'messageDelivered', { from: address(follower), message });
  }

  /** A server says something. */
  says(n: number, to: number, message: Partial<RaftMessage>): this {
    return this.hears('messageSent', address(n), { to: address(to), message: message as never });
  }

  hears(kind: string, who: string, fields: TraceEntry['data'] = {}): this {
    const entry: TraceEntry = { id: ++this.id, atMicros: this.id, kind, address: who, causeId: 0, data: fields };
    this.history = checkRaftEvent(this.history, entry as RaftTraceEntry, this.view());
    return this;
  }

  /** Ids of the promises that are broken, in alphabetical order. */
  get broken(): readonly string[] {
    return clusterCheckers
      .filter(({ verdict }) => verdict(this.history, { atMicros: this.id, view: this.view() }).kind === 'broken')
      .map(({ id }) => id)
      .sort();
  }

  private view(): RaftView {
    return {
      nowMicros: this.id,
      parameters: { delivery: 'exactlyOnce', ...this.parameters } as never,
      addresses: () => [...this.shown.keys()],
      process: (asked) => this.shown.get(asked) as RaftProcess | undefined,
      inFlight: () => [],
      rules: () => [],
    };
  }
}

const address = (n: number): string => `server-${n}`;
