import { microsOfMs } from '../../../kernel/time.ts';
import { note, type Out } from './step.ts';
import type { Server } from './types.ts';

/*
 * A disk that hangs: it takes no write and reports no error. The server keeps its writes until the disk works again, and all
 * that depends on them waits.
 */

export function hangDisk(server: Server, forMs: number | undefined, out: Out): Server {
  if (forMs !== undefined) out.now.push({ kind: 'startTimer', name: 'disk', afterMicros: microsOfMs(forMs) });
  if (server.heldWrites !== undefined) return server;
  note(out, { kind: 'diskHung' });
  return { ...server, heldWrites: [] };
}

export function freeDisk(server: Server, out: Out): Server {
  out.now.push({ kind: 'cancelTimer', name: 'disk' });
  if (server.heldWrites === undefined) return server;
  note(out, { kind: 'diskFreed' });
  for (const write of server.heldWrites) out.now.push(write);
  return { ...server, heldWrites: undefined };
}
