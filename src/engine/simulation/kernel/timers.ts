import { invariant } from './invariant.ts';
import { toTrueDuration } from './processClock.ts';
import type { ProcessSlot, Timer } from './processSlot.ts';
import type { KernelRun } from './run.ts';
import { compactEventQueue } from './scheduledEvent.ts';
import type { Effect, Micros } from './types.ts';

/** Starts a timer on the process's own clock. Work timers are stretched by its slow factor. */
export function startTimer(
  run: KernelRun,
  slot: ProcessSlot,
  { name, afterMicros, work }: Effect & { kind: 'startTimer' },
  causeId: number,
): void {
  if (!Number.isInteger(afterMicros) || afterMicros < 0)
    invariant(false, `timer ${name} of ${slot.address} is not a whole number of microseconds`);
  const localMicros = work === true ? Math.round(afterMicros * slot.slowFactor) : afterMicros;
  setTimer(
    run,
    slot,
    name,
    run.nowMicros,
    run.nowMicros + toTrueDuration(slot.clock, localMicros),
    work === true,
    causeId,
  );
}

/** Reschedules running timers, except those that are already due and waiting for a resume. */
export function rescheduleTimers(
  run: KernelRun,
  slot: ProcessSlot,
  mapRemaining: (remainingMicros: Micros) => Micros,
  matches: (timer: Timer) => boolean = () => true,
): void {
  for (const timer of [...slot.timers.values()]) {
    if (!matches(timer) || timer.dueMicros <= run.nowMicros) continue;
    const due = run.nowMicros + mapRemaining(timer.dueMicros - run.nowMicros);
    setTimer(run, slot, timer.name, timer.startedMicros, due, timer.work, timer.causeId);
  }
}

function setTimer(
  run: KernelRun,
  slot: ProcessSlot,
  name: string,
  startedMicros: Micros,
  at: Micros,
  work: boolean,
  causeId: number,
): void {
  const seq = ++run.seq;
  const { address } = slot;
  const running = slot.timers.get(name);
  const entry = running?.placeholder ?? running;
  // An entry that is already due may be in the mailbox, so it can't be a placeholder.
  const placeholder = entry !== undefined && entry.at > run.nowMicros && entry.at <= at ? entry : undefined;
  const timer: Timer = {
    at,
    seq,
    what: 'timer',
    address,
    name,
    startedMicros,
    dueMicros: at,
    work,
    causeId,
    placeholder,
  };
  slot.timers.set(name, timer);
  if (placeholder !== undefined) return;
  run.eventQueue.add(timer);
  compactEventQueue(run);
}
