import { formatDuration } from '#common/format/duration.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';

/** The part of a run that an answer's numbers cover: its harms up to `knownMicros`, and its fixes up to `untilMicros`. */
export type AnswerPeriod = { readonly knownMicros: Micros; readonly untilMicros: Micros };

export const describeHarmPeriod = ({ knownMicros, untilMicros }: AnswerPeriod): string =>
  untilMicros > knownMicros
    ? `In the first ${formatDuration(knownMicros)}`
    : `In the whole run of ${formatDuration(untilMicros)}`;

/** Undefined if the fixes' numbers cover the same period as the harm's. */
export const describeFixPeriod = ({ knownMicros, untilMicros }: AnswerPeriod): string | undefined =>
  untilMicros > knownMicros ? `Fixes, measured over the whole run of ${formatDuration(untilMicros)}` : undefined;
