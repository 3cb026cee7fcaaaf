import { invariant } from './invariant.ts';
import type { PendingSync, ProcessSlot } from './processSlot.ts';
import type { KernelRun } from './run.ts';
import type { Address, Effect, Micros } from './types.ts';

/** Starts a disk write. Returns true if it is pending, and false if the data is already durable. */
export function startDiskWrite(
  run: KernelRun,
  slot: ProcessSlot,
  { disk, then }: Effect & { kind: 'persist' },
  causeId: number,
): boolean {
  const { address, slowFactor } = slot;
  slot.diskRandom ??= createDiskRandom(run, address);
  const durationMicros = Math.round(run.world.diskSyncMicros(address, run.parameters, slot.diskRandom) * slowFactor);
  if (durationMicros === 0 && slot.syncs.length === 0) {
    slot.disk = disk;
    return false;
  }
  const last = slot.syncs.at(-1)?.due ?? 0;
  const sync = { seq: ++run.seq, due: Math.max(last, run.nowMicros + durationMicros), disk, then, causeId };
  slot.syncs.push(sync);
  run.eventQueue.add({ at: sync.due, seq: sync.seq, what: 'sync', address });
  return true;
}

function createDiskRandom(run: KernelRun, address: Address): () => number {
  const stream = run.streams.named(`disk:${address}`);
  return () => run.nextDraw(stream);
}

/** Completes the oldest pending write. */
export function completeWrite(slot: ProcessSlot, seq: number): PendingSync {
  const sync = slot.syncs.shift();
  invariant(sync !== undefined && sync.seq === seq, 'disk writes completed out of order');
  slot.disk = sync.disk;
  return sync;
}

/** Reschedules all pending writes, preserving their order. */
export function rescheduleWrites(
  run: KernelRun,
  slot: ProcessSlot,
  mapRemaining: (remainingMicros: Micros) => Micros,
): void {
  const { nowMicros } = run;
  slot.syncs = slot.syncs.map((sync) => ({
    ...sync,
    seq: ++run.seq,
    due: nowMicros + mapRemaining(sync.due - nowMicros),
  }));
  for (const { seq, due } of slot.syncs) run.eventQueue.add({ at: due, seq, what: 'sync', address: slot.address });
}
