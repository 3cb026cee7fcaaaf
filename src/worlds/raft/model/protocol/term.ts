import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { RaftEnv } from '../parameters.ts';
import type { Output } from './output.ts';
import { type Draft, editDisk, type Server } from './server.ts';

/** (Re)starts the election timer with a new random length from the range (dissertation §3.4). */
export function restartElectionTimer(env: RaftEnv, out: Output): void {
  const { parameters } = env;
  const minMs = parameters.electionTimeoutMinMs;
  const spanMs = Math.max(0, parameters.electionTimeoutMaxMs - minMs);
  const share = parameters.randomisesTimeout && spanMs > 0 ? env.random('electionTimeout') : 0;
  out.now.push({ kind: 'startTimer', name: 'election', afterMicros: msToMicros(minMs + share * spanMs) });
}

/** Changes to a higher term (dissertation §3.3). In it, the server has not voted yet and knows no leader yet. */
export function adoptTerm(server: Draft, term: number): Server {
  if (term <= server.disk.currentTerm) return server;
  const disk = editDisk(server);
  disk.currentTerm = term;
  disk.votedFor = undefined;
  server.leaderId = undefined;
  server.leaderHeardMicros = Number.NEGATIVE_INFINITY;
  return server;
}

/**
 * Whether the server has heard from a leader so recently that it should vote for nobody else (dissertation §4.2.3,
 * §9.6).
 */
export function hasRecentLeader(server: Server, env: RaftEnv): boolean {
  return env.elapsedMicros - server.leaderHeardMicros < msToMicros(env.parameters.electionTimeoutMinMs);
}
