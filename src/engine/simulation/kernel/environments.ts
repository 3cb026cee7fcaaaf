import { readClock, readElapsed } from './processClock.ts';
import type { ProcessSlot } from './processSlot.ts';
import type { KernelRun } from './run.ts';
import type { Stream } from './streams.ts';
import type { Address, Env } from './types.ts';

/** Limit of each process's stream cache. Further streams are looked up by name on every draw. */
const MAX_CACHED_STREAMS = 64;

/**
 * Returns the process's current `Env`. This is on the hot path, so its functions are created once and the object is
 * reused within an instant.
 */
export function getProcessEnv(run: KernelRun, slot: ProcessSlot): Env {
  const { address, clock, env: last } = slot;
  const { parameters, initialParameters, fate, decider } = run;
  const nowMicros = readClock(clock, run.nowMicros);
  const elapsedMicros = readElapsed(clock, run.nowMicros);
  if (last?.nowMicros === nowMicros && last.elapsedMicros === elapsedMicros && last.parameters === parameters)
    return last;
  const random = last?.random ?? createRandom(run, address);
  slot.env = { address, nowMicros, elapsedMicros, parameters, initialParameters, random, fate, decider };
  return slot.env;
}

function createRandom(run: KernelRun, address: Address): (purpose: string) => number {
  const streams = new Map<string, Stream>();
  return (purpose) => {
    let stream = streams.get(purpose);
    if (stream === undefined) {
      stream = run.streams.named(`process:${address}:${purpose}`);
      if (streams.size < MAX_CACHED_STREAMS) streams.set(purpose, stream);
    }
    return run.nextDraw(stream);
  };
}
