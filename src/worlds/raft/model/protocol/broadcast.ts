import { SmallMap } from '#engine/simulation/kernel/smallMap.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { RaftEnv } from '../parameters.ts';
import { getPeers } from './membership.ts';
import { type Output, send } from './output.ts';
import { copyProgress, createAppendEntries, createProgress } from './replication.ts';
import { type Draft, editLeadership, type Leadership, type Progress, type Server } from './server.ts';
import { createInstallSnapshot } from './snapshotTransfer.ts';

/*
 * What the leader sends to each server: entries, with a limit on the messages in flight (dissertation §10.2.1); a
 * snapshot, if the log no longer has the entries that the server needs (dissertation §5); heartbeats.
 */

/** Sends a follower the entries that it lacks, as far as the window allows. A heartbeat sends a message in any case. */
export function sendAppend(server: Draft, peer: Address, isHeartbeat: boolean, env: RaftEnv, out: Output): Server {
  const leadership = server.leadership!;
  const progress = leadership.progress.get(peer);
  if (progress === undefined) return server;
  const sent =
    progress.nextIndex <= server.disk.log.snapshotIndex || progress.mode === 'sendingSnapshot'
      ? sendSnapshot(server, peer, progress, isHeartbeat, env, out)
      : sendEntries(server, peer, progress, isHeartbeat, env, out);
  if (sent !== progress) editLeadership(server).progress = leadership.progress.set(peer, sent);
  return server;
}

/** Sends to all followers, in the order of the configuration. */
export function broadcastAppend(server: Server, isHeartbeat: boolean, env: RaftEnv, out: Output): Server {
  let after = server;
  for (const peer of server.leadership!.progress.addresses) after = sendAppend(after, peer, isHeartbeat, env, out);
  return after;
}

function sendEntries(
  server: Server,
  peer: Address,
  before: Progress,
  isHeartbeat: boolean,
  env: RaftEnv,
  out: Output,
): Progress {
  const { parameters } = env;
  const { durableIndex } = server.leadership!;
  // The leader may send entries while its own disk is still writing them (dissertation §10.2.1), or only after that.
  const isOwnFirst = parameters.duringDiskWrites === 'heartbeats';
  const lastIndex = isOwnFirst ? Math.min(durableIndex, server.disk.log.lastIndex) : server.disk.log.lastIndex;
  const maxEntries = parameters.maxEntriesPerAppend;
  if (before.mode === 'probing') {
    // Only one message at a time. A heartbeat sends it again, because the first could be lost.
    if (before.inFlight.length > 0 && !isHeartbeat) return before;
    const limit = Math.min(maxEntries, Math.max(0, lastIndex - before.nextIndex + 1));
    out.now.push(send(peer, createAppendEntries(server, before, limit, env)));
    const probed = copyProgress(before);
    probed.inFlight = [before.nextIndex - 1];
    return probed;
  }
  const window = parameters.maxInFlightAppends;
  let progress = before;
  while (progress.nextIndex <= lastIndex && progress.inFlight.length < window) {
    const last = Math.min(progress.nextIndex + maxEntries - 1, lastIndex);
    out.now.push(send(peer, createAppendEntries(server, progress, last - progress.nextIndex + 1, env)));
    const next = copyProgress(progress);
    next.nextIndex = last + 1;
    next.inFlight = [...progress.inFlight, last];
    progress = next;
  }
  // A heartbeat has the place of the next entry. If a message before it was lost, the follower refuses it and says so.
  if (isHeartbeat && progress === before) out.now.push(send(peer, createAppendEntries(server, progress, 0, env)));
  return progress;
}

function sendSnapshot(
  server: Server,
  peer: Address,
  before: Progress,
  isHeartbeat: boolean,
  env: RaftEnv,
  out: Output,
): Progress {
  if (before.sending !== undefined && !isHeartbeat) return before;
  const sending = before.sending ?? {
    snapshot: server.disk.snapshot!,
    chunks: env.parameters.snapshotChunks,
    taken: 0,
  };
  out.now.push(send(peer, createInstallSnapshot(server, sending, env)));
  if (before.sending !== undefined) return before;
  return { ...before, mode: 'sendingSnapshot', sending, inFlight: [] };
}

/** The followers of a new configuration. The leader keeps what it knows about those that stay. */
export function createProgressMap(server: Server, leadership: Leadership, env: RaftEnv): Leadership['progress'] {
  const peers = getPeers(server.configuration, env.address);
  const known = peers.map((peer) => leadership.progress.get(peer) ?? createProgress(server.disk.log.lastIndex));
  return new SmallMap(peers, known);
}
