import type { Body, Timer } from './body.ts';
import { trueDuration } from './clock.ts';
import { sweep } from './due.ts';
import { invariant } from './invariant.ts';
import type { Run } from './run.ts';
import type { Effect, Micros } from './types.ts';

/** Starts a timer by the process's own clock. Labour takes longer where the machine is slow. */
export function startTimer(
  run: Run,
  body: Body,
  { name, afterMicros, work }: Effect & { kind: 'startTimer' },
  causeId: number,
): void {
  if (!Number.isInteger(afterMicros) || afterMicros < 0)
    invariant(false, `timer ${name} of ${body.address} is not a whole number of microseconds`);
  const own = work === true ? Math.round(afterMicros * body.slowFactor) : afterMicros;
  setTimer(run, body, name, run.nowMicros, run.nowMicros + trueDuration(body.clock, own), work === true, causeId);
}

/** Moves the due instants of running timers; those that are due already (and wait for a resume) stay. */
export function retime(
  run: Run,
  body: Body,
  leftAfter: (leftMicros: Micros) => Micros,
  concerns: (timer: Timer) => boolean = () => true,
): void {
  for (const timer of [...body.timers.values()]) {
    if (!concerns(timer) || timer.dueMicros <= run.nowMicros) continue;
    const due = run.nowMicros + leftAfter(timer.dueMicros - run.nowMicros);
    setTimer(run, body, timer.name, timer.startedMicros, due, timer.work, timer.causeId);
  }
}

function setTimer(
  run: Run,
  body: Body,
  name: string,
  startedMicros: Micros,
  at: Micros,
  work: boolean,
  causeId: number,
): void {
  const seq = ++run.seq;
  const { address } = body;
  const running = body.timers.get(name);
  const entry = running?.standIn ?? running;
  // An entry that is already due may be in the mailbox, so it can't be a stand-in.
  const standIn = entry !== undefined && entry.at > run.nowMicros && entry.at <= at ? entry : undefined;
  const timer: Timer = { at, seq, what: 'timer', address, name, startedMicros, dueMicros: at, work, causeId, standIn };
  body.timers.set(name, timer);
  if (standIn !== undefined) return;
  run.agenda.add(timer);
  sweep(run);
}
