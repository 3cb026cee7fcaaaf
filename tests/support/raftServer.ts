import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Effect, Env, Fact, ProcessEvent } from '#engine/simulation/kernel/types.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import {
  append,
  type Configuration,
  EMPTY_LOG,
  type Entry,
  entryAt,
  type Log,
  type Operation,
  type RaftDisk,
  type RaftMessage,
  type RaftMessageOf,
  type Server,
  server as serverProcess,
} from '#worlds/raft/model/protocol/index.ts';
import { world as replicatedQueue } from '#worlds/raft/world.ts';

type ServerOutcome = ReturnType<typeof serverProcess.boot>;

/*
 * A unit test harness for a single Raft server: the test feeds it events and inspects its effects. Logs are written as
 * the terms of their entries: "1 1 4".
 */

export type SentRaftMessage = { readonly to: Address; readonly message: RaftMessage };

/** A message of one kind, with all other fields optional. */
type PartialMessage<K extends RaftMessage['kind']> = Partial<Omit<RaftMessageOf<K>, 'from' | 'kind'>>;

export type RaftServerOptions = {
  readonly self?: Address;
  readonly log?: string;
  readonly term?: number;
  readonly votedFor?: Address;
  readonly disk?: RaftDisk;
  readonly parameters?: Readonly<Record<string, unknown>>;
  /** Writes wait for `sync`. By default they are durable immediately. */
  readonly diskIsSlow?: boolean;
  /** Called for every message that the server sends. */
  readonly onSend?: (sent: SentRaftMessage) => void;
};

/** A log of no-op entries with these terms. */
export function parseLogTerms(terms: string): Log {
  return parseEntryTerms(terms).reduce(append, EMPTY_LOG);
}

/** No-op entries with these terms, starting at `fromIndex`. */
export function parseEntryTerms(terms: string, fromIndex = 1): readonly Entry[] {
  if (terms === '') return [];
  return terms.split(' ').map((term, k) => ({ index: fromIndex + k, term: Number(term), kind: 'noOp' }));
}

/** Formats a log as its entries' terms. A snapshot appears as `[lastIndex@lastTerm]`. */
export function formatLogTerms(log: Log): string {
  const parts = log.snapshotIndex === 0 ? [] : [`[${log.snapshotIndex}@${log.snapshotTerm}]`];
  for (let index = log.snapshotIndex + 1; index <= log.lastIndex; index++)
    parts.push(String(entryAt(log, index)!.term));
  return parts.join(' ');
}

export function voters(...numbers: readonly number[]): Configuration {
  return { voters: numbers.map((n) => `server-${n}`), learners: [], outgoing: undefined };
}

export const disk = (terms: string, extra: Partial<RaftDisk> = {}): RaftDisk => {
  const log = parseLogTerms(terms);
  return { currentTerm: log.lastTerm, votedFor: undefined, log, snapshot: undefined, ...extra };
};

/** Boots one server of a cluster of three, with otherwise default parameters. */
export function raftServer(options: RaftServerOptions = {}): RaftServer {
  return new RaftServer(options);
}

/**
 * Turns off pre-vote (dissertation §9.6), check-quorum (6.2) and leader stickiness (4.2.3), so that the test controls
 * elections.
 */
export const MANUAL_ELECTIONS = { preVote: false, checkQuorum: false, leaderStickiness: false } as const;

/** A server with `MANUAL_ELECTIONS`. */
export const plainServer = (options: RaftServerOptions = {}): RaftServer =>
  raftServer({ ...options, parameters: { ...MANUAL_ELECTIONS, ...options.parameters } });

/** A leader of term 2 with two log entries, both replicated to all followers and committed. */
export function settledLeader(parameters: Record<string, unknown> = {}): RaftServer {
  const leader = plainServer({ log: '1', term: 1, parameters }).becomeLeader();
  for (let n = 2; n <= (leader.parameters.servers as number); n++) leader.acknowledge(`server-${n}`, 2);
  return leader.clearRecorded();
}

type Write = Extract<Effect, { kind: 'persist' }>;

/** Drives one server, and records the messages and facts that it emits. */
export class RaftServer {
  readonly self: Address;
  readonly parameters: Record<string, unknown>;
  /** The first boot is at time 0, as at the start of a run. */
  nowMs = 0;
  /** The value that `random` returns, 0 ≤ x < 1. */
  chance = 0.5;
  disk: RaftDisk | undefined;
  sent: SentRaftMessage[] = [];
  facts: Fact[] = [];
  /** The active timers, with their durations in milliseconds. */
  readonly timers = new Map<string, number>();
  private writes: Write[] = [];
  private outcome!: ServerOutcome;

  constructor(private readonly options: RaftServerOptions) {
    this.self = options.self ?? 'server-1';
    this.parameters = { ...getDefaultParameters(replicatedQueue), servers: 3, ...options.parameters };
    if (options.disk !== undefined) this.disk = options.disk;
    else if (options.log !== undefined || options.term !== undefined || options.votedFor !== undefined) {
      const log = parseLogTerms(options.log ?? '');
      const currentTerm = options.term ?? log.lastTerm;
      this.disk = { currentTerm, votedFor: options.votedFor, log, snapshot: undefined };
    }
    this.boot();
    this.nowMs = 1_000;
  }

  // Inputs

  /** Starts the server, or restarts it from its disk. */
  boot(): this {
    this.writes = [];
    this.timers.clear();
    this.applyOutcome(serverProcess.boot(this.disk, this.env()));
    // Booting may write the initial state to disk.
    return this.syncAll();
  }

  hear<K extends RaftMessage['kind']>(from: Address, message: PartialMessage<K> & { readonly kind: K }): this {
    return this.handle({ type: 'message', from, message: { ...message } as never });
  }

  /** Fires the election timer. */
  timeOut(): this {
    return this.timer('election');
  }

  timer(name: string): this {
    this.timers.delete(name);
    return this.handle({ type: 'timer', name });
  }

  command(verb: string, fields: Readonly<Record<string, string>> = {}): this {
    return this.handle({ type: 'commanded', command: { do: verb, ...fields } });
  }

  advanceMs(ms: number): this {
    this.nowMs += ms;
    return this;
  }

  /** Completes the oldest pending disk write. */
  sync(): this {
    const write = this.writes.shift();
    if (write === undefined) throw new Error('no write is under way');
    this.disk = write.disk as RaftDisk;
    this.perform(write.then);
    return this.handle({ type: 'diskSynced' });
  }

  syncAll(): this {
    while (this.writes.length > 0) this.sync();
    return this;
  }

  // Shorthands for messages

  appendEntries(
    from: Address,
    term: number,
    prev: readonly [index: number, term: number] = [0, 0],
    terms = '',
    leaderCommit = 0,
  ): this {
    const [prevLogIndex, prevLogTerm] = prev;
    const entries = parseEntryTerms(terms, prevLogIndex + 1);
    const extra = { round: 1, sentMicros: this.nowMicros };
    return this.hear(from, { kind: 'appendEntries', term, prevLogIndex, prevLogTerm, entries, leaderCommit, ...extra });
  }

  acknowledge(from: Address, matchIndex: number, term = this.term): this {
    const { nowMicros: sentMicros, leadership } = this;
    const round = leadership?.round ?? 0;
    return this.hear(from, { kind: 'appendEntriesReply', term, success: true, matchIndex, round, sentMicros });
  }

  requestVote(from: Address, term: number, last: readonly [index: number, term: number], isTransfer = false): this {
    const [lastLogIndex, lastLogTerm] = last;
    return this.hear(from, { kind: 'requestVote', term, lastLogIndex, lastLogTerm, isTransfer });
  }

  preVote(from: Address, term: number, last: readonly [index: number, term: number]): this {
    const [lastLogIndex, lastLogTerm] = last;
    return this.hear(from, { kind: 'preVote', term, lastLogIndex, lastLogTerm, isTransfer: false });
  }

  vote(from: Address, granted: boolean, forTerm = this.term, term = this.term): this {
    return this.hear(from, { kind: 'requestVoteReply', term, forTerm, granted });
  }

  /** Delivers a client request. */
  request(operation: Operation, number = 1, extra: PartialMessage<'request'> = {}): this {
    const session = undefined;
    return this.hear('client-1', { kind: 'request', number, session, firstOpenNumber: 1, operation, ...extra });
  }

  write(value: number, number = value): this {
    return this.request({ op: 'write', key: 'x', value }, number);
  }

  /** Wins an election, skipping pre-vote. The messages sent along the way stay in `sent`. */
  becomeLeader(): this {
    const { preVote } = this.parameters;
    this.parameters.preVote = false;
    this.command('elect');
    this.parameters.preVote = preVote;
    if (this.role === 'candidate') {
      const recipients = this.sent.filter(({ message }) => message.kind === 'requestVote').map(({ to }) => to);
      for (const voter of recipients) if (this.role === 'candidate') this.vote(voter, true);
    }
    if (this.role !== 'leader') throw new Error(`it is ${this.role}, not the leader`);
    return this;
  }

  /** Clears the recorded messages and facts. */
  clearRecorded(): this {
    this.sent = [];
    this.facts = [];
    return this;
  }

  // Queries

  get role(): string {
    return serverProcess.stateName(this.outcome.state);
  }
  get data(): Server {
    return serverProcess.getData(this.outcome.state) as Server;
  }
  get term(): number {
    return this.data.disk.currentTerm;
  }
  get votedFor(): Address | undefined {
    return this.data.disk.votedFor;
  }
  get log(): string {
    return formatLogTerms(this.data.disk.log);
  }
  get commitIndex(): number {
    return this.data.commitIndex;
  }
  get leadership(): Server['leadership'] {
    return this.data.leadership;
  }
  get nowMicros(): number {
    return msToMicros(this.nowMs);
  }
  get pendingWriteCount(): number {
    return this.writes.length;
  }

  /** The recorded messages of one kind, each with its recipient in `to`. */
  sentOfKind<K extends RaftMessage['kind']>(
    kind: K,
    to?: Address,
  ): readonly (Omit<RaftMessageOf<K>, 'from'> & { readonly to: Address })[] {
    return this.sent
      .filter((sent) => sent.message.kind === kind && (to === undefined || sent.to === to))
      .map((sent) => ({ ...sent.message, to: sent.to }) as never);
  }

  /** The last recorded message of one kind. */
  last<K extends RaftMessage['kind']>(kind: K, to?: Address) {
    const message = this.sentOfKind(kind, to).at(-1);
    if (message === undefined) throw new Error(`${this.self} said no ${kind}`);
    return message;
  }

  factsOfKind(kind: string): readonly Fact[] {
    return this.facts.filter((fact) => fact.kind === kind);
  }

  // Internals

  private handle(event: ProcessEvent): this {
    this.applyOutcome(serverProcess.handle(this.outcome.state, event, this.env()));
    return this;
  }

  private applyOutcome(outcome: ServerOutcome): void {
    this.outcome = outcome;
    this.perform(outcome.effects);
    if (this.options.diskIsSlow !== true) this.syncAll();
  }

  private perform(effects: readonly Effect[]): void {
    for (const effect of effects) {
      switch (effect.kind) {
        case 'send': {
          const sent = { to: effect.to, message: effect.message as unknown as RaftMessage };
          this.sent.push(sent);
          this.options.onSend?.(sent);
          break;
        }
        case 'startTimer':
          this.timers.set(effect.name, effect.afterMicros / 1_000);
          break;
        case 'cancelTimer':
          this.timers.delete(effect.name);
          break;
        case 'persist':
          this.writes.push(effect);
          break;
        case 'note':
          this.facts.push(effect.fact);
          break;
        default:
          throw new Error('a server never leaves');
      }
    }
  }

  private env(): Env {
    return {
      address: this.self,
      nowMicros: this.nowMicros,
      elapsedMicros: this.nowMicros,
      parameters: this.parameters as never,
      initialParameters: this.parameters as never,
      random: () => this.chance,
      fate: () => this.chance,
    };
  }
}
