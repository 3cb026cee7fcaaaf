import { draw } from '#engine/simulation/kernel/random.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Direction } from '../../../../common/programs/program.ts';
import { getMajoritySize, listServers } from '../../../model/protocol/index.ts';
import type { RaftView, ReplicatedQueue } from '../../../model/types.ts';
import type { ServerData, ServerDisk } from './driver.ts';
import { canVoteIn, findSecondMajority, type SecondMajority } from './secondMajority.ts';
import {
  agreeOnLeader,
  findJobId,
  hasNewerLog,
  isSameEntry,
  type LogEntry,
  NOTHING_SAVED,
  type RaftState,
} from './state.ts';

/** How long a check waits for progress. A correct program exceeds it only by about eight split votes in a row. */
export const PATIENCE_MS = 20_000;
/** The longest that a request and its reply take without a fault. */
export const ROUND_TRIP_MS = 200;
/** Enough for a pre-vote and an election. */
export const ELECTION_MS = 500;
const MAX_ELECTIONS = 8;
/** Enough for a job and then its commit to wait for a slow program's next heartbeat. */
const COMMIT_MS = 4_000;
/** Enough for a lost request to time out, and for the next heartbeat. */
const STALL_MS = 6_500;
/** Enough to back up through a long log and send it again, at one entry per second. */
const MAX_CATCH_UP_MS = 60_000;
/** Lets the viewer see the cluster before anything happens to it. */
const OPENING_MS = 300;
/** Stretches the shortest election timeout beyond any delay of a message. */
const SLOW_CLOCK_PPM = 100_000;

/** The most that a level asks of a cluster. Each run ends by waiting for it. */
export type Goal = 'votes' | 'leader' | 'copies' | 'commits';

export type Directions = Generator<Direction<ReplicatedQueue>, void>;

/** The script of one run's faults. `servers` are in another order for each seed. */
export type Scene = (director: Director, ...servers: [Address, Address, Address, ...Address[]]) => Directions;

/** Waits for what the program does, instead of for a time, so that a scene fits every program. Every wait has a limit. */
export class Director {
  readonly servers: readonly Address[];
  readonly majority: number;
  /** The most entries in one request while a follower was catching up. */
  largestBatch = 1;
  private lastJobId = 0;
  private drawCount = 0;
  private isStuck = false;
  private committed: readonly LogEntry[] = NOTHING_SAVED.log;
  private lastWin: { readonly term: number; readonly winner: Address } | undefined;

  constructor(
    readonly view: RaftView,
    private readonly seed: number,
    private readonly goal: Goal,
    /** Off for the seeds that were released without it, and until a level asks for votes to be saved. */
    private readonly exploitsVotes = false,
    private readonly patienceMs = PATIENCE_MS,
  ) {
    this.servers = listServers(view).toSorted((a, b) => draw(seed, a, 0) - draw(seed, b, 0));
    this.majority = getMajoritySize(this.servers.length);
  }

  /** Undefined while the server is down. */
  state = (server: Address): RaftState | undefined => (this.view.process(server)!.data as ServerData)?.state;
  saved = (server: Address) => (this.view.process(server)!.disk as ServerDisk)?.saved ?? NOTHING_SAVED;
  leads = (server: Address): boolean => this.state(server)?.role === 'leader';
  hasLastJob = (server: Address): boolean => this.getLastJobIndex(server) > 0;
  private hasSaved = (server: Address): boolean =>
    this.saved(server).log.some((entry) => findJobId(entry) === this.lastJobId);
  private hasApplied = (server: Address): boolean =>
    this.hasLastJob(server) && this.state(server)!.commitIndex >= this.getLastJobIndex(server);
  pick = <T>(items: readonly T[]): T => items[Math.floor(draw(this.seed, 'pick', this.drawCount++) * items.length)]!;
  others = (...servers: Address[]) => this.servers.filter((server) => !servers.includes(server));

  private get nowMs(): number {
    return microsToMs(this.view.nowMicros);
  }

  private getLastJobIndex(server: Address): number {
    return this.state(server)?.log.findIndex((entry) => findJobId(entry) === this.lastJobId) ?? -1;
  }

  /** Finds the latest such message in flight that nothing has delayed. */
  findMessage = (kind: string, from: Address, to: Address) =>
    this.view
      .inFlight()
      .filter(({ sentMicros, dueMicros }) => microsToMs(dueMicros - sentMicros) < ELECTION_MS)
      .findLast((flight) => flight.message.kind === kind && flight.from === from && flight.to === to);

  /** Waits for a message to be in flight, and then delays it. */
  *hold(kind: string, from: Address, to: Address, byMs: number): Directions {
    yield { forMs: 1_000, until: () => this.findMessage(kind, from, to) !== undefined };
    const flight = this.findMessage(kind, from, to);
    if (flight !== undefined) yield { do: 'delay', message: flight.id, byMs };
  }

  /** Makes the server's election timer run out until the server has won. */
  *elect(target: Address, maxTries = MAX_ELECTIONS): Directions {
    for (let tries = 0; tries < maxTries && !this.leads(target); tries++) {
      yield { do: 'elect', target };
      yield { forMs: ELECTION_MS, until: () => this.leads(target) };
    }
  }

  /** Makes the server's election timer run out, and waits through any pre-vote until it asks for votes. */
  *campaign(target: Address): Directions {
    const isAsking = () => this.others(target).some((peer) => this.findMessage('requestVote', target, peer));
    yield { do: 'elect', target };
    yield { forMs: ELECTION_MS, until: isAsking };
  }

  /** Keeps the servers from timing out. */
  *slowClock(...servers: Address[]): Directions {
    for (const target of servers) yield { do: 'skew', target, ratePpm: SLOW_CLOCK_PPM };
  }

  *restoreClock(target: Address): Directions {
    yield { do: 'skew', target, ratePpm: 1_000_000 };
  }

  /** Submits jobs at the same time, and waits until the server has the last one. */
  *submit(at: Address, jobCount = 1): Directions {
    for (let job = 0; job < jobCount; job++) yield { do: 'submit', item: ++this.lastJobId, at };
    yield { forMs: ELECTION_MS, until: () => this.hasLastJob(at) };
  }

  /** Submits a job, and waits until the leader and these followers have applied it. */
  *commit(leader: Address, ...followers: Address[]): Directions {
    yield* this.submit(leader);
    if (this.hasLastJob(leader)) yield { forMs: COMMIT_MS, until: () => [leader, ...followers].every(this.hasApplied) };
  }

  /**
   * Waits until the running servers have the leader's log, for as long as they get closer. A right program may back up or
   * send only one entry per heartbeat, so no fixed time fits a long log.
   */
  *catchUp(leader: Address): Directions {
    const countMissing = (server: Address) => {
      const { log } = this.state(server)!;
      return this.state(leader)!.log.filter((entry, index) => !isSameEntry(entry, log[index])).length;
    };
    const listLagging = () => this.servers.filter((server) => this.state(server) && countMissing(server) > 0);
    const isOver = () => !this.leads(leader) || listLagging().length === 0;
    const seenAttempts = new Set<string>();
    const findNewAttempt = () => {
      const missing = new Map(this.servers.filter(this.state).map((server) => [server, countMissing(server)]));
      return this.view
        .inFlight()
        .flatMap(({ to, message }) =>
          message.kind === 'appendEntries' && missing.has(to) ? `${to} ${message.prevLogIndex} ${missing.get(to)}` : [],
        )
        .find((attempt) => !seenAttempts.has(attempt));
    };
    const endMs = this.nowMs + MAX_CATCH_UP_MS;
    while (!isOver() && this.nowMs < endMs) {
      yield { forMs: STALL_MS, until: () => isOver() || findNewAttempt() !== undefined };
      const attempt = isOver() ? undefined : findNewAttempt();
      if (attempt === undefined) return;
      seenAttempts.add(attempt);
      for (const { message } of this.view.inFlight())
        if (message.kind === 'appendEntries') this.largestBatch = Math.max(this.largestBatch, message.entries.length);
    }
  }

  *isolate(...servers: Address[]): Directions {
    yield { do: 'partition', id: 'split', sides: [servers, this.others(...servers)] };
  }

  *crash(...servers: Address[]): Directions {
    for (const target of servers) if (this.state(target)) yield { do: 'crash', target };
  }

  *restart(...servers: Address[]): Directions {
    for (const target of servers) if (!this.state(target)) yield { do: 'restart', target };
  }

  *reconnect(): Directions {
    for (const { id } of this.view.rules()) yield { do: 'heal', id };
  }

  /** Waits for one leader, and for a job on every running server if the level has jobs. The run ends if either fails to come. */
  *agree(): Directions {
    const running = this.servers.filter(this.state);
    const hasAgreedLeader = () => agreeOnLeader(running.flatMap((server) => this.state(server) ?? []));
    yield { forMs: this.patienceMs + ELECTION_MS, until: hasAgreedLeader };
    if (hasAgreedLeader()) {
      yield* this.catchUp(running.find(this.leads)!);
      yield { forMs: this.patienceMs + ELECTION_MS, until: hasAgreedLeader };
    }
    this.isStuck = !hasAgreedLeader();
    if (this.isStuck || this.goal === 'leader') return;
    const endMs = this.nowMs + this.patienceMs + ELECTION_MS;
    const getRestMs = () => endMs - this.nowMs;
    const isDone = () => running.every(this.goal === 'copies' ? this.hasSaved : this.hasApplied);
    // A change of leader may drop the job, so each new leader gets another.
    do {
      yield { do: 'submit', item: ++this.lastJobId, at: 'leader' };
      yield { forMs: getRestMs(), until: () => isDone() || !hasAgreedLeader() };
      yield { forMs: getRestMs(), until: () => isDone() || hasAgreedLeader() };
    } while (!isDone() && getRestMs() > 1);
    this.isStuck = !isDone();
  }

  /** Leaves only the newest leader and the servers with the oldest logs running, so that every commit needs them all. */
  *agreeWithBareMajority(): Directions {
    const isWinner = (server: Address) => Number(server === this.lastWin?.winner);
    const isNewer = (a: Address, b: Address) => Number(hasNewerLog(this.saved(a), this.saved(b)));
    const ranked = this.servers.toSorted((a, b) => isWinner(b) - isWinner(a) || isNewer(a, b) - isNewer(b, a));
    yield* this.crash(...ranked.slice(this.majority));
    yield* this.reconnect();
    yield* this.restart(...ranked.slice(0, this.majority));
    yield* this.agree();
  }

  /** Until voters adopt terms, an old leader never steps down, so the servers can't agree on one. */
  private *electAnyone(): Directions {
    const hasLeader = () => this.servers.some(this.leads);
    if (hasLeader()) return;
    yield* this.reconnect();
    // A program that throws may have crashed every server.
    const running = this.servers.findLast(this.state);
    if (running !== undefined) yield* this.elect(running);
    yield { forMs: this.patienceMs, until: hasLeader };
  }

  private *playAndRecover(scene: Scene): Directions {
    yield { forMs: OPENING_MS };
    yield* scene(this, ...(this.servers as [Address, Address, Address]));
    if (this.goal === 'votes') return yield* this.electAnyone();
    yield* this.reconnect();
    yield* this.restart(...this.servers);
    yield* this.agree();
    yield { forMs: ELECTION_MS };
  }

  /**
   * A server that lacks a committed entry, followed by a majority that must vote for it after a restart. Under a right
   * program there never is one (Raft paper, section 5.4.3).
   */
  private findUnsafeMajority(): readonly Address[] | undefined {
    for (const server of this.servers) {
      const { log = [], commitIndex = 0 } = this.state(server) ?? {};
      if (Math.min(log.length - 1, commitIndex) >= this.committed.length)
        this.committed = log.slice(0, commitIndex + 1);
    }
    for (const candidate of this.servers) {
      const saved = this.saved(candidate);
      if (isSameEntry(saved.log[this.committed.length - 1], this.committed.at(-1))) continue;
      const voters = this.others(candidate).filter((voter) => !hasNewerLog(this.saved(voter), saved));
      const followersFirst = voters.sort((a, b) => Number(this.leads(a)) - Number(this.leads(b)));
      if (voters.length + 1 >= this.majority) return [candidate, ...followersFirst.slice(0, this.majority - 1)];
    }
    return undefined;
  }

  /** Elects the first server with the votes of the others. */
  private *overwriteCommit(servers: readonly Address[]): Directions {
    const hasUnsavedLog = (server: Address) => this.state(server)?.log !== this.saved(server).log;
    yield* this.reconnect();
    yield* this.isolate(...servers);
    yield* this.crash(...servers.filter((server) => this.leads(server) || hasUnsavedLog(server)));
    yield { forMs: ELECTION_MS };
    yield* this.restart(...servers);
    yield* this.elect(servers[0]!);
    yield* this.commit(servers[0]!, ...servers);
  }

  private findSecondMajority(): SecondMajority | undefined {
    const members = this.servers.map((server) => ({ server, state: this.state(server), saved: this.saved(server) }));
    for (const { server, state } of members)
      if (state?.role === 'leader' && state.currentTerm > (this.lastWin?.term ?? 0))
        this.lastWin = { term: state.currentTerm, winner: server };
    return this.lastWin && findSecondMajority(members, this.lastWin.term, this.lastWin.winner);
  }

  /** Lets the rival ask the voters, or else keeps them all in the term until its delayed requests arrive. */
  private *electSecondLeader({ term, rival, voters }: SecondMajority): Directions {
    yield* this.reconnect();
    yield { do: 'partition', id: 'split', sides: this.servers.map((server) => [server]) };
    yield* this.crash(...voters.filter((voter) => this.leads(voter) || !canVoteIn(term, this.state(voter))));
    yield* this.restart(...voters);
    yield* this.slowClock(...voters);
    const request = this.view
      .inFlight()
      .find(({ from, to, message }) => message.kind === 'requestVote' && from === rival && voters.includes(to));
    if (request !== undefined) yield { forMs: Math.max(0, Math.floor(microsToMs(request.dueMicros) - this.nowMs) - 1) };
    yield* this.isolate(rival, ...voters);
    yield { forMs: ELECTION_MS, until: () => this.leads(rival) };
    yield* this.elect(rival);
    yield { forMs: ROUND_TRIP_MS };
  }

  /** The faults that would now lose a committed entry, or elect a second leader in one term. */
  private findExploit(): Directions | undefined {
    const unsafeMajority = this.findUnsafeMajority();
    if (unsafeMajority !== undefined) return this.overwriteCommit(unsafeMajority);
    const secondMajority = this.exploitsVotes ? this.findSecondMajority() : undefined;
    return secondMajority && this.electSecondLeader(secondMajority);
  }

  /** Leaves the scene as soon as a mistake can do harm, and does that harm. So a scene only has to provoke the mistake. */
  *play(scene: Scene): Directions {
    for (const direction of this.playAndRecover(scene)) {
      if (this.isStuck) return;
      if (direction.do !== undefined) yield direction;
      else yield { ...direction, until: () => this.findExploit() !== undefined || direction.until?.() === true };
      const exploit = this.findExploit();
      if (exploit !== undefined) return yield* exploit;
    }
  }
}
