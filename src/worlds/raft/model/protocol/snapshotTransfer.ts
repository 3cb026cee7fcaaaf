import type { Address } from '#engine/simulation/kernel/types.ts';
import type { RaftEnv } from '../parameters.ts';
import { compact, logAfter, matches } from './log.ts';
import type { PeerMessage, RaftMessageOf } from './messages.ts';
import { note, type Output, send } from './output.ts';
import { acceptLeader } from './replication.ts';
import { editDisk, type Progress, type Server, type Snapshot, type SnapshotSending } from './server.ts';
import type { SnapshotRow } from './snapshotRows.ts';
import { fromRows, toRows } from './snapshotRows.ts';

/** The rows of chunk `chunk` of `chunks`. Chunks are about equally large, and the last ones may be empty. */
function getChunk(rows: readonly SnapshotRow[], chunk: number, chunks: number): readonly SnapshotRow[] {
  const size = Math.ceil(rows.length / chunks);
  return rows.slice(chunk * size, (chunk + 1) * size);
}

/** The next chunk for a follower that needs entries that the log no longer has (dissertation §5, Figure 5.3). */
export function createInstallSnapshot(
  server: Server,
  { snapshot, chunks, taken }: SnapshotSending,
  env: RaftEnv,
): PeerMessage {
  return {
    kind: 'installSnapshot',
    term: server.disk.currentTerm,
    lastIndex: snapshot.lastIndex,
    lastTerm: snapshot.lastTerm,
    configuration: snapshot.configuration,
    chunk: taken,
    chunks,
    rows: getChunk(toRows(snapshot.machine), taken, chunks),
    round: server.leadership!.round,
    sentMicros: env.elapsedMicros,
  };
}

/** Whether an answer is about the snapshot that is being sent, with the same number of chunks. */
export function isForCurrentSnapshot({ sending }: Progress, reply: RaftMessageOf<'installSnapshotReply'>): boolean {
  return sending?.snapshot.lastIndex === reply.lastIndex && sending.chunks === reply.chunks;
}

/** The follower has received chunks. Now the next one is due, or the snapshot is complete and the entries after it follow. */
export function recordChunks(progress: Progress, chunksTaken: number): Progress {
  const { sending } = progress;
  if (sending === undefined) return progress;
  if (chunksTaken < sending.chunks) return { ...progress, sending: { ...sending, taken: chunksTaken } };
  const matchIndex = Math.max(progress.matchIndex, sending.snapshot.lastIndex);
  // Probing sends at once, even without a new entry. Otherwise a follower could wait for ever (etcd raft, PR 10308).
  return { ...progress, mode: 'probing', matchIndex, nextIndex: matchIndex + 1, inFlight: [], sending: undefined };
}

/**
 * InstallSnapshot, the follower's side (dissertation, Figure 5.3). Chunks come in order; any other is asked for again.
 */
export function receiveInstallSnapshot(
  before: Server,
  message: RaftMessageOf<'installSnapshot'>,
  from: Address,
  env: RaftEnv,
  out: Output,
): Server {
  const { lastIndex, lastTerm, chunk, chunks, rows, round, sentMicros } = message;
  const reply = (server: Server, chunksTaken: number): void => {
    const { currentTerm } = server.disk;
    out.durably.push(
      send(from, {
        kind: 'installSnapshotReply',
        term: currentTerm,
        lastIndex,
        chunksTaken,
        chunks,
        round,
        sentMicros,
      }),
    );
  };
  if (message.term < before.disk.currentTerm && env.parameters.refusesStaleTerm) {
    reply(before, 0);
    return before;
  }
  const server = acceptLeader(before, from, message.term, env, out);
  if (lastIndex <= server.commitIndex) {
    // This server has everything in it already.
    reply(server, chunks);
    return { ...server, incoming: undefined };
  }
  const { incoming } = server;
  const isSame =
    incoming?.from === from &&
    incoming.term === message.term &&
    incoming.lastIndex === lastIndex &&
    incoming.chunks === chunks;
  const taken = isSame ? incoming.chunksTaken : 0;
  if (chunk !== taken) {
    reply(server, taken);
    return server;
  }
  const all = [...(isSame ? incoming.rows : []), ...rows];
  if (chunk + 1 < chunks) {
    reply(server, chunk + 1);
    const { term } = message;
    return { ...server, incoming: { from, term, lastIndex, lastTerm, rows: all, chunks, chunksTaken: chunk + 1 } };
  }
  reply(server, chunks);
  const snapshot: Snapshot = { lastIndex, lastTerm, configuration: message.configuration, machine: fromRows(all) };
  return install({ ...server, incoming: undefined }, snapshot, from, out);
}

/**
 * The snapshot replaces the log up to its end, in a single write (dissertation §5.3). The server keeps the entries
 * after that if its log agrees with the snapshot, and deletes them if it does not.
 */
function install(server: Server, snapshot: Snapshot, from: Address, out: Output): Server {
  const { log } = server.disk;
  const { lastIndex, lastTerm, machine, configuration } = snapshot;
  const keepsRest = matches(log, lastIndex, lastTerm);
  note(out, { kind: 'snapshotInstalled', lastIndex, from });
  if (!keepsRest && log.lastIndex > lastIndex) {
    note(out, { kind: 'entriesDiscarded', from: lastIndex + 1, to: log.lastIndex });
  }
  const disk = editDisk(server);
  disk.snapshot = snapshot;
  disk.log = keepsRest ? compact(log, lastIndex) : logAfter(lastIndex, lastTerm);
  const members =
    keepsRest && server.configurationIndex > lastIndex ? {} : { configuration, configurationIndex: lastIndex };
  return { ...server, ...members, commitIndex: lastIndex, lastApplied: lastIndex, machine };
}
