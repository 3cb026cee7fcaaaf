import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { RaftEnv } from '../parameters.ts';
import { broadcastAppend } from './broadcast.ts';
import { advanceCommit } from './commitment.ts';
import { termAt } from './log.ts';
import { note, type Output } from './output.ts';
import { type Draft, editLeadership, type Server } from './server.ts';

/** The oldest pending write is on the disk. It counts only if the log still has its entries, which may have been overwritten. */
export function completeWrite(server: Draft, env: RaftEnv, out: Output): Server {
  const [mark, ...writes] = server.writes;
  if (mark === undefined) return server;
  server.writes = writes;
  if (server.leadership === undefined || termAt(server.disk.log, mark.lastIndex) !== mark.lastTerm) return server;
  const leadership = editLeadership(server);
  leadership.durableIndex = Math.max(leadership.durableIndex, mark.lastIndex);
  const committed = advanceCommit(server, env, out);
  return env.parameters.duringDiskWrites === 'heartbeats' ? broadcastAppend(committed, false, env, out) : committed;
}

/** A hanging disk takes no write and reports no error. The writes, and all that depends on them, wait until it works again. */
export function hangDisk(server: Server, forMs: number | undefined, out: Output): Server {
  if (forMs !== undefined) out.now.push({ kind: 'startTimer', name: 'disk', afterMicros: msToMicros(forMs) });
  if (server.heldWrites !== undefined) return server;
  note(out, { kind: 'diskHung' });
  return { ...server, heldWrites: [] };
}

export function freeDisk(server: Server, out: Output): Server {
  out.now.push({ kind: 'cancelTimer', name: 'disk' });
  if (server.heldWrites === undefined) return server;
  note(out, { kind: 'diskFreed' });
  for (const write of server.heldWrites) out.now.push(write);
  return { ...server, heldWrites: undefined };
}
