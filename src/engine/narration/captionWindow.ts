import { microsToMs, msToMicros } from '../simulation/kernel/time.ts';
import type { Micros } from '../simulation/kernel/types.ts';
import type { Scenario } from '../simulation/scenarios/types.ts';
import { MAX_DISPLAY_MS } from './captionRule.ts';
import { MIN_DISPLAY_MS } from './scheduleCaptions.ts';
import type { Caption } from './types.ts';

/*
 * A playground is narrated in windows. They lie on a fixed grid, so that a moment has the same caption however
 * the playhead got there. Durations are in wall-clock time.
 */

const WINDOW_MS = 15_000;
/** Sentences from this long before a window compete for its screen time, because they may still be being read. */
const LEAD_IN_MS = 3_000;
/** The next window is needed this long before it begins. */
const PREFETCH_MS = 3_000;
/** A window's work grows with the speed. Beyond this multiple of the scenario's own, it would hold up *Why?*. */
const MAX_SPEED_FACTOR = 20;

export type CaptionWindow = {
  readonly speed: number;
  /** Its captions begin from `fromMicros`, and before `toMicros`. They may last longer. */
  readonly fromMicros: Micros;
  readonly toMicros: Micros;
  /** The span of the run that is narrated for it. No later event affects its captions. */
  readonly leadInMicros: Micros;
  readonly horizonMicros: Micros;
};

/** The windows that a playhead needs, the most urgent first: its own, the previous and the next. */
export function getCaptionWindows(scenario: Scenario, speed: number, micros: Micros): readonly CaptionWindow[] {
  if (speed > MAX_SPEED_FACTOR * scenario.speed) return [];
  const toMicros = (wallMs: number): Micros => Math.round(msToMicros(wallMs) * speed);
  const openingMicros = msToMicros(scenario.opensAtMs ?? 0);
  const lengthMicros = toMicros(WINDOW_MS);
  const indexes = [micros, micros - toMicros(MAX_DISPLAY_MS), micros + toMicros(PREFETCH_MS)]
    .map((time) => Math.floor((time - openingMicros) / lengthMicros))
    .filter((index) => index >= 0);
  return [...new Set(indexes)].map((index) => {
    const fromMicros = openingMicros + index * lengthMicros;
    return {
      speed,
      fromMicros,
      toMicros: fromMicros + lengthMicros,
      leadInMicros: Math.max(openingMicros, fromMicros - toMicros(LEAD_IN_MS)),
      horizonMicros: fromMicros + lengthMicros + toMicros(MAX_DISPLAY_MS),
    };
  });
}

/**
 * Joins the captions of two successive windows. Each was scheduled without the other, so the later one's ordinary
 * captions are dropped where they would replace a sentence before it has been read.
 */
export function joinWindows(earlier: readonly Caption[], later: readonly Caption[], speed: number): readonly Caption[] {
  const last = earlier.at(-1);
  if (last === undefined) return later;
  const readMs = Math.min(last.untilMs, last.atMs + MIN_DISPLAY_MS * speed);
  return [...earlier, ...later.filter(({ atMs, isKey }) => isKey || atMs >= readMs)];
}

export const beginsInWindow = ({ atMs }: Caption, { fromMicros, toMicros }: CaptionWindow): boolean =>
  atMs >= microsToMs(fromMicros) && atMs < microsToMs(toMicros);
