import type { ProcessView, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { checkRaftEvent } from '#worlds/raft/model/invariants/checkRaftEvent.ts';
import { clusterCheckers } from '#worlds/raft/model/invariants/cluster.ts';
import { EMPTY_RAFT_HISTORY, type RaftInvariantHistory } from '#worlds/raft/model/invariants/history.ts';
import type { RaftDisk, RaftMessage, Server } from '#worlds/raft/model/protocol/index.ts';
import type { RaftProcess, RaftTraceEntry, RaftView } from '#worlds/raft/model/types.ts';
import { raftServer } from './raftServer.ts';

/*
 * A harness for Raft's invariant checkers. The test supplies the server states, both correct and deliberately wrong
 * ones.
 */

type ServerState = { readonly data: Server; readonly disk: RaftDisk | undefined };

/** Feeds made-up server states to the checkers. Each server keeps the state that it was last given. */
export class RaftCheckerHarness {
  history: RaftInvariantHistory = EMPTY_RAFT_HISTORY;
  private readonly shown = new Map<string, ServerState & Pick<ProcessView, 'kind' | 'status'>>();
  private id = 0;

  constructor(private readonly parameters: Readonly<Record<string, unknown>> = {}) {}

  /** Reports that a server has started with this log. */
  reportStart(n: number, log = '', term?: number): this {
    const server = raftServer({ self: address(n), log, ...(term !== undefined && { term }) });
    return this.reportState(n, server, 'started');
  }

  /** Reports a server's state after an event. `disk` is the durable state, which may lag behind `data`. */
  reportState(n: number, { data, disk }: ServerState, kind = 'timerFired', fields: TraceEntry['data'] = {}): this {
    this.shown.set(address(n), { kind: 'server', data, disk, status: 'up' });
    return this.reportEntry(kind, address(n), fields);
  }

  /** Like `reportState`, where the event is a follower's AppendEntries reply. */
  reportReply(follower: number, n: number, state: ServerState): this {
    const message = { kind: 'appendEntriesReply' };
    return this.reportState(n, state, 'messageDelivered', { from: address(follower), message });
  }

  /** Reports a sent message. */
  reportSent(n: number, to: number, message: Partial<RaftMessage>): this {
    return this.reportEntry('messageSent', address(n), { to: address(to), message: message as never });
  }

  reportEntry(kind: string, source: string, fields: TraceEntry['data'] = {}): this {
    const entry: TraceEntry = { id: ++this.id, atMicros: this.id, kind, address: source, causeId: 0, data: fields };
    this.history = checkRaftEvent(this.history, entry as RaftTraceEntry, this.view());
    return this;
  }

  /** The ids of the violated invariants, sorted. */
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
      process: (target) => this.shown.get(target) as RaftProcess | undefined,
      inFlight: () => [],
      rules: () => [],
    };
  }
}

const address = (n: number): string => `server-${n}`;
