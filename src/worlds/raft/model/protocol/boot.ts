import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { RaftEnv } from '../parameters.ts';
import { EMPTY_LOG } from './log.ts';
import { configurationIn, initialConfiguration } from './membership.ts';
import type { Output } from './output.ts';
import type { RaftDisk, Server } from './server.ts';
import { NEW_STATE_MACHINE } from './stateMachine.ts';
import { restartElectionTimer } from './term.ts';

/** The disk of a server that has never run (dissertation, Figure 3.1). */
export const NEW_DISK: RaftDisk = { currentTerm: 0, votedFor: undefined, log: EMPTY_LOG, snapshot: undefined };

/** A server before it has started. `bootServer` replaces all of it. */
export const NEW_SERVER: Server = createServer(
  NEW_DISK,
  { voters: [], learners: [], outgoing: undefined },
  0,
  undefined,
);

/**
 * Starts from the disk (dissertation §3.8). The state machine starts at the snapshot, and the server learns from a
 * leader what else is committed. For the shortest election timeout it votes for nobody: it may have heard from a leader
 * just before it crashed, and that leader may rely on it for its lease.
 */
export function bootServer(disk: RaftDisk | undefined, env: RaftEnv, out: Output): Server {
  restartElectionTimer(env, out);
  const kept = disk ?? NEW_DISK;
  const initial = initialConfiguration(env.address, env.parameters);
  const { configuration, configurationIndex } = configurationIn(kept.log, kept.snapshot, initial);
  const remembered = env.parameters.voteSurvivesRestart ? kept : { ...kept, votedFor: undefined };
  const isRestart = disk !== undefined && env.elapsedMicros > 0;
  const heardMicros = isRestart && env.parameters.leaderStickiness ? env.elapsedMicros : undefined;
  return createServer(remembered, configuration, configurationIndex, heardMicros);
}

function createServer(
  disk: RaftDisk,
  configuration: Server['configuration'],
  configurationIndex: number,
  heardMicros: Micros | undefined,
): Server {
  const { snapshot } = disk;
  return {
    disk,
    commitIndex: snapshot?.lastIndex ?? 0,
    lastApplied: snapshot?.lastIndex ?? 0,
    machine: snapshot?.machine ?? NEW_STATE_MACHINE,
    configuration,
    configurationIndex,
    leaderId: undefined,
    leaderHeardMicros: heardMicros ?? Number.NEGATIVE_INFINITY,
    writes: [],
    heldWrites: undefined,
    candidacy: undefined,
    leadership: undefined,
    incoming: undefined,
    lastLedTerm: 0,
  };
}
