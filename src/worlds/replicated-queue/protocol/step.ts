import type { Fresh } from '../../../kernel/fresh.ts';
import { microsOfMs } from '../../../kernel/time.ts';
import type { Address, Effect, Env, Fact, Message } from '../../../kernel/types.ts';
import type { Handled } from '../../../machines/machineProcess.ts';
import { Effects } from './effects.ts';
import type { Draft, Leadership, RaftDisk, RaftMessage, Server } from './types.ts';

/**
 * The effects of one event, while its steps collect them. Those in `durably` wait for the disk: votes, confirmations, and
 * everything else that would be false if the server crashed before it was written (DISS 3.8).
 */
export type Out = { readonly now: Effects; readonly durably: Effects };

/** A pure step: a message and its sender change the state of a server. The effects are added to `out`. */
export type Step<M> = (server: Server, message: M, env: Env, out: Out, from: Address) => Server;

export function newOut(): Out {
  return { now: new Effects(), durably: new Effects() };
}

/** Finishes an event. If the disk has changed or is still writing, the effects in `durably` wait for it. */
export function finish(before: Server, after: Server, env: Env, out: Out): Handled<Server> {
  const { now, durably } = isStuck(before, env) ? silenced(out) : out;
  const hasChanged = after.disk !== before.disk;
  if (!hasChanged && (durably.isEmpty || after.writes.length === 0)) {
    now.pushAll(durably);
    return { next: after, effects: now.list() };
  }
  const { log } = after.disk;
  const next: Draft = after;
  next.writes = [...after.writes, { lastIndex: log.lastIndex, lastTerm: log.lastTerm }];
  const isSafe = env.parameters.answersAfterSync === true;
  const write: Effect = { kind: 'persist', disk: after.disk, then: isSafe ? durably.list() : [] };
  if (!isSafe) now.pushAll(durably);
  if (after.heldWrites === undefined) now.push(write);
  else next.heldWrites = [...after.heldWrites, write];
  return { next, effects: now.list() };
}

/** Whether the server waits for its disk before it says anything more, as etcd does. */
export function isStuck({ writes }: Server, { parameters }: Env): boolean {
  return writes.length > 0 && parameters.duringDiskWrites === 'nothing';
}

/** Every message waits for the disk. */
function silenced({ now, durably }: Out): Out {
  const out = newOut();
  for (const effect of now.list()) (effect.kind === 'send' ? out.durably : out.now).push(effect);
  out.durably.pushAll(durably);
  return out;
}

export function send(to: Address, message: RaftMessage): Effect {
  return { kind: 'send', to, message: message as Message };
}

export function note(out: Out, fact: Fact): void {
  out.now.push({ kind: 'note', fact });
}

/** Gives the server of this event a copy of its disk, to write into. */
export function freshDisk(server: Draft): Fresh<RaftDisk> {
  const { currentTerm, votedFor, log, snapshot } = server.disk;
  const disk = { currentTerm, votedFor, log, snapshot };
  server.disk = disk;
  return disk;
}

/** Gives the leader of this event a copy of what only a leader has, to write into. */
export function freshLeadership(server: Draft): Fresh<Leadership> {
  const known = server.leadership!;
  const leadership = {
    progress: known.progress,
    round: known.round,
    durableIndex: known.durableIndex,
    waiting: known.waiting,
    reads: known.reads,
    transfer: known.transfer,
    mayLease: known.mayLease,
    catchUps: known.catchUps,
    firstIndexOfTerm: known.firstIndexOfTerm,
    ownSessions: known.ownSessions,
    stepsDown: known.stepsDown,
  };
  server.leadership = leadership;
  return leadership;
}

/** (Re)starts the election timer with a new random length from the range (DISS 3.4). */
export function restartElectionTimer(env: Env, out: Out): void {
  const { parameters } = env;
  const minMs = parameters.electionTimeoutMinMs as number;
  const spanMs = Math.max(0, (parameters.electionTimeoutMaxMs as number) - minMs);
  const share = parameters.randomisesTimeout === true && spanMs > 0 ? env.random('electionTimeout') : 0;
  out.now.push({ kind: 'startTimer', name: 'election', afterMicros: microsOfMs(minMs + share * spanMs) });
}

/** Changes to a higher term (DISS 3.3). In it, the server has not voted yet and knows no leader yet. */
export function adoptTerm(before: Server, term: number): Server {
  if (term <= before.disk.currentTerm) return before;
  const server: Draft = before;
  const disk = freshDisk(server);
  disk.currentTerm = term;
  disk.votedFor = undefined;
  server.leaderId = undefined;
  server.leaderHeardMicros = Number.NEGATIVE_INFINITY;
  return server;
}

/** Whether the server has heard from a leader so recently that it should vote for nobody else (DISS 4.2.3, 9.6). */
export function hearsLeader(server: Server, env: Env): boolean {
  return env.elapsedMicros - server.leaderHeardMicros < microsOfMs(env.parameters.electionTimeoutMinMs as number);
}
