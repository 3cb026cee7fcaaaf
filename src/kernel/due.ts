import type { Body, Due, Timer } from './body.ts';
import { exhausted } from './invariant.ts';
import type { Run } from './run.ts';

/** The next entry that is due. On the way, it removes cancelled entries, and replaces stand-ins by their timers. */
export function nextDue(run: Run): Due | undefined {
  for (;;) {
    const due = run.agenda.peek();
    if (due === undefined) return undefined;
    if (due.what === 'timer') {
      const timers = run.bodies.get(due.address)?.timers;
      const running = timers?.get(due.name);
      if (running === due) return due;
      run.agenda.pop();
      if (running?.standIn === due) replaceStandIn(run, timers!, running);
    } else if (isWanted(run, due)) return due;
    else run.agenda.pop();
  }
}

/** Puts a timer on the agenda in place of its stand-in. */
function replaceStandIn(run: Run, timers: Body['timers'], running: Timer): void {
  const { at, seq, what, address, name, startedMicros, dueMicros, work, causeId } = running;
  const timer: Timer = { at, seq, what, address, name, startedMicros, dueMicros, work, causeId, standIn: undefined };
  timers.set(name, timer);
  run.agenda.add(timer);
}

/** Removes the cancelled entries if the agenda is crowded. */
export function sweep(run: Run): void {
  if (run.agenda.isCrowded) run.agenda.retain((due) => isWanted(run, due));
}

/** A message that is dropped or delayed by hand leaves the agenda at once. So every delivery on the agenda is still wanted. */
export function cancelDelivery(run: Run, seq: number): void {
  run.agenda.retain((due) => due.seq !== seq);
}

function isWanted({ bodies }: Run, due: Due): boolean {
  switch (due.what) {
    case 'delivery':
      return true;
    case 'timer': {
      const running = bodies.get(due.address)?.timers.get(due.name);
      return running === due || running?.standIn === due;
    }
    case 'sync':
      return isWriting(bodies.get(due.address), due.seq);
    case 'resume':
      return bodies.get(due.address)?.resumeSeq === due.seq;
    case 'hasten':
      return bodies.get(due.address)?.slowUntilSeq === due.seq;
    default:
      return exhausted(due);
  }
}

const isWriting = (body: Body | undefined, seq: number) => body?.syncs.some((sync) => sync.seq === seq) === true;
