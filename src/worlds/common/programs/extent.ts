import { formatRunningSeconds } from '#common/format/clock.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';

/* A failure is shown at the moment at which a limit is crossed. Without these figures, each would read as a near miss. */

/** `toMicros` is undefined if the run ends first. */
export const describeWholeWait = (fromMicros: Micros, toMicros: Micros | undefined): string =>
  toMicros === undefined
    ? 'The wait lasts for the rest of the run.'
    : `The whole wait lasts ${formatRunningSeconds(toMicros - fromMicros)}.`;

/** Undefined if the failure that is shown is the only one. */
export const describeFailedShare = (count: number, total: number, plural: string): string | undefined =>
  count > 1 ? `In the whole run, ${count} of the ${total} ${plural} fail this check.` : undefined;
