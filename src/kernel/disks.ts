import type { Body, PendingSync } from './body.ts';
import { invariant } from './invariant.ts';
import type { Run } from './run.ts';
import type { Address, Effect, Micros } from './types.ts';

/** Writes to the disk. Answers whether that takes time; if not, the data is safe already. */
export function write(run: Run, body: Body, { disk, then }: Effect & { kind: 'persist' }, causeId: number): boolean {
  const { address, slowFactor } = body;
  body.drawForDisk ??= drawsOfDisk(run, address);
  const takes = Math.round(run.world.diskSyncMicros(address, run.parameters, body.drawForDisk) * slowFactor);
  if (takes === 0 && body.syncs.length === 0) {
    body.disk = disk;
    return false;
  }
  const last = body.syncs.at(-1)?.due ?? 0;
  const sync = { seq: ++run.seq, due: Math.max(last, run.nowMicros + takes), disk, then, causeId };
  body.syncs.push(sync);
  run.agenda.add({ at: sync.due, seq: sync.seq, what: 'sync', address });
  return true;
}

function drawsOfDisk(run: Run, address: Address): () => number {
  const stream = run.streams.named(`disk:${address}`);
  return () => run.nextDraw(stream);
}

/** Ends the first write under way. */
export function completeWrite(body: Body, seq: number): PendingSync {
  const sync = body.syncs.shift();
  invariant(sync !== undefined && sync.seq === seq, 'disk writes completed out of order');
  body.disk = sync.disk;
  return sync;
}

/** Moves the ends of all writes under way; their order stays. */
export function retimeWrites(run: Run, body: Body, leftAfter: (leftMicros: Micros) => Micros): void {
  const { nowMicros } = run;
  body.syncs = body.syncs.map((sync) => ({
    ...sync,
    seq: ++run.seq,
    due: nowMicros + leftAfter(sync.due - nowMicros),
  }));
  for (const { seq, due } of body.syncs) run.agenda.add({ at: due, seq, what: 'sync', address: body.address });
}
