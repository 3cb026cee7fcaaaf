import type { LineCounter } from './lineCounter.ts';
import type { TimedEvent } from './types.ts';

/** If this share of events repeats another, two log handlers write every line. */
const MIN_DOUBLED_SHARE = 0.4;

const getId = ({ event }: TimedEvent): string | undefined => event.attemptId ?? event.jobId;

/** Maps each event that equals an earlier one of the same time to that one. `events` are in order of time. */
function findOriginals(events: readonly TimedEvent[]): ReadonlyMap<TimedEvent, TimedEvent> {
  const originals = new Map<TimedEvent, TimedEvent>();
  const seen = new Map<string, TimedEvent>();
  for (const [index, timed] of events.entries()) {
    const { event, atMs, source } = timed;
    if (atMs !== events[index - 1]?.atMs) {
      if (atMs !== events[index + 1]?.atMs) continue;
      seen.clear();
    }
    const key = [
      event.type,
      getId(timed) ?? event.worker,
      event.jobType,
      event.attemptNumber,
      event.error,
      event.nextRetry,
      event.durationMs,
      source,
    ];
    const original = seen.get(key.join('\0'));
    if (original === undefined) seen.set(key.join('\0'), timed);
    else originals.set(timed, original);
  }
  return originals;
}

/**
 * Removes the lines of overlapping exports and of doubled log handlers. With whole seconds or without ids, equal lines
 * may be separate attempts, unless the time has changed in between.
 */
export function removeRepeats(
  events: readonly TimedEvent[],
  hasFractions: boolean,
  counter: LineCounter,
): TimedEvent[] {
  const originals = findOriginals(events);
  const isIdEnough = hasFractions || originals.size >= events.length * MIN_DOUBLED_SHARE;
  return events.filter((timed) => {
    const original = originals.get(timed);
    const isRepeat =
      original !== undefined && (original.tick !== timed.tick || (isIdEnough && getId(timed) !== undefined));
    if (isRepeat) counter.skip(timed.line, 'repeat another line');
    return !isRepeat;
  });
}
