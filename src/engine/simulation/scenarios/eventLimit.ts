import { formatDuration } from '#common/format/duration.ts';
import { formatCount } from '#common/format/format.ts';

/*
 * Time and memory grow with a run's events, not with its simulated length: a day of slow jobs is cheap, and a day of
 * Raft has 40 million events. The limits count events, so a run stops at the same moment on every machine.
 */

/** A plain run keeps 20 to 200 bytes for each event. An hour at the highest arrival rate fits. */
export const MAX_EVENTS = 10_000_000;

/** The page also keeps the event log, which makes about 350 bytes for each event. An hour of Raft fits. */
export const MAX_PLAYED_EVENTS = 2_000_000;

/** An analysis keeps the whole trace, or repeats the run many times. */
export const MAX_ANALYSED_EVENTS = 1_000_000;

/** The page computes captions without being asked, also on phones. */
export const MAX_CAPTIONED_EVENTS = 300_000;

/** A counterfactual runs on the page's thread, beside playback. */
export const MAX_COUNTERFACTUAL_EVENTS = 200_000;

/** A program's tape is replayed as soon as its link opens. */
export const MAX_TAPE_EVENTS = 200_000;

/** *What would help* plays a dozen trials or more while its user waits. */
export const MAX_TRIAL_EVENTS = 20_000;

export type EventLimit = { readonly maxEvents: number; readonly atMicros: number };

/** A round duration that ends before this time. */
export function getShorterMs(micros: number): number {
  const ms = Math.max(1, Math.ceil(micros / 1_000) - 1);
  return ms < 10_000 ? ms : ms - (ms % 1_000);
}

const adviseFewerEvents = () => 'To get further, give it fewer jobs and longer intervals.';

/** `advise` gets a duration that fits within the limit. */
export const describeEventLimit = (
  { maxEvents, atMicros }: EventLimit,
  advise: (shorterMs: number) => string = adviseFewerEvents,
): string =>
  `This run reaches the limit of ${formatCount(maxEvents)} events at ${formatDuration(atMicros)}. ${advise(getShorterMs(atMicros))}`;
