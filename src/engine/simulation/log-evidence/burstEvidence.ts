import { formatMs } from '#common/format/duration.ts';

/* What a log shows of a burst of failures, and what it leaves open. */

type TimedAttempt = { readonly startMs: number; readonly endMs: number };

export type BurstEvidence = {
  readonly failedCount: number;
  /** From the start of the first failed attempt to the end of the last. */
  readonly durationMs: number;
  /** The longest time within it in which no attempt failed. */
  readonly longestGapMs: number;
  /** The time from its end to the next attempt. Undefined if there is none. */
  readonly silenceAfterMs: number | undefined;
  /** One of its jobs succeeded later, which shows that the cause passed. */
  readonly hasRecovered: boolean;
};

/** A time without attempts leaves a burst's length open if it is over this share of it, and over a second. */
const MIN_SILENCE_SHARE = 0.5;
const MIN_SILENCE_MS = 1_000;

export const isSilence = (gapMs: number, durationMs: number): boolean =>
  gapMs > Math.max(MIN_SILENCE_MS, MIN_SILENCE_SHARE * durationMs);

/** `failed` is in order of start, and not empty. `nextStartMs` is the start of the attempt after them. */
export function measureBurst(
  failed: readonly TimedAttempt[],
  nextStartMs: number | undefined,
  hasRecovered: boolean,
): BurstEvidence {
  let untilMs = failed[0]!.startMs;
  let longestGapMs = 0;
  for (const { startMs, endMs } of failed) {
    longestGapMs = Math.max(longestGapMs, startMs - untilMs);
    untilMs = Math.max(untilMs, endMs);
  }
  return {
    failedCount: failed.length,
    durationMs: untilMs - failed[0]!.startMs,
    longestGapMs,
    silenceAfterMs: nextStartMs === undefined ? undefined : Math.max(0, nextStartMs - untilMs),
    hasRecovered,
  };
}

const isEndUnknown = ({ silenceAfterMs, durationMs }: BurstEvidence): boolean =>
  silenceAfterMs === undefined || isSilence(silenceAfterMs, durationMs);

/** Sentences for a burst that is modelled as an outage: why, and what about it is assumed. */
export function describeOutageEvidence(evidence: BurstEvidence): string {
  const { hasRecovered, longestGapMs, silenceAfterMs, durationMs } = evidence;
  const sentences = [
    hasRecovered
      ? 'This looks like an outage, because a later retry succeeded.'
      : 'None of these jobs succeeds later in the log, so the simulation can only assume that this was an outage.',
  ];
  if (isSilence(longestGapMs, durationMs))
    sentences.push(`Nothing failed for ${formatMs(longestGapMs)} in between, and we assume that the outage went on.`);
  if (silenceAfterMs === undefined)
    sentences.push('No attempt follows, so the log doesn’t show when the outage ended.');
  else if (isEndUnknown(evidence))
    sentences.push(
      `No attempt ran in the next ${formatMs(silenceAfterMs)}, so the outage may have ended at any point in that time.`,
    );
  return sentences.join(' ');
}
