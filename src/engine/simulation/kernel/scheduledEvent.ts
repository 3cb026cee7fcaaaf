import { assertNever } from './invariant.ts';
import type { ProcessSlot, ScheduledEvent, Timer } from './processSlot.ts';
import type { KernelRun } from './run.ts';

/** Peeks at the next live event. Discards cancelled entries on the way, and replaces placeholders with their timers. */
export function peekNextEvent(run: KernelRun): ScheduledEvent | undefined {
  for (;;) {
    const event = run.eventQueue.peek();
    if (event === undefined) return undefined;
    if (event.what === 'timer') {
      const timers = run.slots.get(event.address)?.timers;
      const running = timers?.get(event.name);
      if (running === event) return event;
      run.eventQueue.pop();
      if (running?.placeholder === event) replacePlaceholder(run, timers!, running);
    } else if (isLive(run, event)) return event;
    else run.eventQueue.pop();
  }
}

/** Enqueues a timer in place of its placeholder. */
function replacePlaceholder(run: KernelRun, timers: ProcessSlot['timers'], running: Timer): void {
  const { at, seq, what, address, name, startedMicros, dueMicros, work, causeId } = running;
  const timer: Timer = {
    at,
    seq,
    what,
    address,
    name,
    startedMicros,
    dueMicros,
    work,
    causeId,
    placeholder: undefined,
  };
  timers.set(name, timer);
  run.eventQueue.add(timer);
}

/** Removes cancelled entries if the queue has grown enough. */
export function compactEventQueue(run: KernelRun): void {
  if (run.eventQueue.needsCompaction) run.eventQueue.retain((event) => isLive(run, event));
}

/**
 * Deliveries are removed eagerly when a command drops or delays the message, so every delivery in the queue is live.
 */
export function cancelDelivery(run: KernelRun, seq: number): void {
  run.eventQueue.retain((event) => event.seq !== seq);
}

function isLive({ slots }: KernelRun, event: ScheduledEvent): boolean {
  switch (event.what) {
    case 'delivery':
    case 'continueDeploy':
      return true;
    case 'timer': {
      const running = slots.get(event.address)?.timers.get(event.name);
      return running === event || running?.placeholder === event;
    }
    case 'sync':
      return hasPendingSync(slots.get(event.address), event.seq);
    case 'resume':
      return slots.get(event.address)?.resumeSeq === event.seq;
    case 'endSlowdown':
      return slots.get(event.address)?.slowdownEndSeq === event.seq;
    case 'kill':
      return slots.get(event.address)?.killSeq === event.seq;
    case 'restart':
      return slots.get(event.address)?.restartSeq === event.seq;
    default:
      return assertNever(event);
  }
}

const hasPendingSync = (slot: ProcessSlot | undefined, seq: number) =>
  slot?.syncs.some((sync) => sync.seq === seq) === true;
