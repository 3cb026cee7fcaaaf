import { availableParallelism, freemem, totalmem } from 'node:os';
import process from 'node:process';
import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { MemoryLimitError, type RunObserver } from '#runs/analysis/runObserver.ts';

/** What one run may need, with Node itself. */
export const MAX_RUN_BYTES = 2e9;
/** Leaves room for Node, and for the garbage collector's own tables. */
const MAX_HEAP_BYTES = 1.75e9;
const LARGE_HEAP_BYTES = 2e8;

/**
 * Keeps the runs of a thread within `MAX_RUN_BYTES`. The event limits don't suffice, because with extreme settings, an
 * event keeps five times the usual memory.
 */
export function createMemoryGuard(getHeapBytes = () => getHeapStatistics().total_heap_size): RunObserver {
  let reachedMicros = 0;
  let isGrowthLimited = false;
  return ({ nowMicros }) => {
    reachedMicros = Math.max(reachedMicros, nowMicros);
    const heapBytes = getHeapBytes();
    if (heapBytes > MAX_HEAP_BYTES) throw new MemoryLimitError(reachedMicros);
    if (heapBytes < LARGE_HEAP_BYTES || isGrowthLimited) return;
    // By default, V8 lets the heap grow to four times what is in use before it collects the garbage.
    setFlagsFromString('--heap-growing-percent=20');
    isGrowthLimited = true;
  };
}

/** How many runs can play at the same time, if each goes to its limit. */
export const countRunThreads = (cores = availableParallelism(), availableBytes = getAvailableBytes()): number =>
  Math.max(1, Math.min(cores, Math.floor(availableBytes / MAX_RUN_BYTES)));

function getAvailableBytes(): number {
  // macOS counts its file cache as used, so almost nothing is ever free.
  const freeBytes = process.platform === 'darwin' ? totalmem() / 2 : freemem();
  // A container's limit is 0 or undefined if there is none.
  return Math.min(freeBytes, process.constrainedMemory() || Number.POSITIVE_INFINITY);
}
