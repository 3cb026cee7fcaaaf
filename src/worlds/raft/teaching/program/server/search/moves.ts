import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { type Directions, type Director, ELECTION_MS } from '../director.ts';
import type { watchBreaches } from '../rules/rule.ts';
import type { RaftState } from '../state.ts';

/*
 * Plays the moves of a plan. A move that doesn't apply is skipped, so any part of a plan is a plan too.
 * Links and kept tests store moves, so a released move keeps its name, its fields and its meaning.
 */

/** A server's number, the leader of the highest term, or the server to which the last awaited event happened. */
export type Target = number | 'leader' | 'awaited';

export const MESSAGE_KINDS = ['requestVote', 'requestVoteReply', 'appendEntries', 'appendEntriesReply'] as const;

export const SERVER_EVENTS = {
  votes: (was, now, me) =>
    ![null, me].includes(now.votedFor) && (now.votedFor !== was.votedFor || now.currentTerm > was.currentTerm),
  wins: (was, now) => now.role === 'leader' && was.role !== 'leader',
  stepsDown: (was, now) => was.role === 'leader' && now.role !== 'leader',
  stores: (was, now) => now.role !== 'leader' && now.log !== was.log,
  commits: (was, now) => now.role === 'leader' && now.commitIndex > was.commitIndex,
} satisfies Record<string, (was: RaftState, now: RaftState, me: Address) => boolean>;

/** `rebootFollowers` includes the server itself. It also takes the copies that the others haven't saved yet. */
export const AIMED_FAULTS = ['reboot', 'rebootFollowers', 'isolate', 'timeOut'] as const;

export type MessageKind = (typeof MESSAGE_KINDS)[number];
type ServerEvent = keyof typeof SERVER_EVENTS;

export type Move = Readonly<
  /** `timeOut` goes on as soon as the server asks for votes, and `elect` once it has won or has lost twice. */
  | { do: 'timeOut' | 'elect' | 'crash'; servers: readonly [Target] }
  /** Kills the servers, and restarts them immediately. */
  | { do: 'reboot'; servers: readonly Target[] }
  /** Replaces any earlier partition. */
  | { do: 'isolate'; servers: readonly Target[] }
  /** In one direction, from the first server to the second. */
  | { do: 'cut'; servers: readonly [Target, Target] }
  | { do: 'slow'; servers: readonly [Target, Target]; ms: number }
  /** Delays the next messages of a kind that the server sends or gets. */
  | { do: 'hold'; servers: readonly [Target]; kind: MessageKind; ms: number }
  | { do: 'restartAll' | 'heal' }
  | { do: 'lose'; percent: number }
  /** To every server that believes it leads. */
  | { do: 'submit'; count: number }
  | { do: 'wait'; ms: number }
  | { do: 'await'; event: ServerEvent }
  /** From now on, the first `count` breaches of each rule are followed immediately by a fault at the breaching server. */
  | { do: 'onWarning'; fault: (typeof AIMED_FAULTS)[number]; count: number }
  /** Ends the faults, but leaves the largest possible minority down until a job is committed. */
  | { do: 'bareMajority' }
>;

type Trap = Extract<Move, { do: 'onWarning' }> & {
  readonly listNewBreaches: ReturnType<typeof watchBreaches>;
  readonly countsByRule: Map<string, number>;
  /** The servers whose fault is due. */
  readonly targets: Set<Address>;
};

/** A server that has missed a term only learns so from its first election. */
const ELECTION_TRIES = 2;
/** Enough for a heartbeat or a reply to be sent. */
const MESSAGE_MS = 1_000;
/** Enough for an election timer to run out. */
const EVENT_MS = 3_500;

function hasTarget({ listNewBreaches, countsByRule, count, targets }: Trap): boolean {
  for (const { rule, server } of listNewBreaches()) {
    countsByRule.set(rule, (countsByRule.get(rule) ?? 0) + 1);
    if (countsByRule.get(rule)! <= count) targets.add(server);
  }
  return targets.size > 0;
}

export class PlanPlayer {
  private awaited: Address | undefined;
  private isLossy = false;
  private trap: Trap | undefined;

  constructor(
    private readonly director: Director,
    private readonly watchRules: () => Trap['listNewBreaches'],
  ) {}

  *play(moves: readonly Move[]): Directions {
    for (const move of moves) {
      const servers = 'servers' in move ? move.servers.map((target) => this.find(target)) : [];
      const applies = !servers.includes(undefined) && new Set(servers).size === servers.length;
      if (applies) yield* this.withAimedFaults(this.playMove(move, servers as [Address, Address]));
    }
    yield* this.setLoss(0);
  }

  /** Interrupts each wait for the faults of `onWarning`. Without a breach, the run stays exactly as it was. */
  private *withAimedFaults(directions: Directions): Directions {
    const { view } = this.director;
    for (const direction of directions) {
      const { trap } = this;
      if (trap === undefined || direction.do !== undefined) {
        yield direction;
        continue;
      }
      const endMicros = view.nowMicros + msToMicros(direction.forMs);
      const isOver = () => direction.until?.() === true;
      do {
        yield { forMs: microsToMs(endMicros - view.nowMicros), until: () => hasTarget(trap) || isOver() };
        while (hasTarget(trap)) yield* this.playAimedFault(trap);
      } while (view.nowMicros < endMicros && !isOver());
    }
  }

  private *playAimedFault({ fault, targets }: Trap): Directions {
    const { director } = this;
    const [server] = targets;
    targets.delete(server!);
    if (fault === 'isolate') return yield* director.isolate(server!);
    if (fault === 'timeOut') return yield { do: 'elect', target: server! };
    const others = fault === 'reboot' ? [] : director.others(server!).filter((other) => !director.leads(other));
    const running = [server!, ...others].filter(director.state);
    yield* director.crash(...running);
    yield* director.restart(...running);
  }

  private find(target: Target): Address | undefined {
    const { servers, leads, state } = this.director;
    if (target === 'awaited') return this.awaited;
    if (target !== 'leader') return createAddress('server', target);
    return servers.filter(leads).sort((a, b) => state(b)!.currentTerm - state(a)!.currentTerm)[0];
  }

  private *playMove(move: Move, servers: [Address, Address]): Directions {
    const { director } = this;
    const [first, second] = servers;
    switch (move.do) {
      case 'timeOut':
        yield* director.restart(first);
        if (!director.leads(first)) yield* director.campaign(first);
        return;
      case 'elect':
        yield* director.restart(first);
        return yield* director.elect(first, ELECTION_TRIES);
      case 'crash':
        return yield* director.crash(first);
      case 'reboot':
        yield* director.crash(...servers);
        return yield* director.restart(...servers);
      case 'restartAll':
        return yield* director.restart(...director.servers);
      case 'isolate':
        return yield* servers.length < director.servers.length ? director.isolate(...servers) : director.reconnect();
      case 'heal':
        return yield* director.reconnect();
      case 'cut':
        return yield { do: 'cut', from: first, to: second, bothWays: false };
      case 'slow':
        return yield { do: 'slowLink', from: first, to: second, byMs: move.ms, bothWays: false };
      case 'hold':
        return yield* this.hold(move.kind, first, move.ms);
      case 'lose':
        return yield* this.setLoss(move.percent);
      case 'submit':
        for (const leader of director.servers.filter(director.leads)) yield* director.submit(leader, move.count);
        return;
      case 'wait':
        return yield { forMs: move.ms };
      case 'await':
        return yield* this.awaitEvent(move.event);
      case 'onWarning':
        this.trap = { ...move, listNewBreaches: this.watchRules(), countsByRule: new Map(), targets: new Set() };
        return;
      case 'bareMajority':
        this.trap = undefined;
        yield* this.setLoss(0);
        return yield* director.agreeWithBareMajority();
    }
  }

  private *setLoss(percent: number): Directions {
    if (this.isLossy || percent > 0) yield { do: 'set', parameter: 'messageLossProbability', value: percent / 100 };
    this.isLossy = percent > 0;
  }

  private *hold(kind: MessageKind, server: Address, byMs: number): Directions {
    const listUndelayed = () =>
      this.director.view
        .inFlight()
        .filter(({ message, from, to }) => message.kind === kind && (from === server || to === server))
        .filter(({ sentMicros, dueMicros }) => microsToMs(dueMicros - sentMicros) < ELECTION_MS);
    yield { forMs: MESSAGE_MS, until: () => listUndelayed().length > 0 };
    // A duplicate shares its original's id.
    for (const id of new Set(listUndelayed().map((flight) => flight.id))) yield { do: 'delay', message: id, byMs };
  }

  private *awaitEvent(event: ServerEvent): Directions {
    const { servers, state } = this.director;
    const before = servers.map(state);
    const findServer = () =>
      servers.find((server, index) => {
        const [was, now] = [before[index], state(server)];
        return was && now && SERVER_EVENTS[event](was, now, server);
      });
    yield { forMs: EVENT_MS, until: () => findServer() !== undefined };
    this.awaited = findServer();
  }
}
