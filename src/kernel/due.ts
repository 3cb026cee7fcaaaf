import type { Body, Due, Timer } from './body.ts';
import { exhausted } from './invariant.ts';
import type { Run } from './run.ts';

/** Peeks at the next live event. Discards cancelled entries on the way, and replaces stand-ins with their timers. */
export function nextDue(run: Run): Due | undefined {
  for (;;) {
    const event = run.agenda.peek();
    if (event === undefined) return undefined;
    if (event.what === 'timer') {
      const timers = run.bodies.get(event.address)?.timers;
      const running = timers?.get(event.name);
      if (running === event) return event;
      run.agenda.pop();
      if (running?.standIn === event) replaceStandIn(run, timers!, running);
    } else if (isLive(run, event)) return event;
    else run.agenda.pop();
  }
}

/** Enqueues a timer in place of its stand-in. */
function replaceStandIn(run: Run, timers: Body['timers'], running: Timer): void {
  const { at, seq, what, address, name, startedMicros, dueMicros, work, causeId } = running;
  const timer: Timer = { at, seq, what, address, name, startedMicros, dueMicros, work, causeId, standIn: undefined };
  timers.set(name, timer);
  run.agenda.add(timer);
}

/** Removes cancelled entries if the queue has grown enough. */
export function sweep(run: Run): void {
  if (run.agenda.isCrowded) run.agenda.retain((event) => isLive(run, event));
}

/**
 * Deliveries are removed eagerly when a command drops or delays the message, so every delivery in the queue is live.
 */
export function cancelDelivery(run: Run, seq: number): void {
  run.agenda.retain((event) => event.seq !== seq);
}

function isLive({ bodies }: Run, event: Due): boolean {
  switch (event.what) {
    case 'delivery':
      return true;
    case 'timer': {
      const running = bodies.get(event.address)?.timers.get(event.name);
      return running === event || running?.standIn === event;
    }
    case 'sync':
      return hasPendingSync(bodies.get(event.address), event.seq);
    case 'resume':
      return bodies.get(event.address)?.resumeSeq === event.seq;
    case 'hasten':
      return bodies.get(event.address)?.slowUntilSeq === event.seq;
    default:
      return exhausted(event);
  }
}

const hasPendingSync = (slot: Body | undefined, seq: number) => slot?.syncs.some((sync) => sync.seq === seq) === true;
